"""Find what has corrected a batch's lines since, so that reversing the batch takes it along.

A line of three hours may have been replaced by one of two, and that by the volunteer's request for
two and a half. All of them rest on the same sheet. Somebody whom a correction added does not.
"""

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import last_journals
from services.hours.core.ledger.operations.falls import measure_falls
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.store import Store


class CountedLine(NamedTuple):
    volunteer_id: str
    minutes: int


class Reversal(NamedTuple):
    """The credits that would go, and the minutes by which totals would then fall."""

    lines: list[CountedLine]
    fall: int


def list_credited(lines: Sequence[Submission], store: Store) -> list[CountedLine]:
    """Return what the ledger credits today for these lines, or for what has corrected them."""
    return [CountedLine(key, minutes_of(credit)) for key, credit in _find_credits(lines, store)]


def measure_reversal(lines: Sequence[Submission], context: Context) -> Reversal | None:
    """Return what reversing these lines would take, or None if the ledger credits none of them."""
    found = _find_credits(lines, context.store)
    if not found:
        return None
    credits_ = [credit for _, credit in found]
    falls = context.store.transaction(partial(measure_falls, credits_, (), context))
    return Reversal([CountedLine(key, minutes_of(credit)) for key, credit in found], falls.total())


def _find_credits(lines: Sequence[Submission], store: Store) -> list[tuple[str, Journal]]:
    """Return each active credit with the id of the profile that its line names."""
    approved = [line for line in lines if batches.status_of(line) == "approved"]
    if not approved:
        return []
    entries = {
        row["_id"]: row for row in (*approved, *list_later_corrections(approved, store, None))
    }
    return [
        (entries[key]["volunteer_id"], journal)
        for key, journal in last_journals(store.journals.chains(entries)).items()
        if journal["kind"] == "credit"
    ]


def list_later_corrections(
    lines: Sequence[Submission], store: Store, session: ClientSession | None
) -> list[Submission]:
    """Return the approved and waiting back-entries that descend from these lines. Three reads."""
    others = [
        entry
        for entry in store.back_entries.list_at_same_shifts(lines, session)
        if batches.status_of(entry) in ("approved", "filed")
    ]
    corrected_ids: dict[str, str | None] = {
        request["back_entry_id"]: request["attendance_id"]
        for request in store.corrections.list_at_same_shifts(lines, session)
        if "back_entry_id" in request
    }
    corrected_ids |= {
        row["_id"]: row["corrects"]["attendance_id"] for row in others if "corrects" in row
    }
    batch_ids = {entry["batch_id"] for entry in others if "batch_id" in entry}
    correction_ids = store.batches.list_correction_ids(batch_ids, session)

    ancestor_ids = {line["_id"] for line in lines}
    # Restoring a removed attendance adds its person again, by a line that names no attendance.
    removed: set[tuple[str, str]] = set()
    found = []
    for entry in sorted(others, key=lambda entry: entry["filed_at"]):
        seat = entry["shift_id"], entry["volunteer_id"]
        is_restoring = seat in removed and entry.get("batch_id") in correction_ids
        if is_restoring or corrected_ids.get(entry["_id"]) in ancestor_ids:
            ancestor_ids.add(entry["_id"])
            found.append(entry)
            removed.discard(seat)
            if not batches.earns_credit(entry) and entry["status"] == "approved":
                removed.add(seat)
    return found
