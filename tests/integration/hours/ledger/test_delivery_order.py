"""Balances do not depend on the order, duplication, batching or concurrency of events."""

import random
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.hours.core.ledger.domain.allocation import count_all
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.core.ledger.operations.reversal import reverse_journal
from services.hours.core.ledger.store import accounts, journals
from shared.security.auth import Grant, Identity
from tests.integration.hours.service import HoursService
from tests.support.samples import example_counts
from tests.unit.hours.attendances import ZONE, attendance, build_dated_stint

Data = dict[str, Any]
ROOT = Identity("auditor", "V0", (Grant("coordinator", "/"),))
SHIFTS = [("09:00", "11:30"), ("10:00", "16:00"), ("22:00", "26:00")]


@st.composite
def attendance_histories(draw: st.DrawFn) -> list[Data]:
    """Attendances of three people in two organisations over a month's end, with corrections."""
    history = []
    for name in range(draw(st.integers(2, 8))):
        shift = draw(st.sampled_from(SHIFTS))
        fixed = {
            "shift_id": draw(st.sampled_from("xyz")),
            "volunteer_id": draw(st.sampled_from(["li", "wang", "zhao"])),
            "organisation_id": draw(st.sampled_from(["east", "west"])),
        }
        for revision in range(1, draw(st.sampled_from([1, 1, 2, 3])) + 1):
            start = draw(st.integers(8 * 60, 26 * 60))
            end = start + draw(st.integers(0, 5 * 60))
            clock = [
                f"{minute // 60}:{minute % 60:02d}:{minute % 59:02d}" for minute in (start, end)
            ]
            day = draw(st.sampled_from([27, 28, 28, 35]))
            void = draw(st.sampled_from([False, False, False, True]))
            more = {**fixed, "revision": revision, "void": void}
            history.append(attendance(*clock, shift, name=str(name), day=day, **more))
    return history


def credited_minutes(service: HoursService) -> dict[str, int]:
    stints = unreversed_stints(service.journals())
    return {data.attendance_id: data.count.minutes for data in stints}


def expected_minutes(service: HoursService, history: list[Data]) -> dict[str, int]:
    """Each person's latest revisions, counted at once."""
    latest = {data["attendance_id"]: data for data in history}
    people: dict[str, list[Data]] = {}
    for attendance_data in latest.values():
        people.setdefault(attendance_data["volunteer_id"], []).append(attendance_data)
    rules = service.settings.rules
    return {
        key: count.minutes
        for of_volunteer in people.values()
        for key, count in count_all(
            [build_dated_stint(data, rules) for data in of_volunteer], DailyLimits(rules, ZONE)
        ).items()
    }


def empty(service: HoursService) -> None:
    for name in (journals.COLLECTION, accounts.COLLECTION):
        service.database[name].delete_many({})


class Totals(NamedTuple):
    """Minutes by attendance, in all volunteers' accounts, and in the whole ledger."""

    attendances: dict[str, int]
    volunteers: int
    ledger: int


def stored_totals(service: HoursService) -> Totals:
    """Read the totals, asserting that each account equals the sum of its journals."""
    rows = service.database["accounts"].find({"_id": {"$regex": "^volunteer:"}})
    ledger = service.verify_ledger().ledger_minutes
    return Totals(credited_minutes(service), sum(row["minutes"] for row in rows), ledger)


@pytest.mark.parametrize("examples", example_counts(60))
def test_balances_do_not_depend_on_order_duplicates_or_batches(
    service: HoursService, examples: int
) -> None:
    @settings(max_examples=examples, derandomize=True)
    @given(attendance_histories(), st.data())
    def check(history: list[Data], data: st.DataObject) -> None:
        empty(service)
        repeats = data.draw(st.lists(st.sampled_from(history), max_size=6))
        arriving = data.draw(st.permutations(history + repeats))
        while arriving:
            size = data.draw(st.integers(1, len(arriving)))
            batch, arriving = arriving[:size], arriving[size:]
            service.credit(*batch)
        expected = expected_minutes(service, history)
        assert stored_totals(service) == Totals(
            expected, volunteers=sum(expected.values()), ledger=0
        )

    check()


@pytest.mark.parametrize("examples", example_counts(30))
def test_redelivery_does_not_undo_reversals(service: HoursService, examples: int) -> None:
    @settings(max_examples=examples, derandomize=True)
    @given(attendance_histories(), st.data())
    def check(history: list[Data], data: st.DataObject) -> None:
        empty(service)
        latest = list({data["attendance_id"]: data for data in history}.values())
        late = data.draw(st.lists(st.sampled_from(history), max_size=4))
        service.credit(*latest)
        open_credits = [data["attendance_id"] for data in latest if not data["void"]]
        reversed_ids = (
            data.draw(st.lists(st.sampled_from(open_credits), unique=True)) if open_credits else []
        )
        for attendance_id in reversed_ids:
            [stint] = [
                stint
                for stint in unreversed_stints(service.journals())
                if stint.attendance_id == attendance_id
            ]
            reverse_journal(
                f"{attendance_id}-{stint.entry:03d}", "不在现场", by=ROOT, context=service.context
            )
        service.credit(*late)
        left = [data for data in latest if data["attendance_id"] not in reversed_ids]
        expected = expected_minutes(service, left)
        assert stored_totals(service) == Totals(
            expected, volunteers=sum(expected.values()), ledger=0
        )

    check()


@pytest.mark.slow
def test_parallel_consumers_agree(service: HoursService) -> None:
    """Each batch goes to two consumers at once, and all batches share four volunteers."""
    rng = random.Random(5)
    history = []
    for n in range(60):
        start = rng.randrange(8 * 60, 15 * 60)
        end = start + rng.randrange(0, 4 * 60)
        clock = [f"{minute // 60}:{minute % 60:02d}" for minute in (start, end)]
        fixed = {"volunteer_id": f"v{n % 4}", "shift_id": f"s{n % 3}"}
        history += [
            attendance(*clock, ("09:00", "16:00"), name=f"{n}", revision=revision, **fixed)
            for revision in range(1, 1 + rng.choice([1, 1, 2]))
        ]
    batches = [history[start : start + 5] for start in range(0, len(history), 5)] * 2
    rng.shuffle(batches)
    with ThreadPoolExecutor(6) as threads:
        list(threads.map(lambda batch: service.credit(*batch), batches))
    expected = expected_minutes(service, history)
    assert stored_totals(service) == Totals(expected, volunteers=sum(expected.values()), ledger=0)
