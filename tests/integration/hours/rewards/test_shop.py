"""Rewards are reserved and paid for, then collected by code or refunded.

The volunteers VOLUNTEER, OTHER and THIRD each start with 300 minutes of time credits in their
wallets. ``shop.offer()`` creates a reward with a price of 60 minutes and a stock of 3.
``shop.request`` calls the hours API as VOLUNTEER, or with the headers in ``by``:
``shop.officer`` is a county coordinator's, ``shop.organiser`` a town organiser's.
``shop.reserve`` and ``shop.wallet`` also default to VOLUNTEER. The clock starts at 09:00 on 21
November 2026 in Shanghai.
"""

from concurrent.futures import ThreadPoolExecutor

import pytest

from services.hours.benefits.rewards.operations.reservations import (
    expire_reservations,
    reserve_offer,
)
from shared.refusal import Refusal
from shared.security.auth import Identity
from tests.integration.hours.access_matrix.callers import ELSEWHERE, OTHER, TOWN, VOLUNTEER
from tests.integration.hours.rewards.shop import OFFER, Shop, set_rules, set_served_minutes
from tests.integration.hours.time_credits.wallets import NUMBERS, THIRD
from tests.support.contexts import make_context


def test_reward_is_reserved_paid_and_collected(shop: Shop) -> None:
    offer = shop.offer()
    [listed_offer] = shop.request("GET", "offers").json["items"]
    assert (listed_offer["offer_id"], listed_offer["stock"], listed_offer["minutes"]) == (
        offer,
        3,
        60,
    )
    created = shop.reserve(offer, minutes=60)
    assert created.status_code == 201, created.text
    key, code = created.json["reservation_id"], created.json["code"]
    # By default a reward is kept for seven days after today, until local midnight.
    assert created.json["until"] == "2026-11-28T16:00:00.000+00:00"
    assert (shop.stock(offer), shop.wallet()) == (2, 240)
    assert [item["code"] for item in shop.request("GET", "reservations/mine").json["items"]] == [
        code
    ]
    path = f"reservations?organisation_id={TOWN}&status=reserved"
    [waiting] = shop.request("GET", path, by=shop.organiser).json["items"]
    assert (waiting["number"], "code" in waiting) == (NUMBERS[VOLUNTEER], False)
    url = f"reservations/{key}/hand-over"
    wrong = shop.request("POST", url, {"code": "000000"}, by=shop.organiser)
    assert (wrong.status_code, wrong.json["detail"]) == (
        409,
        "The collection code is incorrect. Check it on the volunteer's phone.",
    )
    done = shop.request("POST", url, {"code": code.lower()}, by=shop.organiser)
    assert (done.status_code, done.json["status"]) == (200, "handed_over")
    assert shop.request("POST", url, {"code": code}, by=shop.organiser).status_code == 409
    assert shop.event_types() == ["offer_fetched", "offer_reserved"]
    wallets = shop.request("GET", f"currency/organisations/{TOWN}", by=shop.officer).json
    assert wallets["shop"] == 60


def test_credits_that_one_coordinator_handed_over_cannot_be_spent(shop: Shop) -> None:
    offer, gift = shop.offer(), {"minutes": 10, "number": NUMBERS[OTHER]}

    def spend(is_handed_over: bool) -> list[int]:
        change = {"$set": {"handed_over": is_handed_over}}
        shop.service.database.people.update_one({"_id": VOLUNTEER}, change)
        responses = shop.reserve(offer), shop.request("POST", "currency/transfers", gift)
        return [response.status_code for response in responses]

    assert (spend(True), shop.wallet(), shop.stock(offer)) == ([403, 403], 300, 3)
    assert (spend(False), shop.wallet()) == ([201, 201], 230)


def test_owner_cancels_a_reservation_for_a_refund(shop: Shop) -> None:
    offer = shop.offer()
    created = shop.reserve(offer).json
    url = f"reservations/{created['reservation_id']}"
    assert shop.request("POST", f"{url}/give-back", {}, by=OTHER).status_code == 403
    assert shop.request("POST", f"{url}/give-back", {}).json["status"] == "given_back"
    assert (shop.stock(offer), shop.wallet()) == (3, 300)
    assert shop.request("POST", f"{url}/give-back", {}).status_code == 409
    hand = shop.request("POST", f"{url}/hand-over", {"code": created["code"]}, by=shop.organiser)
    assert hand.status_code == 409
    assert shop.event_types() == ["offer_reserved", "offer_returned"]


def test_coordinator_refunds_a_collected_reward_with_a_reason(shop: Shop) -> None:
    offer = shop.offer()
    created = shop.reserve(offer).json
    url = f"reservations/{created['reservation_id']}"
    shop.request("POST", f"{url}/hand-over", {"code": created["code"]}, by=shop.organiser)
    assert shop.request("POST", f"{url}/give-back", {}).status_code == 403
    assert shop.request("POST", f"{url}/give-back", {}, by=shop.officer).status_code == 422
    back = shop.request("POST", f"{url}/give-back", {"reason": "包装破损"}, by=shop.officer)
    assert (back.status_code, back.json["back"]["reason"]) == (200, "包装破损")
    assert (shop.stock(offer), shop.wallet()) == (3, 300)


