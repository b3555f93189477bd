"""Propose people for a month's free places with the solver."""

from services.activities.staffing.duties.domain import filling
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.month import Month

Proposed = list[tuple[str, str]]
"""Pairs of a cell's id and a volunteer's id."""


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
        unqualified=frozenset(cell.id for cell in cells if not month.may_be_proposed(key, cell)),
        commitments=tuple(month.commitments(key)),
        limit=month.limit(key),
    )
