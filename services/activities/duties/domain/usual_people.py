"""Find a month's pattern: who usually takes each shift, apart from one-off cover.

Mei has the second Tuesday. She takes leave on it, and Lan covers for her. The usual person of that
shift is Mei, so copying the month gives it to her and not to Lan.

A "cell" is one role of one shift, and a "seat" is one person in it. The cells of one ``slot`` are
weekly repeats, such as every Tuesday morning. A "regular" serves in that slot in a week when nobody
is absent, and is therefore never taken for cover.
"""

from collections import defaultdict
from datetime import datetime, timedelta

from services.activities.duties.domain.month import Cell, Month, Seat
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.terminations import ending_cause

_SAME_CONFIRMATION = timedelta(minutes=1)
Absences = dict[str, datetime | None]
"""The absent people of a cell, each with the time from which somebody may have covered for her."""


def list_usual_people(month: Month) -> dict[Cell, list[str]]:
    """Return each cell's usual people. Leave out those with a standing (recurring) assignment."""
    by_slot: dict[str, list[Cell]] = defaultdict(list)
    for cell in month.cells:
        by_slot[cell.slot].append(cell)
    usual = {}
    for cells in by_slot.values():
        absences = {cell: _find_absences(month, cell, cells) for cell in cells}
        regulars = {
            seat.volunteer_id for cell in cells if not absences[cell] for seat in cell.seats
        }
        for cell in cells:
            # An unplanned seat comes only from attendance that was entered afterwards. A seat takes
            # no place if its removal is drafted or a problem stops its confirmation.
            planned = [seat for seat in cell.seats if not seat.is_unplanned]
            seats = [seat for seat in planned if seat.takes_place and not seat.is_standing]
            others = [seat for seat in seats if seat.volunteer_id not in regulars]
            cover_ids = _find_cover(month, cell, others, absences[cell])
            staying = [seat.volunteer_id for seat in seats if seat.volunteer_id not in cover_ids]
            people = [*absences[cell], *staying]
            usual[cell] = [key for key in people if not month.has_standing(key, cell.slot)]
    return usual


def _find_absences(month: Month, cell: Cell, same_slot: list[Cell]) -> Absences:
    """Return the duty's members who usually have this cell, but not on this day.

    A member without a place is absent if her standing assignment covers the cell, or the draft
    removes her for leave or a swap (``seat.cause``). If she had a sign-up (``row``), she is also
    absent if it ended as a one-off or she has the slot in a later week. Otherwise she has given the
    slot up.
    """
    absences: Absences = {}
    for volunteer_id in month.members:
        seat = cell.find_seat(volunteer_id)
        if seat and seat.takes_place:
            continue
        row = month.sign_ups.get((cell.shift_id, volunteer_id))
        is_back_later = any(
            other.start > cell.start and other in month.list_cells_of(volunteer_id)
            for other in same_slot
        )
        is_expected = month.find_standing(volunteer_id, cell) is not None
        if is_expected or (seat and seat.cause) or (row and (is_back_later or _is_one_off(row))):
            absences[volunteer_id] = _absent_since(month, volunteer_id, cell, row)
    return absences


def _is_one_off(row: SignUp) -> bool:
    """Return whether leave, a swap by staff ("cover") or her own stand-in ended the sign-up."""
    ended = row.get("ended")
    return ending_cause(row) in ("leave", "cover") or bool(ended and ended.get("handed_over"))


def _absent_since(
    month: Month, volunteer_id: str, cell: Cell, row: SignUp | None
) -> datetime | None:
    if leave := month.find_leave(volunteer_id, cell):
        return leave["at"]
    # Somebody who was confirmed together with the absent person is a colleague, and not cover.
    return row["signed_up_at"] + _SAME_CONFIRMATION if row else None


def _find_cover(month: Month, cell: Cell, seats: list[Seat], absences: Absences) -> list[str]:
    """Take the latest additions since an absence as its cover, one for each absent person."""
    added_at = {}
    for seat in seats:
        is_confirmed = seat.state == "confirmed"
        row = month.sign_ups[cell.shift_id, seat.volunteer_id] if is_confirmed else None
        # A drafted seat has no sign-up time. The shift's end makes it the latest addition.
        added_at[seat.volunteer_id] = row["signed_up_at"] if row else cell.end
    candidates = sorted(added_at, key=added_at.__getitem__, reverse=True)
    # The latest absence has the fewest candidates, so it is matched first.
    times = sorted((since for since in absences.values() if since), reverse=True)
    cover_ids = []
    for since in times:
        if candidates and added_at[candidates[0]] >= since:
            latest = candidates.pop(0)
            cover_ids.append(latest)
    # Any addition may cover an absence without a time.
    return cover_ids + candidates[: len(absences) - len(times)]
