"""Whatever is tried, applied and undone, whenever workers die: the bank counts as if the rules had
been those all along."""

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import date, timedelta
from typing import Any
from unittest.mock import patch

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from services.hours.ledger.domain.allocation import count_all
from services.hours.ledger.domain.claims import build_claim
from services.hours.ledger.domain.daily_limits import DailyLimits
from services.hours.ledger.domain.journals import unreversed_claims
from services.hours.ledger.operations import posting
from services.hours.rules.domain.book import RuleBook
from services.hours.simulations import operations as simulations_operations
from services.hours.simulations.operations import (
    PROPAGATION_DELAY,
    apply_rules,
    recount_by_rules,
    simulate_rules,
)
from services.hours.simulations.store import Trials
from shared.contracts.volunteers import OrganisationChanged
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Document
from tests.integration.hours.rules.test_delivery_order import begin, counted_at_once, kept
from tests.integration.hours.service import HoursService, organisation
from tests.suites import examples
from tests.unit.hours.attendances import ZONE, at, attendance
from tests.unit.hours.strategies import APPROVED, KEYS, Data, attendances, books

ONE, OTHER = (Identity(who, who, (Grant("coordinator", "/"),)) for who in ("one", "other"))
DAYS = [at("00:00", day).date() for day in range(3)]
TRIED = st.fixed_dictionaries({}, optional=KEYS).filter(bool)


class Killed(BaseException):
    """The process is gone."""


@contextmanager
def deaths(chance: Callable[[], bool]) -> Iterator[None]:
    """Workers that die before or after they write where they are, by chance."""
    move, post = Trials.advance, posting.post_journals

    def die_at_move(self: Trials, *args: Any) -> bool:
        if chance():
            raise Killed
        moved = move(self, *args)
        if chance():
            raise Killed
        return moved

    def die_at_post(*args: Any, **more: Any) -> Any:
        found = post(*args, **more)
        if chance():
            raise Killed
        return found

    with (
        patch.object(Trials, "advance", die_at_move),
        patch.object(simulations_operations, "post_journals", die_at_post),
    ):
        yield


def finish(service: HoursService, chance: Callable[[], bool]) -> None:
    """Workers come and die until there is nothing to do."""
    while service.database["trials"].find_one({"working": True}):
        with deaths(chance):
            try:
                recount(service)
            except Killed:
                continue


def recount(service: HoursService) -> int:
    return recount_by_rules(context=service.context)


def change(
    service: HoursService, values: Document, period: tuple[date, date], chance: Any
) -> Document:
    """Try it, apply it, see it through; the trial at its end."""
    shared: dict[str, Any] = {"context": service.context}
    trial = simulate_rules("a", *period, values, by=ONE, **shared)
    finish(service, chance)
    apply_rules(trial["_id"], "新办法", by=OTHER, **shared)
    service.clock.now += PROPAGATION_DELAY
    finish(service, chance)
    return service.store.trials.find(trial["_id"]) or {}


def prepare(service: HoursService, rules: RuleBook, approved: dict[date, int]) -> HoursService:
    mine = begin(service, rules, approved)
    for name in ("trials", "trial_lines"):
        mine.database[name].delete_many({})
    mine.replicate(OrganisationChanged, organisation("市", "/a/"))
    mine.clock.now = at("12:00", day=40)
    return mine


@pytest.mark.sampled
@settings(
    **examples(25), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture]
)
@given(attendances(8), books(), APPROVED, TRIED, st.tuples(*[st.sampled_from(DAYS)] * 2), st.data())
def test_applied_simulation_equals_counting_under_the_new_rules(
    service: HoursService,
    told: list[Data],
    rules: RuleBook,
    approved: dict[date, int],
    tried: Document,
    period: tuple[date, date],
    data: st.DataObject,
) -> None:
    mine = prepare(service, rules, approved)
    cut = data.draw(st.integers(0, len(told)))
    for one in told[:cut]:
        mine.credit(one)
    with (
        patch.object(simulations_operations, "JOURNALS_PER_STEP", 1),
        patch.object(simulations_operations, "MAX_CHANGES_PER_STEP", 1),
    ):
        fate = data.draw(st.randoms(use_true_random=False))
        first, last = sorted(period)
        done = change(mine, tried, (first, last), lambda: fate.random() < 0.2)
        for figure in ("people", "gained", "lost"):
            assert done[figure] == done["applied"][figure]
        book = mine.store.rules.book(fresh=True)
        assert kept(mine) == counted_at_once(told[:cut], DailyLimits(book, ZONE, approved))
        for one in told[cut:]:
            mine.credit(one)
        assert kept(mine) == counted_at_once(told, DailyLimits(book, ZONE, approved))
        change(mine, dict.fromkeys(tried), (first, last), lambda: fate.random() < 0.2)
    assert kept(mine) == counted_at_once(told, DailyLimits(rules, ZONE, approved))


def test_concurrent_recounting_and_crediting_give_the_expected_minutes(service: HoursService) -> None:
    """Four workers recount what two consumers go on crediting."""
    rules = RuleBook((), service.settings.rules)
    mine = prepare(service, rules, {})
    told = [
        attendance(
            "09:00", "11:50", name=f"{n}", day=n % 3, volunteer_id=f"v{n % 9}",
            shift_id=f"s{n}", organisation_path="/a/",
        )
        for n in range(90)
    ]  # fmt: skip
    mine.credit(*told[:60])
    shared: dict[str, Any] = {"context": mine.context}
    trial = simulate_rules("a", DAYS[0], DAYS[2], {"grace_after": 20}, by=ONE, **shared)
    finish(mine, lambda: False)
    apply_rules(trial["_id"], "新办法", by=OTHER, **shared)
    mine.store.rules.book(fresh=True)
    mine.clock.now += PROPAGATION_DELAY + timedelta(seconds=1)
    with (
        patch.object(simulations_operations, "JOURNALS_PER_STEP", 10),
        patch.object(simulations_operations, "MAX_CHANGES_PER_STEP", 3),
        ThreadPoolExecutor(6) as pool,
    ):
        jobs = [pool.submit(recount, mine) for _ in range(4)]
        jobs += [pool.submit(mine.credit, *told[n : n + 5]) for n in range(60, 90, 5)]
        for job in jobs:
            job.result()
    finish(mine, lambda: False)
    book = mine.store.rules.book(fresh=True)
    days = DailyLimits(book, ZONE)
    for person in {one["volunteer_id"] for one in told}:
        claims = [build_claim(one, book, ZONE) for one in told if one["volunteer_id"] == person]
        hers = [one for one in mine.journals() if one["volunteer_id"] == person]
        found = {one.attendance_id: one.count for one in unreversed_claims(hers)}
        assert found == count_all(claims, days)
    mine.recount()
