"""No minute counts twice, whatever the order, duplication and batching of attendances."""

from collections.abc import Mapping, Sequence
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.hours.core.crediting.domain import newer_stints, next_entry_numbers
from services.hours.core.ledger.domain.allocation import allocate, count_all
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import (
    journals_for_posting,
    minutes_of,
    reversal_reason,
    unreversed_stints,
)
from services.hours.core.ledger.domain.stints import Count, Impossible, Stint, build_stint
from services.hours.core.rules.domain.book import RuleBook, Source
from services.hours.core.rules.domain.values import Rules
from shared.language import stored_texts
from tests.unit.hours.attendances import ZONE, at, attendance, build_dated_stint
from tests.unit.hours.strategies import APPROVED, Data, attendances, rule_books


class Ledger:
    """One volunteer's journals in memory; ``approved`` holds the approved daily limits."""

    def __init__(self, rules: Source, approved: Mapping[date, int] | None = None) -> None:
        self.rules = rules
        self.days = DailyLimits(rules, ZONE, approved or {})
        self.journals: list[Journal] = []
        self.attendance_count = 0

    def credit(self, *batch: Data) -> None:
        newest: dict[str, Stint] = {}
        for stint in (build_stint(data, self.rules, ZONE) for data in batch):
            rival = newest.get(stint.attendance_id)
            if rival is None or stint.revision > rival.revision:
                newest[stint.attendance_id] = stint
        fresh = newer_stints(list(newest.values()), self.journals)
        self._post({stint.attendance_id: stint for stint in fresh})

    def reverse(self, attendance_id: str) -> None:
        self._post({attendance_id: None})

    def _post(self, changes: dict[str, Stint | None]) -> None:
        current = {stint.attendance_id: stint for stint in unreversed_stints(self.journals)}
        allocation = allocate(changes, current, self.days)
        free = next_entry_numbers(self.journals)
        for posting in allocation.postings:
            place = free.get(posting.attendance_id, 0)
            self.journals += journals_for_posting(
                posting, place, reversal_reason(posting), at("12:00")
            )
        self.attendance_count += sum(allocation.attendance_deltas.values())

    def counts(self) -> dict[str, Count]:
        return {stint.attendance_id: stint.count for stint in unreversed_stints(self.journals)}

    def minutes(self) -> dict[str, int]:
        return {
            stint.attendance_id: stint.count.minutes for stint in unreversed_stints(self.journals)
        }


def count_attendances(
    latest: Sequence[Data], rules: Source, approved: Mapping[date, int] | None = None
) -> dict[str, Count]:
    stints = [build_dated_stint(data, rules) for data in latest]
    return count_all(stints, DailyLimits(rules, ZONE, approved or {}))


@given(attendances(), rule_books(), APPROVED, st.data())
def test_the_outcome_depends_on_the_attendances_alone(
    history: list[Data], rules: RuleBook, approved: dict[date, int], data: st.DataObject
) -> None:
    ledger = Ledger(rules, approved)
    arriving = data.draw(st.permutations(history + data.draw(st.lists(st.sampled_from(history)))))
    while arriving:
        size = data.draw(st.integers(1, len(arriving)))
        batch, arriving = arriving[:size], arriving[size:]
        ledger.credit(*batch)
    latest = {data["attendance_id"]: data for data in history}  # revisions are in order
    expected = count_attendances(list(latest.values()), rules, approved)
    assert ledger.counts() == expected
    assert ledger.minutes() == {key: count.minutes for key, count in expected.items()}
    held = {build_dated_stint(data, rules).session for data in latest.values() if not data["void"]}
    assert ledger.attendance_count == len(held)
    for journal in ledger.journals:
        assert sum(line["minutes"] for line in journal["lines"]) == 0
    assert sum(map(minutes_of, ledger.journals)) == sum(ledger.minutes().values())


@given(attendances(), st.data())
def test_reversed_credit_leaves_its_minutes_to_overlapping_attendances(
    history: list[Data], data: st.DataObject
) -> None:
    ledger = Ledger(Rules())
    latest = {data["attendance_id"]: data for data in history}
    reversed_id = data.draw(st.sampled_from(sorted(latest)))
    ledger.credit(*latest.values())
    ledger.reverse(reversed_id)
    rest = [data for key, data in latest.items() if key != reversed_id]
    assert ledger.minutes() == {
        key: count.minutes for key, count in count_attendances(rest, Rules()).items()
    }
    ledger.credit(latest[reversed_id])
    assert reversed_id not in ledger.minutes(), "the same revision does not bring it back"


