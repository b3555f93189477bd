"""Check and reverse the credits that the lines of a correction name.

A correction is a batch that the activities service submits from a past activity's page. For
example, an end time of 11:00 instead of 12:00 gives each volunteer a line that ``corrects`` her
back-entry. Its approval reverses the three hours and credits two, in one transaction.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import entry_number, journal_id, minutes_of
from services.hours.core.ledger.domain.merges import last_journals, origin_of
from services.hours.core.ledger.operations.reversal import reverse_credits
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.batches import earns_credit
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import CorrectedEntryGone
from services.hours.store import Store
from shared.conditions import Unmet
from shared.contracts.envelope import format_instant
from shared.json_types import JsonDict


def find_corrected(
    lines: Iterable[Submission], store: Store, session: ClientSession | None
) -> dict[str, Journal]:
    """Return the last journal of each attendance that these lines correct, if it has one."""
    ids = {line["corrects"]["attendance_id"] for line in lines if "corrects" in line}
    return last_journals(store.journals.chains(ids, session)) if ids else {}


def corrected_conditions(line: Submission, corrected: Mapping[str, Journal]) -> Iterator[Unmet]:
    """Yield the obstacle if the back-entry that the line corrects no longer counts.

    Whatever has replaced it would otherwise count beside the line.
    """
    if "corrects" not in line:
        return
    last = corrected.get(line["corrects"]["attendance_id"])
    # Only a back-entry has ``evidence``.
    if last and "evidence" in last and last["kind"] != "credit":
        yield Unmet(CorrectedEntryGone())


def adds_hours(line: Submission, corrected: Mapping[str, Journal]) -> bool:
    """Return whether the line can give more minutes than the credit that it corrects."""
    if "corrects" not in line or line.get("benefits_submitter"):
        return True
    last = corrected.get(line["corrects"]["attendance_id"])
    credited = minutes_of(last) if last and last["kind"] == "credit" else 0
    return batches.minutes_of(line) > credited


def reverse_corrected(
    lines: Sequence[Submission], *, context: Context, session: ClientSession, at: datetime
) -> dict[str, JsonDict]:
    """Reverse what these approved lines of one batch replace or remove.

    The activities service revises or voids a check-in, whose next revision then corrects the
    ledger. It is reversed here only if a back-entry replaces it, so that both never count.

    Return the further fields of each replacing line's event, by its id. The volunteer then gets one
    message, "corrected from 3 hours to 2", and none about the reversal. The other services
    likewise exchange two back-entries in one step.
    """
    store = context.store
    corrections = {line["corrects"]["attendance_id"]: line for line in lines if "corrects" in line}
    if not corrections:
        return {}
    corrected = [
        last
        for key, last in find_corrected(lines, store, session).items()
        if last["kind"] == "credit" and ("evidence" in last or earns_credit(corrections[key]))
    ]
    reason = lines[0]["reason"]
    reversal_fields: dict[str, JsonDict] = {}
    successor_fields: dict[str, JsonDict] = {}
    for credit in corrected:
        key = credit["attendance_id"]
        if not earns_credit(corrections[key]):
            continue
        successor_id = corrections[key]["_id"]
        reversal_fields[key] = {"summarised": True}
        replaces: JsonDict = {"minutes_before": minutes_of(credit), "reason": reason}
        if "evidence" in credit and _is_same_place(credit, corrections[key]):
            reversal_fields[key]["successor_id"] = successor_id
            replaces["back_entry"] = _describe_replaced(credit)
        successor_fields[successor_id] = {"replaces": replaces}
    reverse_credits(
        session, corrected, reason, context=context, at=at, event_fields=reversal_fields
    )
    for has_successor in (False, True):
        changes: Submission = {"is_replaced": True}
        if has_successor:
            changes["has_successor"] = True
        ids = [key for key, line in corrections.items() if earns_credit(line) == has_successor]
        store.back_entries.update_many(ids, changes, session, allow_resubmission=True)
    return successor_fields


def _is_same_place(credit: Journal, line: Submission) -> bool:
    """Return whether both are one profile's at one shift, so that one event can speak for both."""
    return (credit["volunteer_id"], credit["shift_id"]) == (line["volunteer_id"], line["shift_id"])


def _describe_replaced(credit: Journal) -> JsonDict:
    key = credit["attendance_id"]
    return {
        "attendance_id": key,
        "journal_id": journal_id(key, entry_number(credit) + 1),
        "check_in_at": format_instant(credit["check_in_at"]),
        "check_out_at": format_instant(credit["check_out_at"]),
        "has_overtime": credit.get("has_overtime", False),
    }


def with_origins(
    successors: Sequence[Submission],
    replaced_ids: Mapping[str, str],
    store: Store,
    session: ClientSession,
) -> list[Submission]:
    """Keep each back-entry with the profile that it returns to if a merge is undone.

    That is the origin of the attendance that it replaces. ``replaced_ids`` has those attendances'
    ids by back-entry id.
    """
    origins = _find_origins({*replaced_ids.values()}, store, session)
    entries = []
    for entry in successors:
        origin = origins.get(replaced_ids.get(entry["_id"], ""), entry["volunteer_id"])
        entries.append(
            entry if origin == entry["volunteer_id"] else entry | {"merged_from": origin}
        )
    return entries


def _find_origins(
    attendance_ids: Collection[str], store: Store, session: ClientSession
) -> dict[str, str]:
    if not attendance_ids:
        return {}
    lasts = last_journals(store.journals.chains(attendance_ids, session))
    origins = {key: origin_of(last) for key, last in lasts.items()}
    # An attendance that has always been held has no journal.
    if held_ids := [key for key in attendance_ids if key not in lasts]:
        held = store.held_attendances.find_many(held_ids, session)
        origins |= {row["_id"]: origin_of(row) for row in held}
    return origins
