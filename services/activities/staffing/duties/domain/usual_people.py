"""Tell a shift's usual people from those who cover on it once.

Mei has the second Tuesday. She takes leave or swaps, and Lan covers for her. The usual person of
that shift is Mei, and she is away. Both facts are stored when the change is made: Lan's seat has a
``covering``, and Mei's removal a cause.
"""

from services.activities.core.sign_ups.domain.covering import pass_on
from services.activities.core.sign_ups.domain.records import Covering, EndingCause
from services.activities.core.sign_ups.domain.terminations import ending_cause
from services.activities.staffing.duties.domain.cells import Cell, Seat
from services.activities.staffing.duties.domain.month import Month


def list_away(month: Month, cell: Cell) -> list[str]:
    """Return the people whose shift this is, and who miss it only this once."""
    covered_ids = _list_covered(month, cell)
    away = []
    for volunteer_id in month.people:
        seat = cell.find_seat(volunteer_id)
        if seat and seat.state != "removing":
            continue
        if (
            volunteer_id in covered_ids
            or find_absence_cause(month, volunteer_id, cell) in ("leave", "exchange")
            or month.find_standing(volunteer_id, cell)
        ):
            away.append(volunteer_id)
    return away


def find_absence_cause(month: Month, volunteer_id: str, cell: Cell) -> EndingCause | None:
    """Return why a person lost her own place in the cell, if a cause was stored."""
    if seat := cell.find_seat(volunteer_id):
        return None if find_covering(month, seat) else seat.cause
    # Somebody who was only drafted has no sign-up, so her removal is the only record.
    removal = month.find_removal(volunteer_id, cell)
    if removal and "exchange_id" in removal:
        return removal.get("cause", "cover")
    row = month.sign_ups.get((cell.shift_id, volunteer_id))
    if row is None or row["role_id"] != cell.role_id or row.get("covering"):
        return None
    ended = row.get("ended")
    return "exchange" if ended and ended.get("handed_over") else ending_cause(row)


def find_covering(month: Month, seat: Seat) -> Covering | None:
    """Return for whom the seat covers, under the profile that this person has now.

    Nobody covers for herself, as she would after a merge with the woman whom she replaced.
    """
    if seat.covering is None:
        return None
    for_id = seat.covering["for_id"]
    for person in month.people.values():
        if for_id in person.get("merged_ids", ()) and not person.get("merged_into"):
            for_id = person["_id"]
    return None if for_id == seat.volunteer_id else {"for_id": for_id}


def cover_for_seat(month: Month, volunteer_id: str, seat: Seat, cell: Cell) -> Covering | None:
    """Return the ``covering`` of a person who takes over a seat. None if the shift is her own."""
    if is_returning(month, volunteer_id, cell):
        return None
    if seat.sign_up_id and not seat.covering:
        return pass_on(month.sign_ups[cell.shift_id, seat.volunteer_id])
    return seat.covering or {"for_id": seat.volunteer_id}


def cover_for_free_place(month: Month, volunteer_id: str, cell: Cell) -> Covering | None:
    """Return the ``covering`` of a person who is put into a free place for one day.

    She covers for a usual person who is away and has no cover yet. Otherwise the place is her own.
    """
    if is_returning(month, volunteer_id, cell):
        return None
    covered_ids = _list_covered(month, cell)
    uncovered_ids = [key for key in list_away(month, cell) if key not in covered_ids]
    # A standing assignment skips its person's leave before the month is staffed. Her colleagues
    # are still to be added then, so only the last free places are hers.
    if cell.missing > len(uncovered_ids):
        uncovered_ids = [key for key in uncovered_ids if (cell.shift_id, key) in month.sign_ups]
    return {"for_id": uncovered_ids[0]} if uncovered_ids else None


def is_returning(month: Month, volunteer_id: str, cell: Cell) -> bool:
    """Return whether a person who joins the cell gets back a shift that she had left for once."""
    was_swapped = find_absence_cause(month, volunteer_id, cell) == "cover"
    return was_swapped or volunteer_id in list_away(month, cell)


def _list_covered(month: Month, cell: Cell) -> set[str | None]:
    coverings = (find_covering(month, seat) for seat in cell.seats if seat.takes_place)
    return {covering["for_id"] for covering in coverings if covering}
