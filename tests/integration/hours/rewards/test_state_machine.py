"""A Hypothesis state machine that compares stock, wallets and reservations with a model.

Three volunteers start with BALANCE minutes of time credits and reserve one reward, which costs
PRICE and has STOCK pieces. Each rule acts on the real service and on the model (``pieces`` and
``reservations``). WHICH picks one of the reservations so far.
"""

from collections.abc import Callable
from typing import Any

import pytest
from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    invariant,
    rule,
    run_state_machine_as_test,
)

from services.hours.benefits.rewards.operations.offers import change_offer, create_offer
from services.hours.benefits.rewards.operations.reservations import (
    expire_reservations,
    hand_over,
    refund_reservation,
    reserve_offer,
)
from shared.context import command_key
from shared.ids import new_id
from shared.refusal import Refusal
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix.callers import COUNTY, OTHER, TOWN, VOLUNTEER
from tests.integration.hours.rewards.shop import OFFER, OFFICER, open_office
from tests.integration.hours.service import HoursService
from tests.integration.hours.time_credits.wallets import NUMBERS, THIRD, wallets
from tests.support.shared_apps import clear_database

PEOPLE = (VOLUNTEER, OTHER, THIRD)
BALANCE, PRICE, STOCK = 200, 60, 4
COORDINATOR = Identity(OFFICER, "V9", (Grant("coordinator", f"/{COUNTY}/"),))
PERSON, WHICH = st.sampled_from(PEOPLE), st.integers(0, 20)


class Shopping(RuleBasedStateMachine):
    """The test sets ``begin``, which returns the service with an empty database."""

    begin: Callable[[], HoursService]

    def __init__(self) -> None:
        super().__init__()
        self.service = self.begin()
        open_office(self.service, BALANCE)
        terms: dict[str, Any] = {**OFFER, "stock": STOCK, "minutes": PRICE, "keep_days": 2}
        terms |= {"description": "", "opens_at": None, "closes_at": None}
        town = terms.pop("organisation_id")
        self.options: dict[str, Any] = {"context": self.service.context}
        self.offer = create_offer(town, terms, by=COORDINATOR, **self.options)["_id"]
        self.pieces = STOCK
        self.reservations: list[dict[str, Any]] = []
        """The model's reservations: _id, code, volunteer_id, status, until."""

    @rule(who=PERSON, repeated=st.booleans())
    def reserve(self, who: str, repeated: bool) -> None:
        key = command_key.set(new_id())
        try:
            allowed = self.pieces > 0 and self.wallet(who) >= PRICE
            for _ in range(1 + repeated):
                row = self.attempt(
                    lambda: reserve_offer(self.offer, by=self.headers_for(who), **self.options)
                )
                assert (row is not None) is allowed
            if row:
                self.reservations.append(dict(row))
                self.pieces -= 1
        finally:
            command_key.reset(key)

    @rule(which=WHICH, right=st.booleans())
    def collect(self, which: int, right: bool) -> None:
        if not self.reservations:
            return
        reservation = self.reservations[which % len(self.reservations)]
        code = reservation["code"] if right else "WRONG!"
        done = self.attempt(
            lambda: hand_over(reservation["_id"], code, by=COORDINATOR, **self.options)
        )
        assert (done is not None) is (right and reservation["status"] == "reserved")
        if done:
            reservation["status"] = "handed_over"

    @rule(which=WHICH, by_office=st.booleans())
    def cancel(self, which: int, by_office: bool) -> None:
        if not self.reservations:
            return
        reservation = self.reservations[which % len(self.reservations)]
        by = COORDINATOR if by_office else self.headers_for(reservation["volunteer_id"])
        done = self.attempt(
            lambda: refund_reservation(reservation["_id"], "不需要了", by=by, **self.options)
        )
        allowed = ("reserved", "handed_over") if by_office else ("reserved",)
        assert (done is not None) is (reservation["status"] in allowed)
        if done:
            self.refund(reservation)

    @rule(days=st.integers(1, 3))
    def wait(self, days: int) -> None:
        now = self.service.clock.advance(days=days)
        late = [
            reservation
            for reservation in self.reservations
            if reservation["status"] == "reserved" and reservation["until"] <= now
        ]
        assert expire_reservations(**self.options) == len(late)
        for reservation in late:
            self.refund(reservation)

    @rule(more=st.integers(-2, 2))
    def restock(self, more: int) -> None:
        store = self.service.store
        done = self.attempt(lambda: change_offer(self.offer, {}, more, by=COORDINATOR, store=store))
        assert (done is not None) is (self.pieces + more >= 0)
        if done:
            self.pieces += more

    @invariant()
    def everything_agrees(self) -> None:
        current_balances = wallets(self.service)
        assert self.service.store.offers.get(self.offer)["stock"] == self.pieces >= 0
        for who in PEOPLE:
            assert current_balances[f"volunteer:{who}"] == self.wallet(who) >= 0
        paid = sum(
            PRICE for reservation in self.reservations if reservation["status"] != "given_back"
        )
        assert current_balances.get(f"shop:{TOWN}", 0) == paid
        assert sum(current_balances.values()) == 0
        rows = self.service.database["reservations"].find()
        assert {row["_id"]: row["status"] for row in rows} == {
            reservation["_id"]: reservation["status"] for reservation in self.reservations
        }

    def refund(self, reservation: dict[str, Any]) -> None:
        reservation["status"] = "given_back"
        self.pieces += 1

    def wallet(self, who: str) -> int:
        """Return the balance according to the model."""
        owned = (
            reservation for reservation in self.reservations if reservation["volunteer_id"] == who
        )
        return BALANCE - sum(
            PRICE for reservation in owned if reservation["status"] != "given_back"
        )

    @staticmethod
    def headers_for(who: str) -> Identity:
        return Identity(who, NUMBERS[who])

    @staticmethod
    def attempt(work: Callable[[], dict[str, Any]]) -> dict[str, Any] | None:
        """Return the result, or None if the operation was refused."""
        try:
            return work()
        except Refusal:
            return None


@pytest.mark.slow
def test_stock_and_wallets_match_the_model_under_random_operations(service: HoursService) -> None:
    def begin(_: Shopping) -> HoursService:
        clear_database(service.database)
        return service

    machine = type("Machine", (Shopping,), {"begin": begin})
    run_state_machine_as_test(
        machine,
        settings=settings(
            max_examples=20,
            stateful_step_count=25,
            deadline=None,
            suppress_health_check=list(HealthCheck),
        ),
    )
