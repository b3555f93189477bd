"""Propose people for the open places of a month of duty.

Nobody is put on a shift that she may not or cannot take, on two that overlap, or over her limit.
Among such rotas the proposal is, in this order:

1. the fullest: it fills the most places;
2. the fairest: it has the least sum, over people, of the square of her number of shifts;
3. the best spread: it has the least sum of those squares counted per day, week and fortnight.

Assignments that stay count towards limits, fairness and spread. The same input, in any order,
gives the same proposal.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from shared.integer_programs import Constraint, NotSolved, Program, minimise

__all__ = ["Gap", "NotSolved", "Obstacle", "Person", "Shift", "TooLarge", "fill"]

MAX_SHIFTS = 200
MAX_PEOPLE = 200
TIME_LIMIT_SECONDS = 20
_PERIOD_DAYS = (1, 7, 14)


class TooLarge(ValueError):
    """There are more than MAX_SHIFTS shifts with open places, or more than MAX_PEOPLE people."""


@dataclass(frozen=True)
class Shift:
    """A shift in the office's time zone. ``places`` includes those of the people who stay on it."""

    id: str
    starts_at: datetime
    ends_at: datetime
    places: int
    staying: frozenset[str] = frozenset()

    @property
    def open_places(self) -> int:
        return max(0, self.places - len(self.staying))

    def overlaps(self, starts_at: datetime, ends_at: datetime) -> bool:
        return self.starts_at < ends_at and starts_at < self.ends_at


@dataclass(frozen=True)
class Person:
    """One of the duty's people. The sets hold shift ids; commitments are her shifts elsewhere."""

    id: str
    unavailable: frozenset[str] = frozenset()
    on_leave: frozenset[str] = frozenset()
    unqualified: frozenset[str] = frozenset()
    commitments: tuple[tuple[datetime, datetime], ...] = ()
    limit: int | None = None


class Obstacle(StrEnum):
    """The reason why a person cannot take a shift, from the most to the least fundamental."""

    UNQUALIFIED = "unqualified"
    UNAVAILABLE = "unavailable"
    ON_LEAVE = "on_leave"
    BUSY = "busy"
    AT_LIMIT = "at_limit"


@dataclass(frozen=True)
class Gap:
    """Places that nobody can take, with the ids of the people whom each obstacle holds back."""

    shift_id: str
    missing: int
    obstacles: Mapping[Obstacle, tuple[str, ...]]

    @property
    def reason(self) -> Obstacle | None:
        """Return the obstacle that is easiest to remove, or None if the duty has nobody else."""
        return next((kind for kind in reversed(Obstacle) if kind in self.obstacles), None)


def fill(shifts: Sequence[Shift], people: Sequence[Person]) -> dict[str, tuple[str, ...]]:
    """Return the ids of the people to add, by shift id. Raises TooLarge, NotSolved."""
    if sum(shift.open_places > 0 for shift in shifts) > MAX_SHIFTS or len(people) > MAX_PEOPLE:
        raise TooLarge
    shifts = _in_time_order(shifts)
    model = _Model()
    for person in sorted(people, key=lambda person: person.id):
        model.add_person(person, shifts)
    return model.solve()


def _can_take(person: Person, shift: Shift, own: Sequence[Shift]) -> bool:
    is_barred = any(
        shift.id in ids for ids in (person.unqualified, person.unavailable, person.on_leave)
    )
    busy = (*person.commitments, *((other.starts_at, other.ends_at) for other in own))
    is_at_limit = person.limit is not None and len(own) >= person.limit
    return not (is_barred or is_at_limit or any(shift.overlaps(*times) for times in busy))


def _in_time_order(shifts: Iterable[Shift]) -> list[Shift]:
    return sorted(shifts, key=lambda shift: (shift.starts_at, shift.ends_at, shift.id))


def _periods(shift: Shift) -> list[tuple[int, int]]:
    """Return the shift's day, week and fortnight. Day 1 of the calendar is a Monday."""
    return [(days, (shift.starts_at.toordinal() - 1) // days) for days in _PERIOD_DAYS]


class _Model:
    """The rota as a 0-1 program, with a variable for each shift that a person could take."""

    def __init__(self) -> None:
        self._count = 0
        self._choices: dict[int, tuple[Shift, str]] = {}
        self._constraints: list[Constraint] = []
        self._unfairness: list[tuple[int, int]] = []
        self._bunching: list[tuple[int, int]] = []

    def add_person(self, person: Person, shifts: Sequence[Shift]) -> None:
        own = [shift for shift in shifts if person.id in shift.staying]
        possible = [
            shift for shift in shifts if shift.open_places and _can_take(person, shift, own)
        ]
        if not possible:
            return
        choices = dict(zip(self._new_variables(len(possible)), possible, strict=True))
        self._choices |= {variable: (shift, person.id) for variable, shift in choices.items()}
        self._forbid_overlaps(choices)
        room = len(choices) if person.limit is None else person.limit - len(own)
        self._unfairness += self._square(list(choices), len(own), room)
        taken = Counter(period for shift in own for period in _periods(shift))
        by_period = defaultdict(list)
        for variable, shift in choices.items():
            for period in _periods(shift):
                by_period[period].append(variable)
        for period, variables in by_period.items():
            self._bunching += self._square(variables, taken[period], room)

    def solve(self) -> dict[str, tuple[str, ...]]:
        if not self._choices:
            return {}
        by_shift = defaultdict(list)
        for variable, (shift, _) in self._choices.items():
            by_shift[shift].append(variable)
        places = [
            Constraint(plus=variables, minus=[], limit=shift.open_places)
            for shift, variables in by_shift.items()
        ]
        emptiness = [(variable, -1) for variable in self._choices]
        program = Program(
            variables=self._count,
            constraints=self._constraints + places,
            objectives=[emptiness, self._unfairness, self._bunching],
        )
        added: dict[str, tuple[str, ...]] = {}
        for variable in minimise(program, TIME_LIMIT_SECONDS):
            if variable in self._choices:
                shift, person_id = self._choices[variable]
                added[shift.id] = (*added.get(shift.id, ()), person_id)
        return added

    def _new_variables(self, count: int) -> list[int]:
        self._count += count
        return list(range(self._count - count, self._count))

    def _forbid_overlaps(self, choices: Mapping[int, Shift]) -> None:
        """Allow one of the shifts that are running whenever one starts. They are in time order."""
        running: list[int] = []
        for variable, shift in choices.items():
            running = [other for other in running if choices[other].ends_at > shift.starts_at]
            running.append(variable)
            if len(running) > 1:
                self._constraints.append(Constraint(plus=running, minus=[], limit=1))

    def _square(self, variables: list[int], taken: int, room: int) -> list[tuple[int, int]]:
        """Allow ``room`` of the variables, and return costs that grow as (taken + their sum) ** 2.

        Each one chosen needs a step, and the step from n to n + 1 costs 2n + 1.
        """
        if len(variables) == 1:
            return [(variables[0], 2 * taken + 1)]
        steps = self._new_variables(min(room, len(variables)))
        self._constraints.append(Constraint(plus=variables, minus=steps, limit=0))
        return [(step, 2 * number + 1) for number, step in enumerate(steps, taken)]