@given(attendances())
def test_total_equals_the_minutes_covered_by_any_stint(history: list[Data]) -> None:
    rules = Rules(day_limit=24 * 60)
    latest = {data["attendance_id"]: data for data in history}
    stints = [build_stint(data, rules, ZONE) for data in latest.values()]
    covered = {minute for stint in stints for minute in range(stint.start, stint.end)}
    counts = count_attendances(list(latest.values()), rules).values()
    assert sum(count.minutes + count.held for count in counts) == len(covered)


def test_earlier_check_in_gets_the_overlapping_minutes() -> None:
    early = attendance("09:00", "11:30", name="early")
    late = attendance("10:00", "12:00", ("10:00", "12:00"), name="late")
    for order in ([early, late], [late, early]):
        ledger = Ledger(Rules())
        for data in order:
            ledger.credit(data)
        assert ledger.minutes() == {early["attendance_id"]: 150, late["attendance_id"]: 30}


@pytest.mark.parametrize(
    ("shifts", "minutes"),
    [
        (["09:00-10:00", "10:00-11:00"], [60, 60]),
        (["09:00-12:00", "10:00-11:00", "11:00-12:00"], [180, 0, 0]),
        (["09:00-11:00", "10:00-12:00", "09:00-12:00"], [120, 60, 0]),
        (["09:00-10:00", "11:00-13:00", "09:30-12:00", "09:00-13:00"], [60, 120, 60, 0]),
    ],
    ids=["back to back", "nested", "chained", "bridged"],
)
def test_volunteer_on_several_shifts_earns_each_minute_once(
    shifts: list[str], minutes: list[int]
) -> None:
    """The volunteer checks in early for every shift, in the order listed."""
    history = [
        attendance(f"08:0{index}", end, (start, end), name=str(index))
        for index, (start, end) in enumerate(shift.split("-") for shift in shifts)
    ]
    counts = count_attendances(history, Rules(grace_before=0))
    assert [counts[data["attendance_id"]].minutes for data in history] == minutes


def test_duplicate_attendance_writes_nothing() -> None:
    ledger = Ledger(Rules())
    ledger.credit(attendance(), attendance())
    ledger.credit(attendance())
    assert len(ledger.journals) == 1


def test_unchanged_neighbour_is_not_reposted() -> None:
    ledger = Ledger(Rules())
    ledger.credit(attendance("09:00", "11:30", name="first"))
    ledger.credit(attendance("13:00", "15:00", ("13:00", "15:00"), name="second"))
    ledger.credit(attendance("11:00", "12:00", ("11:00", "12:00"), name="third"))
    assert [journal["kind"] for journal in ledger.journals] == ["credit"] * 3


def test_two_check_ins_to_one_shift_share_the_minimum_and_count_once() -> None:
    ledger = Ledger(Rules(minimum_share=60))
    morning = attendance("09:00", "10:00", name="1", shift_id="s")
    ledger.credit(morning)
    assert sum(ledger.minutes().values()) == 0
    ledger.credit(attendance("10:30", "11:30", name="2", shift_id="s"))
    assert (sum(ledger.minutes().values()), ledger.attendance_count) == (120, 1)
    ledger.credit({**morning, "void": True, "revision": 2})
    assert (sum(ledger.minutes().values()), ledger.attendance_count) == (0, 1)


def test_revision_cannot_change_the_volunteer() -> None:
    ledger = Ledger(Rules())
    ledger.credit(attendance())
    with pytest.raises(Impossible, match="another volunteer's"):
        ledger.credit(attendance(volunteer_id="somebody else", revision=2))


@pytest.mark.parametrize(
    ("rules", "first", "second", "reason"),
    [
        (Rules(), ("07:00", "10:00"), ("09:00", "11:00"), stored_texts.OVERLAP_REASON),
        (Rules(), ("07:00", "13:00"), ("14:00", "19:00"), stored_texts.DAILY_LIMIT_REASON),
        (
            Rules(minimum_share=50),
            ("07:00", "11:00"),
            ("12:00", "15:00"),
            stored_texts.MINIMUM_REASON,
        ),
        (
            Rules(travel_minutes=30),
            ("07:00", "08:00"),
            ("09:00", "10:00"),
            stored_texts.TRAVEL_REASON,
        ),
    ],
)
def test_a_recount_names_the_rule_that_caused_it(
    rules: Rules, first: tuple[str, str], second: tuple[str, str], reason: str
) -> None:
    shift = ("07:00", "19:00")
    earlier = attendance(*first, shift, name="earlier", shift_id="shift")
    later = attendance(*second, shift, name="later", shift_id="shift")
    ledger = Ledger(rules)
    ledger.credit(earlier, later)
    ledger.reverse(earlier["attendance_id"])
    reversals = [journal for journal in ledger.journals if journal["kind"] == "reversal"]
    assert {journal["attendance_id"]: journal["reason"] for journal in reversals} == {
        earlier["attendance_id"]: stored_texts.REVERSED_REASON,
        later["attendance_id"]: reason,
    }
