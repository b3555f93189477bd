"""Check and reverse the credits that the lines of a correction name.

A correction is a batch that the activities service submits from a past activity's page. For
example, an end time of 11:00 instead of 12:00 gives each volunteer a line that ``corrects`` her
back-entry. Its approval reverses the three hours and credits two, in one transaction.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import last_journals, origin_of
from services.hours.core.ledger.operations.reversal import reverse_credits
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.batches import earns_credit
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import CorrectedEntryGone
from services.hours.store import Store
from shared.conditions import Unmet
from shared.json_types import JsonDict


def corrected_conditions(
    line: Submission, store: Store, session: ClientSession | None
) -> Iterator[Unmet]:
    """Yield the obstacle if the back-entry that the line corrects no longer counts.

    Whatever has replaced it would otherwise count beside the line.
    """
    if "corrects" not in line:
        return
    key = line["corrects"]["attendance_id"]
    last = last_journals(store.journals.chains([key], session)).get(key)
    # Only a back-entry has ``evidence``.
    if last and "evidence" in last and last["kind"] != "credit":
        yield Unmet(CorrectedEntryGone())


def adds_hours(line: Submission, store: Store, session: ClientSession | None) -> bool:
    """Return whether the line can give more minutes than the credit that it corrects."""
    if "corrects" not in line or line.get("benefits_submitter"):
        return True
    key = line["corrects"]["attendance_id"]
    last = last_journals(store.journals.chains([key], session)).get(key)
    credited = minutes_of(last) if last and last["kind"] == "credit" else 0
    return batches.minutes_of(line) > credited


def reverse_corrected(
    lines: Sequence[Submission], *, context: Context, session: ClientSession, at: datetime
) -> dict[str, JsonDict]:
    """Reverse what these approved lines of one batch replace or remove.

    The activities service revises or voids a check-in, whose next revision then corrects the
    ledger. It is reversed here only if a back-entry replaces it, so that both never count.

    Return the further fields of each replacing line's event, by its id. The volunteer then gets one
    message, "corrected from 3 hours to 2", and none about the reversal.
    """
    store = context.store
    corrections = {line["corrects"]["attendance_id"]: line for line in lines if "corrects" in line}
    if not corrections:
        return {}
    corrected = [
        last
        for key, last in last_journals(store.journals.chains(corrections, session)).items()
        if last["kind"] == "credit" and ("evidence" in last or earns_credit(corrections[key]))
    ]
    reason = lines[0]["reason"]
    succeeded_ids = [key for key, line in corrections.items() if earns_credit(line)]
    summarised = {key: {"summarised": True} for key in succeeded_ids}
    reverse_credits(session, corrected, reason, context=context, at=at, event_fields=summarised)
    changes: Submission = {"is_replaced": True}
    store.back_entries.update_many([*corrections], changes, session, allow_resubmission=True)
    store.back_entries.update_many(succeeded_ids, {"has_successor": True}, session)
    return {
        corrections[credit["attendance_id"]]["_id"]: {
            "replaces": {"minutes_before": minutes_of(credit), "reason": reason}
        }
        for credit in corrected
        if credit["attendance_id"] in summarised
    }


def with_origin(line: Submission, store: Store, session: ClientSession) -> Submission:
    """Keep a correction's line with the profile that it returns to if a merge is undone."""
    if "corrects" not in line:
        return line
    return line | origin_fields(line["corrects"]["attendance_id"], line, store, session)


def origin_fields(
    attendance_id: str, successor: Submission, store: Store, session: ClientSession
) -> Submission:
    """Return the field that gives a back-entry the origin of the attendance that it replaces."""
    last = last_journals(store.journals.chains([attendance_id], session)).get(attendance_id)
    # An attendance that has always been held has no journal.
    replaced = last or store.held_attendances.find(attendance_id, session)
    if replaced is None or origin_of(replaced) == successor["volunteer_id"]:
        return {}
    return {"merged_from": origin_of(replaced)}
