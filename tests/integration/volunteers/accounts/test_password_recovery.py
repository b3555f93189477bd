"""A forgotten password, set anew with a code that came by SMS or e-mail."""

from dataclasses import replace
from typing import Any

import pytest

from services.volunteers.accounts.operations.recovery import (
    NoCodesHere,
    recover_password,
    request_reset_code,
)
from services.volunteers.consumers import handlers
from shared.contracts.notifications import SendingChanged
from shared.messaging.batch import process_events
from tests.contexts import context_of
from tests.integration.volunteers.accounts.test_second_factor import set_up
from tests.integration.volunteers.conftest import House
from tests.pages import open_browser
from tests.unit.notifications.events import event
from tests.unit.volunteers.samples import PASSWORD

NEW = "一把新的好伞 indeed"
PATH = "/volunteers/forgotten-password"
PHONE = "13900000004"


def ask(house: House, phone: Any = PHONE) -> Any:
    return house.call("POST", PATH, json={"phone": phone})


def codes(house: House) -> list[dict[str, Any]]:
    """What was sent, the latest last."""
    kind = "volunteers.password_code_requested"
    return [one["data"] for one in house.events() if one["type"] == kind]


def recover(house: House, code: str, phone: Any = PHONE, new: str = NEW) -> Any:
    return house.call("PUT", PATH, json={"phone": phone, "code": code, "new_password": new})


def wrong(code: str) -> str:
    return f"{(int(code) + 1) % 10**6:06}"


def test_a_code_sets_it_once_ends_all_sessions_and_she_is_told(house: House) -> None:
    house.sign_in(PHONE)
    assert ask(house).status_code == 204
    (sent,) = codes(house)
    assert (sent["volunteer_id"], sent["by"]) == (house.who("volunteer")["_id"], "sms")
    assert recover(house, f"{sent['code'][:3]} {sent['code'][3:]}").status_code == 204
    assert house.store.sessions.collection.count_documents({}) == 0
    told = [one["data"] for one in house.events() if one["type"] == "volunteers.sign_in_changed"]
    assert [one["what"] for one in told] == ["password"]
    assert recover(house, sent["code"], new=PASSWORD).status_code == 422
    assert house.sign_in(PHONE, NEW)
    assert house.who("volunteer")["provisional_by"] is None
    assert sent["code"] not in str(list(house.store.database["own_codes"].find()))


def test_nobody_learns_who_is_registered(house: House) -> None:
    stranger = "13812345678"
    known, unknown = ([ask(house, one) for _ in range(4)] for one in (PHONE, stranger))
    assert [one.status_code for one in known] == [one.status_code for one in unknown]
    assert [one.get_data() for one in known[:3]] == [one.get_data() for one in unknown[:3]]
    assert len(codes(house)) == 3
    no, none = recover(house, wrong(codes(house)[-1]["code"])), recover(house, "1", stranger)
    assert no.get_json()["type"] == none.get_json()["type"] == "/problems/own-code-wrong"


def test_a_code_lives_ten_minutes_and_five_tries(house: House) -> None:
    ask(house)
    (first,) = codes(house)
    house.clock.advance(minutes=10)
    assert recover(house, first["code"]).status_code == 422
    ask(house)
    code = codes(house)[-1]["code"]
    for _ in range(5):
        house.clock.advance(minutes=1)
        assert recover(house, wrong(code)).status_code == 422
    house.clock.advance(minutes=1)
    assert recover(house, code).status_code == 422, "right, but too late"


def test_a_new_code_ends_the_one_before(house: House) -> None:
    ask(house)
    ask(house)
    first, second = (one["code"] for one in codes(house))
    assert first == second or recover(house, first).status_code == 422
    assert recover(house, second).status_code == 204


def test_asking_again_and_again_waits_wherever_it_comes_from(house: House) -> None:
    own, store, clock = house.own, house.store, house.clock
    for number in range(3):
        request_reset_code(
            PHONE,
            address=f"10.0.0.{number}",
            context=context_of(store=store, settings=own, clock=clock),
        )
    assert ask(house).status_code == 429
    assert len(codes(house)) == 3


def test_who_shares_a_phone_says_whose_it_is_by_her_number(house: House) -> None:
    other = house.register(phone=PHONE).get_json()
    ask(house)
    (sent,) = codes(house)
    assert recover(house, sent["code"]).get_json()["type"] == "/problems/several-accounts"
    assert recover(house, sent["code"], other["number"]).status_code == 204
    assert house.store.passwords.verify(PASSWORD, house.who("volunteer")["password_hash"])
    assert recover(house, sent["code"], house.who("volunteer")["number"]).status_code == 422


