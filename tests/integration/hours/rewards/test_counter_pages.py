"""Office pages for handing over rewards, managing offers and refunding.

Volunteers reserve rewards with time credits and collect them with a code.
``counter.open(who, grants)`` returns a staff browser, by default of a town organiser.
``counter.code()`` reserves laundry detergent (洗衣液) for 60 minutes as VOLUNTEER (V000001), and
``counter.wallet()`` is that volunteer's balance. ``#e-<field>`` selects a field's error message.
"""

from collections.abc import Callable
from typing import Any

import pytest
from flask.testing import FlaskClient

from tests.integration.hours.access_matrix.callers import OTHER, TOWN, VOLUNTEER
from tests.integration.hours.office_site import find_form, flash_message, submit
from tests.integration.hours.rewards.shop import COORDINATOR, OFFICER, ORGANISER, Shop
from tests.integration.hours.service import HoursService


class ShopCounter(Shop):
    """Adds staff browsers to the shop client."""

    visitor: Callable[..., Any]

    def open(self, who: str = OFFICER, grants: Any = ORGANISER) -> Any:
        return self.visitor(self.api.application, who, grants, language="en")

    def code(self, who: str = VOLUNTEER) -> tuple[str, str]:
        """Reserve a reward; return the reservation's id and code."""
        created = self.reserve(self.offer(), who).json
        return created["reservation_id"], created["code"]


@pytest.fixture
def counter(
    service: HoursService,
    api: FlaskClient,
    bearer: Any,
    visitor: Callable[..., Any],
) -> ShopCounter:
    shop_counter = ShopCounter(service, api, bearer)
    shop_counter.visitor = visitor
    return shop_counter


def test_goods_are_handed_over_by_their_code(counter: ShopCounter) -> None:
    key, code = counter.code()
    waiting = counter.open().get("/office/shop")
    assert waiting.html.select("#waiting")
    assert code not in waiting.text
    page = counter.open().get("/office/shop", {"code": f" {code.lower()} "})
    assert "洗衣液" in page.text
    assert page.html.select_one("main .person").text.strip() not in ("", "(unknown)")
    page = submit(find_form(page, "code", "csrf"))
    assert flash_message(page) == "Collected: 洗衣液."
    assert counter.service.store.reservations.get(key)["status"] == "handed_over"
    assert (
        "No uncollected reward matches this code"
        in counter.open().get("/office/shop", {"code": code}).text
    )


def test_an_organiser_may_type_a_code_in_full_width_with_spaces(counter: ShopCounter) -> None:
    key, code = counter.code()
    typed = " ".join(chr(ord(character) + 0xFEE0) for character in code.lower())  # "ｗ ｑ ａ …"
    assert "洗衣液" in counter.open().get("/office/shop", {"code": typed}).text
    path = f"reservations/{key}/hand-over"
    assert counter.request("POST", path, {"code": typed}, by=counter.organiser).status_code == 200


def test_a_coordinator_goes_from_a_refused_hand_over_to_the_refund(counter: ShopCounter) -> None:
    _, code = counter.code()
    page = counter.open(grants=COORDINATOR).get("/office/shop", {"code": code})
    freeze = {"$set": {"frozen": {"reason": "核查中"}}}
    counter.service.database["purses"].update_one({"_id": f"volunteer:{VOLUNTEER}"}, freeze)
    page = submit(find_form(page, "code", "csrf"))
    assert "洗衣液" in page.text
    assert "Confirm collection" not in page.text
    page = page.click("View or refund")
    assert "cannot be handed over at present, but it can be refunded" in page.text
    page = submit(find_form(page, "reason"), reason="无法领取")
    assert "Time credits refunded" in flash_message(page)


def test_wrong_code_and_own_reservation_are_refused(counter: ShopCounter) -> None:
    key, code = counter.code()
    assert (
        "No uncollected reward matches this code"
        in counter.open().get("/office/shop?code=ZZZZZZ").text
    )
    page = counter.open(VOLUNTEER).get("/office/shop", {"code": code})
    page = submit(find_form(page, "code", "csrf"))
    assert page.status_int == 403
    assert "cannot process your own reservation" in page.text
    browser = counter.open()
    form = find_form(browser.get("/office/shop", {"code": code}), "code", "csrf")
    page = submit(form, code="ZZZZZZ")
    assert page.status_int == 409
    assert "code is incorrect" in page.text
    assert counter.service.store.reservations.get(key)["status"] == "reserved"
    elsewhere = counter.open(OTHER, [("organiser", f"/{'e' * 24}/")])
    assert "No uncollected reward" in elsewhere.get("/office/shop", {"code": code}).text


def test_coordinator_creates_edits_and_restocks_an_offer(counter: ShopCounter) -> None:
    browser = counter.open(grants=COORDINATOR)
    form = find_form(browser.get("/office/shop/offers/new"), "stock")
    page = submit(
        form, organisation_id=TOWN, title="毛巾", place="湖镇积分超市", minutes="0", stock="3"
    )
    assert page.html.select_one("#e-minutes")
    assert find_form(page, "stock")["title"].value == "毛巾"
    page = submit(find_form(page, "stock"), minutes="30")
    assert flash_message(page) == "Reward added."
    page = submit(find_form(page, "more"), minutes="45", more="2")
    assert flash_message(page) == "Saved."
    assert "5 in stock." in page.text
    assert page.html.select_one("#f-minutes")["value"] == "45"
    page = submit(find_form(page, "more"), more="-9")
    assert page.status_int == 409
    reader = counter.open().get(page.request.path)
    assert not reader.html.select("input[name=more]")


def test_coordinator_refunds_a_reservation_with_a_reason(counter: ShopCounter) -> None:
    key, _ = counter.code()
    before = counter.wallet()
    page = counter.open().get("/office/shop/reservations?state=reserved").click(href=key)
    assert not page.html.select("textarea"), "an organiser cannot refund"
    page = counter.open(grants=COORDINATOR).get(f"/office/shop/reservations/{key}")
    page = submit(find_form(page, "reason"), reason="")
    assert page.html.select_one("#e-reason")
    page = submit(find_form(page, "reason"), reason="质量问题")
    assert "Time credits refunded" in flash_message(page)
    assert counter.wallet() == before + 60