def test_uncollected_reservation_expires_and_is_refunded(shop: Shop) -> None:
    offer = shop.offer(keep_days=1)
    shop.reserve(offer)
    store, clock = shop.service.store, shop.service.clock
    clock.advance(hours=38)  # 23:00 of the last day
    assert expire_reservations(context=make_context(store, clock)) == 0
    clock.advance(hours=1)
    assert expire_reservations(context=make_context(store, clock)) == 1
    assert expire_reservations(context=make_context(store, clock)) == 0
    assert (shop.stock(offer), shop.wallet()) == (3, 300)
    [own] = shop.request("GET", "reservations/mine").json["items"]
    assert (own["status"], own["back"]["by"]) == ("given_back", None)


def test_only_one_concurrent_reservation_gets_the_last_item(shop: Shop) -> None:
    offer = shop.offer(stock=1)

    def reserve(who: str) -> bool:
        by = Identity(who, NUMBERS[who])
        try:
            reserve_offer(offer, by=by, context=shop.service.context)
        except Refusal:
            return False
        return True

    with ThreadPoolExecutor(6) as crowd:
        got = list(crowd.map(reserve, [VOLUNTEER, OTHER, THIRD] * 4))
    assert (sum(got), shop.stock(offer)) == (1, 0)
    assert sum(shop.wallet(who) for who in (VOLUNTEER, OTHER, THIRD)) == 840  # 3 * 300 - 60


def test_no_wallet_is_overdrawn_by_many_reservations_at_once(shop: Shop) -> None:
    offer = shop.offer(stock=50, minutes=100)

    def reserve(_: int) -> bool:
        by = Identity(VOLUNTEER, NUMBERS[VOLUNTEER])
        try:
            reserve_offer(offer, by=by, context=shop.service.context)
        except Refusal:
            return False
        return True

    with ThreadPoolExecutor(6) as crowd:
        got = list(crowd.map(reserve, range(12)))
    assert (sum(got), shop.wallet(), shop.stock(offer)) == (3, 0, 47)


def test_redeeming_requires_balance_hours_membership_and_an_unfrozen_wallet(shop: Shop) -> None:
    set_rules(shop.service, redeem_from=6_000)
    set_served_minutes(shop.service, VOLUNTEER, 6_000)
    offer = shop.offer(minutes=301)
    assert shop.reserve(offer).status_code == 409  # more than the wallet holds
    assert shop.reserve(offer, minutes=300).status_code == 409  # not the current price
    set_served_minutes(shop.service, VOLUNTEER, 5_999)
    few = shop.reserve(shop.offer())
    assert (few.status_code, "100 h" in few.json["detail"]) == (409, True)
    set_served_minutes(shop.service, VOLUNTEER, 6_000)
    shop.request(
        "POST", f"hours/volunteers/{VOLUNTEER}/freeze", {"reason": "核查"}, by=shop.officer
    )
    assert shop.reserve(shop.offer()).status_code == 409
    shop.service.database["people"].update_one(
        {"_id": OTHER}, {"$set": {"organisation_path": f"/{ELSEWHERE}/"}}
    )
    assert shop.reserve(shop.offer(), OTHER).status_code == 403
    assert shop.request("GET", "offers", by=OTHER).json["items"] == []
    assert shop.wallet() == shop.wallet(OTHER) == 300


def test_offer_can_be_reserved_only_while_open(shop: Shop) -> None:
    later = shop.offer(opens_at="2026-11-22T00:00:00+08:00", closes_at="2026-11-23T00:00:00+08:00")
    assert shop.request("GET", "offers").json["items"] == []
    assert shop.reserve(later).status_code == 409
    shop.service.clock.advance(days=1)
    assert shop.reserve(later).status_code == 201
    shop.service.clock.advance(days=1)
    assert shop.reserve(later).status_code == 409


def test_coordinator_edits_and_restocks_an_offer(shop: Shop) -> None:
    offer = shop.offer(stock=0)
    assert shop.reserve(offer).status_code == 409
    changed = shop.request("PATCH", f"offers/{offer}", {"more": 2, "minutes": 80}, by=shop.officer)
    assert (changed.json["stock"], changed.json["minutes"]) == (2, 80)
    assert shop.reserve(offer).json["minutes"] == 80
    assert (
        shop.request("PATCH", f"offers/{offer}", {"more": -2}, by=shop.officer).status_code == 409
    )
    shut = {"closes_at": "2026-01-01T00:00:00+08:00"}
    assert shop.request("PATCH", f"offers/{offer}", shut, by=shop.officer).status_code == 422
    assert len(
        shop.request("GET", f"offers/all?organisation_id={TOWN}", by=shop.officer).json["items"]
    )


@pytest.mark.parametrize(
    "wrong",
    [
        {"minutes": 0},
        {"minutes": -5},
        {"minutes": 2.5},
        {"stock": -1},
        {"stock": True},
        {"keep_days": 0},
        {"title": ""},
        {"closes_at": "2026-01-01T00:00:00+08:00"},
        {"organisation_id": "x"},
        {"colour": "red"},
    ],
)
def test_invalid_offer_is_refused(shop: Shop, wrong: dict[str, object]) -> None:
    response = shop.request("POST", "offers", {**OFFER, **wrong}, by=shop.officer)
    assert response.status_code == 422
    assert shop.service.database["offers"].count_documents({}) == 0


def test_coordinator_cannot_hand_over_own_reservation(shop: Shop) -> None:
    offer = shop.offer()
    created = shop.reserve(offer).json
    owner = shop.bearer(VOLUNTEER, [("coordinator", "/")], "en")
    url = f"reservations/{created['reservation_id']}"
    own = shop.request("POST", f"{url}/hand-over", {"code": created["code"]}, by=owner)
    assert own.status_code == 403