def test_by_e_mail_each_gets_a_code_of_her_own(house: House) -> None:
    other = house.register(phone=PHONE, email="other@example.org").get_json()
    own = replace(house.own, code_channels={"email": True})
    person = house.who("volunteer")
    house.store.people.change_silently(person, {"email": "xiaofang@example.org"})
    request_reset_code(
        PHONE,
        address="10.0.0.1",
        context=context_of(store=house.store, settings=own, clock=house.clock),
    )
    sent = {one["volunteer_id"]: one for one in codes(house)}
    assert {one["by"] for one in sent.values()} == {"email"}
    assert sent.keys() == {person["_id"], other["volunteer_id"]}
    mine = sent[person["_id"]]["code"]
    assert recover(house, mine, other["number"]).status_code == 422
    assert recover(house, mine).status_code == 204
    assert house.sign_in(PHONE, NEW)


def test_a_phone_that_somebody_else_gave_opens_no_power(house: House) -> None:
    """A coordinator could else write her own phone into the record and take the account."""
    person = house.who("organiser")
    path = f"/volunteers/{person['_id']}"
    changed = house.call("PATCH", path, "coordinator", json={"phone": "13866667777"})
    assert changed.status_code == 200
    ask(house, "13866667777")
    assert recover(house, codes(house)[-1]["code"], "13866667777").status_code == 204
    coordinator = house.who("coordinator")["_id"]
    assert house.who("organiser")["provisional_by"] == coordinator
    assert house.call("POST", f"{path}/vouch", "coordinator").status_code == 403


def test_a_code_on_a_phone_she_has_given_up_sets_nothing(house: House) -> None:
    ask(house)
    headers = house.sign_in(PHONE)
    sent = {"phone": "13866667777"}
    assert house.call("PATCH", "/volunteers/me", json=sent, headers=headers).status_code == 200
    number = house.who("volunteer")["number"]
    assert recover(house, codes(house)[0]["code"], number).status_code == 422


def test_an_older_record_counts_whoever_changed_it(house: House) -> None:
    person = house.who("volunteer")
    house.call("PATCH", f"/volunteers/{person['_id']}", "coordinator", json={"name": "王芳"})
    house.store.people.collection.update_one({"_id": person["_id"]}, {"$unset": {"reached_by": 1}})
    ask(house)
    assert recover(house, codes(house)[-1]["code"]).status_code == 204
    after = house.store.people.get(person["_id"])
    assert after["provisional_by"] == house.who("coordinator")["_id"]


def test_a_code_does_not_pass_the_second_factor_by(house: House) -> None:
    set_up(house, "volunteer")
    browser = open_browser(house.app)
    first = browser.get("/sign-in/forgotten").forms[0]
    first["phone"] = PHONE
    form = first.submit().forms[0]
    form["code"] = codes(house)[0]["code"]
    form["new_password"] = form["password_again"] = NEW
    answer = form.submit()
    assert answer.headers["Location"] == "/sign-in"
    assert not any("session=" in one for one in answer.headers.getall("Set-Cookie"))


def test_where_nothing_is_set_up_nothing_is_promised(house: House) -> None:
    own = replace(house.own, code_channels={})
    with pytest.raises(NoCodesHere):
        request_reset_code(
            PHONE,
            address="10.0.0.1",
            context=context_of(store=house.store, settings=own, clock=house.clock),
        )
    assert codes(house) == []


def test_by_the_pages(house: House) -> None:
    browser = open_browser(house.app)
    form = browser.get("/sign-in").click("获取验证码").forms[0]
    form["phone"] = "１３９ 0000 0004"
    second = form.submit().forms[0]
    second["code"], second["new_password"] = wrong(codes(house)[0]["code"]), NEW
    second["password_again"] = NEW
    again = second.submit(expect_errors=True)
    assert "验证码不正确或已失效" in again.text
    third = again.forms[0]
    third["code"], third["new_password"] = codes(house)[0]["code"], NEW
    third["password_again"] = NEW
    assert third.submit().status_int == 303
    assert "王小芳" in browser.get("/me").text


def test_what_the_office_sets_up_later_sends_codes(house: House) -> None:
    def context(**outside: bool) -> Any:
        own = replace(house.own, code_channels=outside)
        return context_of(store=house.store, settings=own, clock=house.clock)

    heard = event(SendingChanged, channel="sms", codes=True, by="v2", revision=2)
    late = event(SendingChanged, event_id="1" * 24, channel="sms", codes=False, revision=1)
    name = "volunteers.keep_sending"
    process_events(name, handlers(context_of(store=house.store))[name], [heard, heard, late])
    with pytest.raises(NoCodesHere):
        request_reset_code(PHONE, address="10.0.0.1", context=context(sms=False))
    request_reset_code(PHONE, address="10.0.0.1", context=context())
    (sent,) = codes(house)
    assert sent["by"] == "sms"
    recover_password(PHONE, sent["code"], NEW, address="10.0.0.1", context=context())
    assert house.who("volunteer")["provisional_by"] == "v2", "who set it up could read the code"
