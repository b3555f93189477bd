"""A Hypothesis state machine over the ledgers of hours and time credits.

It mixes deliveries, duplicates, reversals, rule changes, concurrent spending and freezes. The
consistency checks must pass (I2 to I5, I8), no wallet is overdrawn, and redelivery changes nothing
(I9).
"""

import random
from collections.abc import Callable
from typing import Any

import pytest
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    rule,
    run_state_machine_as_test,
)

from deploy.verify import attendance, chain, currency, ledger
from deploy.verify.readers import Databases
from services.hours.oversight.ledger_audit.operations import ProgressCallback, rebuild_balances
from shared.storage.mongo import Db
from tests.integration.hours.ledger.scenario import Scenario
from tests.integration.hours.service import HoursService
from tests.integration.hours.time_credits.wallets import post, wallets

CHECKS = (
    ledger.check_no_double_counting,
    attendance.check_credits_supported,
    currency.check_earnings,
    ledger.check_zero_sums,
    currency.check_zero_sums,
    ledger.check_balances,
    currency.check_balances,
    chain.check_hash_chains,
)
PLACES = st.integers(0, 9)
MINUTES = st.integers(1, 200)
TIMES = st.tuples(st.integers(8 * 60, 26 * 60), st.integers(1, 5 * 60)).map(
    lambda both: (both[0], both[0] + both[1])
)
ATTENDANCES = st.tuples(
    PLACES, TIMES, st.sampled_from([27, 28, 28, 35]), st.sampled_from([False] * 5 + [True])
)


class LedgerMachine(RuleBasedStateMachine):
    """The test sets ``begin``, which returns a new scenario."""

    begin: Callable[[], Scenario]

    def __init__(self) -> None:
        super().__init__()
        self.scenario = self.begin()
        self.service = self.scenario.service

    @initialize()
    def credit_initial_hours(self) -> None:
        """Give every volunteer some hours and time credits."""
        batch = [
            self.scenario.attend(name, (10 * 60, 15 * 60), day, False)
            for name, day in ((1, 27), (4, 28), (7, 29), (2, 27), (5, 28))
        ]
        self.service.credit(*batch)
        self.scenario.advance_days(9)

    @rule(attendances=st.lists(ATTENDANCES, min_size=1, max_size=4), rng=st.randoms())
    def attend(self, attendances: list[Any], rng: random.Random) -> None:
        """Deliver new attendances and corrections in one batch with some duplicates."""
        history = [self.scenario.attend(*arguments) for arguments in attendances]
        again = rng.sample(self.scenario.delivered, min(2, len(self.scenario.delivered)))
        batch = history + again
        rng.shuffle(batch)
        self.service.credit(*batch)

    @rule(place=PLACES)
    def reverse(self, place: int) -> None:
        self.scenario.reverse(place)

    @rule(days=st.integers(0, 9))
    def advance_days(self, days: int) -> None:
        self.scenario.advance_days(days)

    @rule(
        how=st.sampled_from(["donate", "to team", "team", "transfer", "redeem"]),
        who=PLACES,
        minutes=MINUTES,
    )
    def spend(self, how: str, who: int, minutes: int) -> None:
        self.scenario.spend(how, who, minutes)

    @rule(place=PLACES)
    def refund(self, place: int) -> None:
        self.scenario.refund(place)

    @rule(who=PLACES, amounts=st.lists(MINUTES, min_size=3, max_size=6))
    def spend_concurrently(self, who: int, amounts: list[int]) -> None:
        self.scenario.spend_concurrently(who, amounts)

    @rule(who=PLACES, frozen=st.booleans())
    def freeze(self, who: int, frozen: bool) -> None:
        self.scenario.freeze(who, frozen)

    @rule(
        values=st.fixed_dictionaries(
            {},
            optional={
                "step": st.sampled_from([1, 30]),
                "grace_after": st.sampled_from([0, 60]),
                "weights": st.sampled_from([{"elderly": 150}, {"elderly": 50}, {"elderly": 0}]),
                "cap_minutes": st.sampled_from([0, 200, 90_000]),
                "notice_days": st.sampled_from([0, 3]),
                "expire_months": st.sampled_from([0, 1]),
            },
        ).filter(bool)
    )
    def set_rules(self, values: dict[str, Any]) -> None:
        self.scenario.set_rules(**values)

    @invariant()
    def wallets_are_balanced(self) -> None:
        current_balances = wallets(self.service)
        assert sum(current_balances.values()) == 0
        taken_back = self.service.database["currency_journals"].find({"kind": "earn_reversal"})
        may_be_negative = {line["purse"] for journal in taken_back for line in journal["lines"]}
        below = {name for name, minutes in current_balances.items() if minutes < 0}
        assert {name for name in below - may_be_negative if not name.startswith("minted:")} == set()

    def teardown(self) -> None:
        """Run the consistency checks, then assert that redelivering everything changes nothing."""
        hours = self.service.database
        databases = Databases(hours, self.scenario.activities, hours, hours, hours)
        assert [problem for check in CHECKS for problem in check(databases)] == []
        before = self.scenario.state()
        random.Random(1).shuffle(self.scenario.delivered)
        if self.scenario.delivered:
            self.service.credit(*self.scenario.delivered)
        known = hours["currency_journals"].find({"kind": {"$ne": "page"}})
        assert post(self.service, *known) == []
        with hours.client.start_session(snapshot=True) as session:
            quiet: ProgressCallback = lambda *_: None  # noqa: E731
            current_balances = rebuild_balances(
                store=self.service.store, session=session, owner="x", dry=True, tell=quiet
            )
            assert list(current_balances) == []
        assert self.scenario.state() == before


@pytest.fixture
def machine(service: HoursService, make_database: Callable[[str], Db]) -> type[LedgerMachine]:
    """Bind the state machine to this test's databases."""
    activities = make_database("activities")
    begin = staticmethod(lambda: Scenario(service, activities))
    return type("Machine", (LedgerMachine,), {"begin": begin})


@pytest.mark.slow
def test_both_ledgers_stay_consistent_under_random_operations(machine: type[LedgerMachine]) -> None:
    run_state_machine_as_test(
        machine,
        settings=settings(
            max_examples=20,
            stateful_step_count=25,
            deadline=None,
            suppress_health_check=list(HealthCheck),
            # Making a failing case smaller would take minutes over a real database.
            phases=[Phase.explicit, Phase.reuse, Phase.generate],
        ),
    )
