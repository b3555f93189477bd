"""Find the entries that an imported rota added to its month, and those that can be undone.

For a coming shift, the import drafts an "addition" or a "removal". For a past shift, it adds a
"listed" entry. Once staff confirm the change, or submit the attendance of a person who came, the
entry's kind becomes "imported", and ``change`` keeps the earlier kind.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.past.back_entries.domain.places import has_attendance
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.domain.rota_placing import RotaChanges
from services.activities.staffing.duties.domain.rotas import Rota, StoredTurn


@dataclass(slots=True)
class Result:
    """The entries of one rota, by what has become of them."""

    drafted: list[Entry] = field(default_factory=list)  # additions and removals
    waiting: list[Entry] = field(default_factory=list)  # attendance to confirm
    notified: list[Entry] = field(default_factory=list)  # confirmed, and still to come
    kept: list[Entry] = field(default_factory=list)  # submitted, or confirmed and now past


class Review(NamedTuple):
    """An import as it stands. ``changes`` has what is open, and what could be placed by now."""

    rota: Rota
    result: Result
    changes: RotaChanges


def sort_entries(rota_id: str, month: Month) -> Result:
    """Group the rota's entries, leaving out those that later changes have overtaken.

    An undo deletes ``drafted`` and ``waiting``, drafts the opposite of ``notified``, and leaves the
    attendance and shifts of ``kept`` alone.
    """
    result = Result()
    for entry in month.entries:
        cell = month.cells_by_id.get(entry.get("cell_id", ""))
        if entry.get("rota_id") != rota_id or cell is None:
            continue
        seat = cell.find_seat(entry["volunteer_id"])
        if entry["kind"] == "listed":
            if entry["listing"] == "listed":
                (result.kept if _is_recorded(entry, cell, month) else result.waiting).append(entry)
        elif entry["kind"] != "imported":
            # A drafted addition or removal. ``is_settled`` marks a removal that is confirmed.
            is_shown = entry["kind"] == "removal" or (seat and seat.state == "drafted")
            if is_shown and cell.is_open and not entry.get("is_settled"):
                result.drafted.append(entry)
        elif not cell.is_open:
            # A past removal is left out: ``kept`` counts only people who had a shift.
            result.kept += [entry] * (entry["change"] != "removal")
        elif bool(seat and seat.state == "confirmed") == (entry["change"] == "addition"):
            # The change still holds: an added person has the seat, or a removed one does not.
            result.notified.append(entry)
    return result


def find_person(turn: StoredTurn, month: Month) -> VolunteerReplica | None:
    """Return whom a turn was taken for, or the profile that hers is merged into."""
    key = turn.get("volunteer_id", "")
    person = month.people.get(key)
    if person and not person.get("merged_into"):
        return person
    return next((row for row in month.people.values() if key in row.get("merged_ids", ())), None)


def _is_recorded(entry: Entry, cell: Cell, month: Month) -> bool:
    return has_attendance(month.sign_ups.get((cell.shift_id, entry["volunteer_id"])))


def list_waiting(month: Month) -> Iterator[tuple[Cell, Entry]]:
    """Yield the attendance that rotas propose. For one place, the latest rota counts."""
    latest = {
        (entry["cell_id"], entry["volunteer_id"]): entry
        for entry in month.entries
        if entry["kind"] == "listed"
    }
    for (cell_id, _), entry in latest.items():
        cell = month.cells_by_id.get(cell_id)
        if cell and not _is_recorded(entry, cell, month):
            yield cell, entry
