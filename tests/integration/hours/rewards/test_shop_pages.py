"""Pages on which a volunteer reserves rewards and cancels reservations.

``site.open(who, grants)`` returns a signed-in browser, by default of VOLUNTEER without roles.
OTHER is another user. ``offer()`` creates a reward with a price of 60 minutes of time credits
(时间币) and a stock of 1. ``wallets`` returns the balances by wallet name.
"""

from collections.abc import Callable
from typing import Any

import pytest

from tests.integration.hours.access_matrix.callers import OTHER, TOWN, VOLUNTEER
from tests.integration.hours.time_credits.wallets import fill, wallets
from tests.integration.hours.volunteer_site import COORDINATOR, VolunteerSite

WALLET = f"volunteer:{VOLUNTEER}"
Offer = Callable[..., str]


@pytest.fixture
def offer(site: VolunteerSite, api: Any, bearer: Callable[..., dict[str, str]]) -> Offer:
    """Fund the volunteer with 200 minutes; return a function that creates an offer."""
    site.credit_attendance()
    served = {"$set": {"minutes": 7_000}}  # more than the service needed to redeem rewards
    site.service.database["accounts"].update_one({"_id": WALLET}, served)
    fill(site.service, **{f"volunteer__{VOLUNTEER}": 200})

    def make(**more: Any) -> str:
        body = {"organisation_id": TOWN, "title": "大米 5 公斤", "place": "湖镇超市"}
        created = api.post(
            "/api/v1/offers",
            json={**body, "minutes": 60, "stock": 1, **more},
            headers=bearer(OTHER, COORDINATOR),
        )
        assert created.status_code == 201, created.text
        return str(created.get_json()["offer_id"])

    return make


def reserve_form(site: VolunteerSite) -> Any:
    """Return the shop's confirmation form."""
    return next(
        form for form in site.open().get("/shop").forms.values() if "/reserve" in form.action
    )


def test_an_empty_shop_says_so(site: VolunteerSite) -> None:
    page = site.open().get("/shop")
    assert "现在没有可以兑换的物品" in page.text
    assert "还差" in page.text, "too few hours to redeem"
    assert "您还没有兑换过" in site.open().get("/shop/reservations").text


def test_volunteer_reserves_a_reward_and_sees_the_code(site: VolunteerSite, offer: Offer) -> None:
    offer()
    page = site.open().get("/shop")
    assert "大米 5 公斤" in page.text
    assert "剩 1 件" in page.text
    assert "用 1小时 时间币兑换“大米 5 公斤”" in page.html.select_one(".ask-once p").text
    form = reserve_form(site)
    receipt = form.submit().follow()
    stored = site.service.database["reservations"].find_one() or {}
    assert receipt.html.select_one(".box .duration").text == stored["code"]
    assert "湖镇超市" in receipt.text
    assert form.submit().status_int == 303, "a second tap is the same reservation"
    assert wallets(site.service)[WALLET] == 140
    assert stored["code"] in site.open().get("/shop").text
    assert stored["code"] not in site.open(OTHER).get("/shop").text


def test_owner_cancels_a_reservation_for_a_full_refund(site: VolunteerSite, offer: Offer) -> None:
    offer()
    page = reserve_form(site).submit().follow()
    cancel_form = next(form for form in page.forms.values() if "give-back" in form.action)
    assert "已退回" in cancel_form.submit().follow().text
    assert wallets(site.service)[WALLET] == 200
    other = site.open(OTHER)
    csrf_token = other.get("/shop").html.select_one("meta[name=csrf]")["content"]
    assert other.post(cancel_form.action, {"csrf": csrf_token}, status="*").status_int == 403


def test_sold_out_reward_shows_an_error(site: VolunteerSite, offer: Offer) -> None:
    offer_id = offer()
    form = reserve_form(site)
    site.service.database["offers"].update_one({"_id": offer_id}, {"$set": {"stock": 0}})
    page = form.submit(status=409)
    assert "库存不足" in page.html.select_one("[role=alert]").text
    assert wallets(site.service)[WALLET] == 200


def test_reservation_is_refused_if_the_price_changed(site: VolunteerSite, offer: Offer) -> None:
    offer_id = offer()
    form = reserve_form(site)
    site.service.database["offers"].update_one({"_id": offer_id}, {"$set": {"minutes": 90}})
    assert "所需时间币已改为90分钟" in form.submit(status=409).text


def test_unaffordable_reward_shows_the_shortfall_instead_of_a_button(
    site: VolunteerSite, offer: Offer
) -> None:
    offer(minutes=260)
    page = site.open().get("/shop")
    assert "还差 1小时 时间币" in page.text
    assert not page.html.select(".ask-once")


def test_offer_text_is_escaped(site: VolunteerSite, offer: Offer) -> None:
    offer(title="<script>alert(1)</script>", description="<b>x</b>")
    text = site.open().get("/shop").text
    assert "<script>alert" not in text
    assert "<b>x" not in text
