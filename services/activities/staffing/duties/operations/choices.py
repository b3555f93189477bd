"""Find the people to offer for a cell (one role of a duty's shift), by name, pinyin or number."""

from dataclasses import dataclass

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.filling import Obstacle
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.months import log_availability
from shared.refusal import Refusal
from shared.security.auth import Identity

MAX_CHOICES = 8


@dataclass(frozen=True, slots=True)
class CellCandidate:
    """A volunteer who might fill a cell of the month.

    With a ``refusal`` she cannot be chosen. An ``obstacle`` alone only advises against it.
    """

    person: VolunteerReplica
    refusal: Refusal | None
    obstacle: Obstacle | None = None


def list_choices(
    month: Month, cell: Cell, text: str, by: Identity, *, context: Context
) -> list[CellCandidate]:
    """Return the duty's people, the most suitable first, and record that in the access log.

    A search ``text`` also finds other volunteers of the caller's organisations. Whether one of
    those is free shows only when she is chosen.
    """
    store = context.store.duties
    seated = [seat.volunteer_id for seat in cell.seats]
    ids = [key for key in month.members if key not in seated]
    if text:
        ids = store.filter_people(text, ids)
    choices = [
        CellCandidate(
            month.people[key], month.find_refusal(key, cell), month.find_obstacle(key, cell)
        )
        for key in ids
    ]
    choices.sort(key=lambda choice: _rank(choice, month))
    del choices[MAX_CHOICES:]
    log_availability([choice.person["_id"] for choice in choices], month, by, context)
    if text and len(choices) < MAX_CHOICES:
        others = store.find_other_people(
            text, by.paths("organiser"), [*month.members, *seated], MAX_CHOICES - len(choices)
        )
        choices += (
            CellCandidate(person, month.check_requirements(person, cell)) for person in others
        )
    return sorted(choices, key=lambda choice: choice.refusal is not None)


def _rank(choice: CellCandidate, month: Month) -> tuple[bool, bool, int, list[str]]:
    count = month.count(choice.person["_id"])
    return bool(choice.refusal), bool(choice.obstacle), count, choice.person["pinyin"]
