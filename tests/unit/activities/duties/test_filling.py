"""The automatic fill proposes the fullest, fairest and best spread rota."""

import random
from collections import Counter
from datetime import datetime, timedelta
from itertools import combinations, product
from zoneinfo import ZoneInfo

import pytest

from services.activities.staffing.duties.domain import filling
from services.activities.staffing.duties.domain.filling import Person, Shift, fill
from shared.integer_programs import minimise

MONDAY = datetime(2027, 4, 5, tzinfo=ZoneInfo("Asia/Shanghai"))


def shift(name, day, places=1, staying=(), hour=9):
    start = MONDAY + timedelta(days=day, hours=hour)
    return Shift(name, start, start + timedelta(hours=3), places, frozenset(staying))


def seeded_case(seed):
    chance = random.Random(seed)
    shifts = [
        shift(
            f"s{number}",
            day=chance.choice((0, 0, 0, 2, 8, 15)),
            hour=chance.choice((8, 10, 11, 13)),
            places=chance.choice((1, 1, 2)),
            staying=[chance.choice("abcdx")] * (chance.random() < 0.25),
        )
        for number in range(6)
    ]

    def some(share):
        return frozenset(shift.id for shift in shifts if chance.random() < share)

    elsewhere = ((shifts[0].starts_at, shifts[0].ends_at),)
    people = [
        Person(
            name,
            unavailable=some(0.15),
            on_leave=some(0.05),
            unqualified=some(0.05),
            commitments=elsewhere * (chance.random() < 0.2),
            limit=chance.choice((None, None, 1, 2, 3)),
        )
        for name in "abcd"
    ]
    return shifts, people


def score(shifts, people, added):
    """Return (-places filled, unfairness, bunching), or None if the rota breaks a rule."""
    unfairness = bunching = 0
    for person in people:
        new = [shift for shift in shifts if person.id in added.get(shift.id, ())]
        own = new + [shift for shift in shifts if person.id in shift.staying]
        if new and person.limit is not None and len(own) > person.limit:
            return None
        for index, shift in enumerate(new):
            times = [(other.starts_at, other.ends_at) for other in own[index + 1 :]]
            if shift.id in person.unavailable | person.on_leave | person.unqualified or any(
                max(start, shift.starts_at) < min(end, shift.ends_at)
                for start, end in (*times, *person.commitments)
            ):
                return None
        unfairness += len(own) ** 2
        days = [shift.starts_at.toordinal() - 1 for shift in own]
        periods = Counter((length, day // length) for day in days for length in (1, 7, 14))
        bunching += sum(count**2 for count in periods.values())
    return -sum(map(len, added.values())), unfairness, bunching


def brute_force(shifts, people):
    options = [
        [
            group
            for size in range(shift.open_places + 1)
            for group in combinations("abcd", size)
            if score(shifts, people, {shift.id: group})
        ]
        for shift in shifts
    ]
    ids = [shift.id for shift in shifts]
    rotas = (dict(zip(ids, groups, strict=True)) for groups in product(*options))
    return min(filter(None, (score(shifts, people, rota) for rota in rotas)))


@pytest.mark.parametrize("seed", range(6))
def test_the_proposal_equals_the_brute_force_optimum(seed):
    shifts, people = seeded_case(seed)
    assert score(shifts, people, fill(shifts, people)) == brute_force(shifts, people)


def test_shifts_are_spread_and_the_order_of_the_input_does_not_matter():
    shifts = [shift(f"s{day}", day) for day in (0, 2, 7, 9, 14, 16, 21, 23)]
    people = [Person("a"), Person("b")]
    proposal = fill(shifts, people)
    assert all(proposal[f"s{day}"] != proposal[f"s{day + 2}"] for day in (0, 7, 14, 21))
    assert fill(shifts[::-1], people[::-1]) == proposal


def test_a_month_past_the_size_limit_is_refused():
    with pytest.raises(filling.TooLarge):
        fill([shift("s", 0)], [Person(str(n)) for n in range(filling.MAX_PEOPLE + 1)])
    with pytest.raises(filling.TooLarge):
        fill([shift(str(n), n) for n in range(filling.MAX_SHIFTS + 1)], [Person("a")])


def test_running_out_of_time_is_an_error_and_not_a_worse_rota(monkeypatch):
    monkeypatch.setattr(filling, "TIME_LIMIT_SECONDS", 0)
    with pytest.raises(filling.NotSolved):
        fill([shift("s", 0)], [Person("a")])


def test_a_program_whose_relaxation_is_fractional_is_solved_exactly():
    triangle = [{"plus": list(pair), "minus": [], "limit": 1} for pair in combinations(range(3), 2)]
    objectives = [[(0, -1), (1, -1), (2, -1)], [(0, 3), (1, 1), (2, 2)]]
    assert minimise({"variables": 3, "constraints": triangle, "objectives": objectives}, 60) == [1]
