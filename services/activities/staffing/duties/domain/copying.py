"""Copy the month before into a month, and say whom the copy leaves out.

The first Monday gets the usual people of the earlier month's first Monday, and so on. A shift
without a counterpart, such as a fifth Monday, gets those who had every Monday.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import date, datetime
from enum import StrEnum
from typing import NamedTuple

from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.filling import Obstacle
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.proposals import Proposed
from services.activities.staffing.duties.domain.usual_people import (
    find_absence_cause,
    find_covering,
    list_away,
)

_WEEKS_OF_A_PATTERN = 3


class Omission(StrEnum):
    """A reason why a person is not copied, besides each ``Obstacle``."""

    COVER = "cover"
    UNRECORDED_SWAP = "unrecorded_swap"
    WITHDRAWN = "withdrawn"
    UNPLANNED = "unplanned"
    STANDING_ENDED = "standing_ended"
    NO_SHIFT = "no_shift"
    NOT_MEMBER = "not_member"
    FULL = "full"


class LeftOut(NamedTuple):
    """A person who had a shift in the earlier month, and does not have its counterpart."""

    volunteer_id: str
    earlier: Cell
    cell: Cell | None  # None if the month has no counterpart that can still be changed
    reason: Omission | Obstacle
    covered_for_id: str | None = None


class _Source(NamedTuple):
    """A person of an earlier cell. Without an ``omission`` she is one of its usual people."""

    volunteer_id: str
    cell: Cell
    omission: Omission | None = None
    covered_for_id: str | None = None


def propose_copy(earlier: Month, month: Month) -> Proposed:
    """Return the seats to draft. A standing assignment already gives its person her weeks."""
    return [
        (cell.id, source.volunteer_id)
        for source, cell in _pair_with_cells(earlier, month)
        if cell and not source.omission and not month.has_standing(source.volunteer_id, cell.slot)
    ]


def list_left_out(earlier: Month, month: Month) -> list[LeftOut]:
    """Return the earlier month's people whom copying cannot give their shift in this month."""
    left_out = []
    for source, cell in _pair_with_cells(earlier, month):
        if reason := _find_reason(source, cell, month):
            left_out.append(
                LeftOut(source.volunteer_id, source.cell, cell, reason, source.covered_for_id)
            )
    return left_out


def find_matching_day(earlier_day: date, days: Iterable[date]) -> date | None:
    """Return the day that has the same place in its month, such as the second Monday."""
    place = (earlier_day.weekday(), _week(earlier_day))
    return next((day for day in days if (day.weekday(), _week(day)) == place), None)


def _find_reason(source: _Source, cell: Cell | None, month: Month) -> Omission | Obstacle | None:
    volunteer_id = source.volunteer_id
    if cell is None:
        # Whoever has other Mondays loses nothing because the month has no fifth one.
        slots = {other.slot for other in month.list_cells_of(volunteer_id)}
        return None if source.cell.slot in slots else source.omission or Omission.NO_SHIFT
    if cell.find_seat(volunteer_id):
        return None
    if source.omission:
        return source.omission
    if month.has_standing(volunteer_id, cell.slot) and not month.find_standing(volunteer_id, cell):
        return None  # her standing assignment gives her other weeks
    if volunteer_id not in month.members:
        return Omission.NOT_MEMBER
    if obstacle := month.find_obstacle(volunteer_id, cell):
        return obstacle
    return None if cell.missing else Omission.FULL


def _pair_with_cells(earlier: Month, month: Month) -> Iterator[tuple[_Source, Cell | None]]:
    """Yield each earlier person with her cell in this month, or None if there is none."""
    by_slot: dict[str, dict[int, list[_Source]]] = defaultdict(dict)
    for cell in earlier.cells:
        by_slot[cell.slot][_week(cell.day)] = _list_sources(earlier, cell, month)
    open_cells = [cell for cell in month.cells if cell.is_open]
    for cell in open_cells:
        weeks = by_slot[cell.slot]
        for source in weeks.get(_week(cell.day), _list_weekly([*weeks.values()])):
            yield source, cell
    paired = {(cell.slot, _week(cell.day)) for cell in open_cells}
    for cell in earlier.cells:
        if (cell.slot, _week(cell.day)) not in paired:
            for source in by_slot[cell.slot][_week(cell.day)]:
                yield source, None


def _list_sources(earlier: Month, cell: Cell, month: Month) -> list[_Source]:
    """Return everybody who had the cell. If places are short, those who had it first get them."""
    away_ids = list_away(earlier, cell)
    sources = []
    for volunteer_id in earlier.people:
        source: _Source | None = _Source(volunteer_id, cell)
        if volunteer_id not in away_ids:
            source = _find_source(earlier, volunteer_id, cell)
        if source is None:
            continue
        had_standing = earlier.has_standing(volunteer_id, cell.slot)
        if had_standing and not source.omission and not month.has_standing(volunteer_id, cell.slot):
            source = source._replace(omission=Omission.STANDING_ENDED)
        sources.append(source)

    def rank(source: _Source) -> tuple[datetime, str]:
        row = earlier.sign_ups.get((cell.shift_id, source.volunteer_id))
        # A drafted person has no sign-up, and comes last.
        return row["signed_up_at"] if row else cell.end, source.volunteer_id

    return sorted(sources, key=rank)


def _find_source(earlier: Month, volunteer_id: str, cell: Cell) -> _Source | None:
    """Describe a person who is not away from the cell. None if she never had it."""
    seat = cell.find_seat(volunteer_id)
    if seat and seat.takes_place:
        if seat.is_unplanned:
            return _Source(volunteer_id, cell, Omission.UNPLANNED)
        if covering := find_covering(earlier, seat):
            return _Source(volunteer_id, cell, Omission.COVER, covering["for_id"])
        return _Source(volunteer_id, cell)
    # Nothing says who took her place, so the shift is copied as it was served.
    if find_absence_cause(earlier, volunteer_id, cell) == "cover":
        return _Source(volunteer_id, cell, Omission.UNRECORDED_SWAP)
    row = earlier.sign_ups.get((cell.shift_id, volunteer_id))
    if row is None or row["role_id"] != cell.role_id or row.get("covering"):
        return None
    ended = row.get("ended")
    had_place = seat is not None or bool(ended and ended["was"] == "accepted")
    return _Source(volunteer_id, cell, Omission.WITHDRAWN) if had_place else None


def _list_weekly(weeks: list[list[_Source]]) -> list[_Source]:
    """Return those who were usual people in every week."""
    if len(weeks) < _WEEKS_OF_A_PATTERN:
        return []
    usual_ids = [{row.volunteer_id for row in week if not row.omission} for week in weeks]
    return [row for row in weeks[0] if all(row.volunteer_id in ids for ids in usual_ids)]


def _week(day: date) -> int:
    return (day.day - 1) // 7
