"""Propose people for a month's free places: as in the month before, or by the solver.

A "cell" is one role of one shift of a duty. Its ``slot`` is shared with its repeats in other weeks,
such as every Monday morning. People with a "standing" assignment to a slot are not copied, because
that assignment already gives them their weeks.
"""

from collections import defaultdict
from datetime import date

from services.activities.duties.domain import filling
from services.activities.duties.domain.month import Cell, Month
from services.activities.duties.domain.usual_people import list_usual_people

_WEEKS_OF_A_PATTERN = 3
Proposed = list[tuple[str, str]]
"""Pairs of a cell's id and a volunteer's id."""


def copy_month(earlier: Month, month: Month) -> Proposed:
    """Give the first Monday the usual people of the earlier month's first Monday, and so on.

    A cell without a counterpart, such as a fifth Monday, gets those who had every Monday.
    """
    by_slot: dict[str, dict[int, list[str]]] = defaultdict(dict)
    for cell, people in list_usual_people(earlier).items():
        by_slot[cell.slot][_week(cell.day)] = people
    proposed = []
    for cell in month.cells:
        weeks = by_slot[cell.slot]
        people = weeks.get(_week(cell.day), _list_weekly_people([*weeks.values()]))
        proposed += [(cell.id, key) for key in people if not month.has_standing(key, cell.slot)]
    return proposed


def _list_weekly_people(weeks: list[list[str]]) -> list[str]:
    if len(weeks) < _WEEKS_OF_A_PATTERN:
        return []
    return [key for key in weeks[0] if all(key in people for people in weeks)]


def _week(day: date) -> int:
    return (day.day - 1) // 7


def fill_month(month: Month) -> Proposed:
    """Return the solver's additions. Raises the errors of ``filling.fill``."""
    people = [_describe_person(key, month) for key in month.members]
    added = filling.fill([_describe_shift(cell) for cell in month.cells], people)
    return [(cell_id, key) for cell_id, keys in added.items() for key in keys]


def _describe_shift(cell: Cell) -> filling.Shift:
    staying = frozenset(seat.volunteer_id for seat in cell.seats if seat.takes_place)
    return filling.Shift(cell.id, cell.start, cell.end, len(staying) + cell.missing, staying)


def _describe_person(key: str, month: Month) -> filling.Person:
    cells = [cell for cell in month.cells if cell.missing]
    return filling.Person(
        key,
        unavailable=frozenset(cell.id for cell in cells if not month.is_available(key, cell)),
        on_leave=frozenset(cell.id for cell in cells if month.find_leave(key, cell)),
        unqualified=frozenset(cell.id for cell in cells if month.find_bar(key, cell)),
        commitments=tuple(month.commitments(key)),
        limit=month.limit(key),
    )
