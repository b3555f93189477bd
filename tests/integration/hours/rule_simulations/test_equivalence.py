"""Applying or undoing a simulation equals counting under those rules, despite crashes.

A simulation ("trial") recounts a past period under other rule values, drawn from TRIED; applying
the same keys with None undoes it. Coordinator ONE simulates and coordinator OTHER applies.
``history`` is a list of attendance events, and ``approved`` maps a day to its approved limit in
minutes. ``stored_counts`` reads the ledger; ``expected_counts`` counts the history from scratch.
"""

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import date, timedelta
from typing import Any
from unittest.mock import patch

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from services.hours.core.ledger.domain.allocation import count_all
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.core.ledger.domain.stints import build_stint
from services.hours.core.ledger.operations import posting
from services.hours.core.rules.domain.book import RuleBook
from services.hours.oversight.rule_simulations.operations import recount as simulations_operations
from services.hours.oversight.rule_simulations.operations.recount import recount_by_rules
from services.hours.oversight.rule_simulations.operations.requests import (
    PROPAGATION_DELAY,
    apply_rules,
    simulate_rules,
)
from services.hours.oversight.rule_simulations.store import Trials
from shared.contracts.volunteers import OrganisationChanged
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Document
from tests.integration.hours.rules.delivery_order_helpers import (
    expected_counts,
    reset_with_rules,
    stored_counts,
)
from tests.integration.hours.service import HoursService, organisation
from tests.unit.hours.attendances import ZONE, at, attendance
from tests.unit.hours.strategies import APPROVED, KEYS, Data, attendances, rule_books

ONE, OTHER = (Identity(who, who, (Grant("coordinator", "/"),)) for who in ("one", "other"))
DAYS = [at("00:00", day).date() for day in range(3)]
TRIED = st.fixed_dictionaries({}, optional=KEYS).filter(bool)


class Killed(BaseException):
    """Simulates the death of the worker process."""


@contextmanager
def random_crashes(chance: Callable[[], bool]) -> Iterator[None]:
    """Crash the worker at random, before or after it saves its position."""
    move, post = Trials.advance, posting.post_journals

    def die_at_move(self: Trials, *args: Any) -> bool:
        if chance():
            raise Killed
        moved = move(self, *args)
        if chance():
            raise Killed
        return moved

    def die_at_post(*args: Any, **more: Any) -> Any:
        result = post(*args, **more)
        if chance():
            raise Killed
        return result

    with (
        patch.object(Trials, "advance", die_at_move),
        patch.object(simulations_operations, "post_journals", die_at_post),
    ):
        yield


def finish(service: HoursService, chance: Callable[[], bool]) -> None:
    """Restart the crashing worker until no work is left."""
    while service.database["trials"].find_one({"working": True}):
        with random_crashes(chance):
            try:
                recount(service)
            except Killed:
                continue


def recount(service: HoursService) -> int:
    return recount_by_rules(context=service.context)


def change(
    service: HoursService, values: Document, period: tuple[date, date], chance: Any
) -> Document:
    """Simulate and apply the rules; return the finished simulation."""
    shared: dict[str, Any] = {"context": service.context}
    trial = simulate_rules("a", *period, values, by=ONE, **shared)
    finish(service, chance)
    apply_rules(trial["_id"], "新办法", by=OTHER, **shared)
    service.clock.now += PROPAGATION_DELAY
    finish(service, chance)
    return service.store.trials.find(trial["_id"]) or {}


def prepare(service: HoursService, rules: RuleBook, approved: dict[date, int]) -> HoursService:
    service_with_rules = reset_with_rules(service, rules, approved)
    for name in ("trials", "trial_lines"):
        service_with_rules.database[name].delete_many({})
    service_with_rules.replicate(OrganisationChanged, organisation("市", "/a/"))
    service_with_rules.clock.now = at("12:00", day=40)
    return service_with_rules


@pytest.mark.slow
@settings(
    max_examples=25,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
)
@given(
    attendances(8),
    rule_books(),
    APPROVED,
    TRIED,
    st.tuples(*[st.sampled_from(DAYS)] * 2),
    st.data(),
)
def test_applied_simulation_equals_counting_under_the_new_rules(
    service: HoursService,
    history: list[Data],
    rules: RuleBook,
    approved: dict[date, int],
    tried: Document,
    period: tuple[date, date],
    data: st.DataObject,
) -> None:
    service_with_rules = prepare(service, rules, approved)
    cut = data.draw(st.integers(0, len(history)))
    for attendance_data in history[:cut]:
        service_with_rules.credit(attendance_data)
    with (
        patch.object(simulations_operations, "JOURNALS_PER_STEP", 1),
        patch.object(simulations_operations, "MAX_CHANGES_PER_STEP", 1),
    ):
        rng = data.draw(st.randoms(use_true_random=False))
        first, last = sorted(period)
        done = change(service_with_rules, tried, (first, last), lambda: rng.random() < 0.2)
        for figure in ("people", "gained", "lost"):
            assert done[figure] == done["applied"][figure]
        book = service_with_rules.store.rules.book()
        assert stored_counts(service_with_rules) == expected_counts(
            history[:cut], DailyLimits(book, ZONE, approved)
        )
        for attendance_data in history[cut:]:
            service_with_rules.credit(attendance_data)
        assert stored_counts(service_with_rules) == expected_counts(
            history, DailyLimits(book, ZONE, approved)
        )
        change(service_with_rules, dict.fromkeys(tried), (first, last), lambda: rng.random() < 0.2)
    assert stored_counts(service_with_rules) == expected_counts(
        history, DailyLimits(rules, ZONE, approved)
    )


@pytest.mark.slow
def test_concurrent_recounting_and_crediting_give_the_expected_minutes(
    service: HoursService,
) -> None:
    """Four workers recount while two consumers keep crediting."""
    rules = RuleBook((), service.settings.rules)
    service_with_rules = prepare(service, rules, {})
    history = [
        attendance(
            "09:00", "11:50", name=f"{n}", day=n % 3, volunteer_id=f"v{n % 9}",
            shift_id=f"s{n}", organisation_path="/a/",
        )
        for n in range(90)
    ]  # fmt: skip
    service_with_rules.credit(*history[:60])
    shared: dict[str, Any] = {"context": service_with_rules.context}
    trial = simulate_rules("a", DAYS[0], DAYS[2], {"grace_after": 20}, by=ONE, **shared)
    finish(service_with_rules, lambda: False)
    apply_rules(trial["_id"], "新办法", by=OTHER, **shared)
    service_with_rules.clock.now += PROPAGATION_DELAY + timedelta(seconds=1)
    with (
        patch.object(simulations_operations, "JOURNALS_PER_STEP", 10),
        patch.object(simulations_operations, "MAX_CHANGES_PER_STEP", 3),
        ThreadPoolExecutor(6) as pool,
    ):
        jobs = [pool.submit(recount, service_with_rules) for _ in range(4)]
        jobs += [
            pool.submit(service_with_rules.credit, *history[n : n + 5]) for n in range(60, 90, 5)
        ]
        for job in jobs:
            job.result()
    finish(service_with_rules, lambda: False)
    book = service_with_rules.store.rules.book()
    days = DailyLimits(book, ZONE)
    for person in {data["volunteer_id"] for data in history}:
        stints = [
            build_stint(data, book, ZONE) for data in history if data["volunteer_id"] == person
        ]
        own = [
            journal
            for journal in service_with_rules.journals()
            if journal["volunteer_id"] == person
        ]
        counts = {stint.attendance_id: stint.count for stint in unreversed_stints(own)}
        assert counts == count_all(stints, days)
    service_with_rules.verify_ledger()
