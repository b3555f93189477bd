"""Resetting a forgotten password with a code sent by SMS or email.

A provisional account has no roles and cannot edit until a second staff member vouches for
(confirms) its owner; ``provisional_by`` names the staff member who could have taken it over. A
record's ``reached_by`` says who set its contact details, and legacy records lack it.

``service`` is the volunteers service (see conftest.py). Its accounts include "coordinator" (of the
county 东区), "organiser" (of the town 东一镇) and "volunteer" (王小芳, in the town 东一镇, phone
13900000004). The third argument of ``call`` is the account that sends the request.
"""

from dataclasses import replace
from typing import Any

import pytest

from deploy.commands import reset_password
from services.volunteers.consumers import handlers
from services.volunteers.core.accounts.operations import recovery
from services.volunteers.core.accounts.operations.recovery import (
    NoCodesHere,
    recover_password,
    request_reset_code,
)
from services.volunteers.core.accounts.pages import password_reset
from shared.contracts.notifications import LiveConfirmed, SendingChanged
from shared.messaging.batch import process_events
from shared.storage import restore_hold
from tests.integration.volunteers.accounts.second_factor_helpers import enable_second_factor
from tests.integration.volunteers.conftest import VolunteersService
from tests.support.contexts import make_context
from tests.support.pages import open_browser
from tests.unit.notifications.events import event
from tests.unit.volunteers.samples import PASSWORD

NEW_PASSWORD = "一把新的好伞 indeed"
PATH = "/volunteers/forgotten-password"
PHONE = "13900000004"


def request_code(service: VolunteersService, phone: Any = PHONE) -> Any:
    return service.call("POST", PATH, json={"phone": phone})


def sent_codes(service: VolunteersService) -> list[dict[str, Any]]:
    """Return the data of the reset code events, oldest first."""
    kind = "volunteers.password_code_requested"
    return [event["data"] for event in service.events() if event["type"] == kind]


def recover(
    service: VolunteersService, code: str, phone: Any = PHONE, new: str = NEW_PASSWORD
) -> Any:
    return service.call("PUT", PATH, json={"phone": phone, "code": code, "new_password": new})


def wrong_code(code: str) -> str:
    return f"{(int(code) + 1) % 10**6:06}"


def test_code_resets_the_password_once_ends_sessions_and_notifies_the_owner(
    service: VolunteersService,
) -> None:
    service.sign_in(PHONE)
    assert request_code(service).status_code == 204
    (message,) = sent_codes(service)
    assert (message["volunteer_id"], message["by"]) == (service.person("volunteer")["_id"], "sms")
    assert recover(service, f"{message['code'][:3]} {message['code'][3:]}").status_code == 204
    assert service.store.sessions.collection.count_documents({}) == 0
    changes = [
        change["data"]
        for change in service.events()
        if change["type"] == "volunteers.sign_in_changed"
    ]
    assert [change["what"] for change in changes] == ["password"]
    assert recover(service, message["code"], new=PASSWORD).status_code == 422
    assert service.sign_in(PHONE, NEW_PASSWORD)
    assert service.person("volunteer")["provisional_by"] is None
    assert message["code"] not in str(list(service.store.database["own_codes"].find()))


def test_responses_do_not_reveal_whether_a_phone_is_registered(service: VolunteersService) -> None:
    stranger = "13812345678"
    known, unknown = (
        [request_code(service, phone) for _ in range(4)] for phone in (PHONE, stranger)
    )
    assert [response.status_code for response in known] == [
        response.status_code for response in unknown
    ]
    assert [response.get_data() for response in known[:3]] == [
        response.get_data() for response in unknown[:3]
    ]
    assert len(sent_codes(service)) == 3
    wrong_for_known, wrong_for_unknown = (
        recover(service, wrong_code(sent_codes(service)[-1]["code"])),
        recover(service, "1", stranger),
    )
    assert (
        wrong_for_known.get_json()["type"]
        == wrong_for_unknown.get_json()["type"]
        == "/problems/own-code-wrong"
    )


def test_code_expires_after_ten_minutes_or_five_attempts(service: VolunteersService) -> None:
    request_code(service)
    (first,) = sent_codes(service)
    service.clock.advance(minutes=10)
    assert recover(service, first["code"]).status_code == 422
    request_code(service)
    code = sent_codes(service)[-1]["code"]
    for _ in range(5):
        service.clock.advance(minutes=1)
        assert recover(service, wrong_code(code)).status_code == 422
    service.clock.advance(minutes=1)
    assert recover(service, code).status_code == 422, "correct, but after five attempts"


def test_new_code_invalidates_the_previous_one(service: VolunteersService) -> None:
    request_code(service)
    request_code(service)
    first, second = (message["code"] for message in sent_codes(service))
    assert first == second or recover(service, first).status_code == 422
    assert recover(service, second).status_code == 204


def test_code_requests_are_limited_across_ip_addresses(service: VolunteersService) -> None:
    service_settings, store, clock = service.settings, service.store, service.clock
    for number in range(3):
        request_reset_code(
            PHONE,
            address=f"10.0.0.{number}",
            context=make_context(store=store, settings=service_settings, clock=clock),
        )
    assert request_code(service).status_code == 429
    assert len(sent_codes(service)) == 3


def test_shared_phone_needs_the_volunteer_number(service: VolunteersService) -> None:
    other = service.register(phone=PHONE).get_json()
    request_code(service)
    (message,) = sent_codes(service)
    assert recover(service, message["code"]).get_json()["type"] == "/problems/several-accounts"
    assert recover(service, message["code"], other["number"]).status_code == 204
    assert service.store.passwords.verify(PASSWORD, service.person("volunteer")["password_hash"])
    assert (
        recover(service, message["code"], service.person("volunteer")["number"]).status_code == 422
    )


def test_each_account_on_a_shared_phone_gets_its_own_emailed_code(
    service: VolunteersService,
) -> None:
    other = service.register(phone=PHONE, email="other@example.org").get_json()
    service_settings = replace(service.settings, code_channels={"email": True})
    person = service.person("volunteer")
    service.store.people.change_silently(person, {"email": "xiaofang@example.org"})
    request_reset_code(
        PHONE,
        address="10.0.0.1",
        context=make_context(store=service.store, settings=service_settings, clock=service.clock),
    )
    messages = {message["volunteer_id"]: message for message in sent_codes(service)}
    assert {message["by"] for message in messages.values()} == {"email"}
    assert messages.keys() == {person["_id"], other["volunteer_id"]}
    own_code = messages[person["_id"]]["code"]
    assert recover(service, own_code, other["number"]).status_code == 422
    assert recover(service, own_code).status_code == 204
    assert service.sign_in(PHONE, NEW_PASSWORD)


def test_reset_through_a_phone_set_by_a_coordinator_is_provisional(
    service: VolunteersService,
) -> None:
    """Otherwise a coordinator could enter her own phone and take over the account."""
    person = service.person("organiser")
    path = f"/volunteers/{person['_id']}"
    changed = service.call("PATCH", path, "coordinator", json={"phone": "13866667777"})
    assert changed.status_code == 200
    request_code(service, "13866667777")
    assert recover(service, sent_codes(service)[-1]["code"], "13866667777").status_code == 204
    coordinator = service.person("coordinator")["_id"]
    assert service.person("organiser")["provisional_by"] == coordinator
    assert service.call("POST", f"{path}/vouch", "coordinator").status_code == 403


def test_code_sent_to_a_replaced_phone_is_rejected(service: VolunteersService) -> None:
    request_code(service)
    headers = service.sign_in(PHONE)
    body = {"phone": "13866667777"}
    assert service.call("PATCH", "/volunteers/me", json=body, headers=headers).status_code == 200
    number = service.person("volunteer")["number"]
    assert recover(service, sent_codes(service)[0]["code"], number).status_code == 422


def test_reset_of_a_legacy_record_changed_by_a_coordinator_is_provisional(
    service: VolunteersService,
) -> None:
    person = service.person("volunteer")
    service.call("PATCH", f"/volunteers/{person['_id']}", "coordinator", json={"name": "王芳"})
    service.store.people.collection.update_one(
        {"_id": person["_id"]}, {"$unset": {"reached_by": 1}}
    )
    request_code(service)
    assert recover(service, sent_codes(service)[-1]["code"]).status_code == 204
    after = service.store.people.get(person["_id"])
    assert after["provisional_by"] == service.person("coordinator")["_id"]


def test_reset_does_not_bypass_the_second_factor(service: VolunteersService) -> None:
    enable_second_factor(service, "volunteer")
    browser = open_browser(service.app)
    first = browser.get("/sign-in/forgotten").forms[0]
    first["phone"] = PHONE
    form = first.submit().forms[0]
    form["code"] = sent_codes(service)[0]["code"]
    form = form.submit().forms[0]
    form["new_password"] = form["password_again"] = NEW_PASSWORD
    response = form.submit()
    assert response.headers["Location"] == "/sign-in"
    assert not any("session=" in cookie for cookie in response.headers.getall("Set-Cookie"))


def test_code_request_fails_when_no_channel_is_configured(service: VolunteersService) -> None:
    service_settings = replace(service.settings, code_channels={})
    with pytest.raises(NoCodesHere):
        request_reset_code(
            PHONE,
            address="10.0.0.1",
            context=make_context(
                store=service.store, settings=service_settings, clock=service.clock
            ),
        )
    assert sent_codes(service) == []


def test_password_is_reset_in_the_browser(service: VolunteersService) -> None:
    browser = open_browser(service.app)
    form = browser.get("/sign-in").click("忘记密码").forms[0]
    form["phone"] = "１３９ 0000 0004"
    second = form.submit().forms[0]
    assert second["phone"].value == "139 0000 0004"
    assert "new_password" not in second.fields
    code = sent_codes(service)[0]["code"]
    for _ in range(4):  # the correct code is then the last attempt
        second["code"] = wrong_code(code)
        again = second.submit(status=422)
        assert "验证码不正确或已失效" in again.text
        second = again.forms[0]
    second["code"] = code
    third = second.submit().forms[0]
    third["new_password"], third["password_again"] = NEW_PASSWORD, "a slip"
    again = third.submit(status=422)
    assert NEW_PASSWORD not in again.text
    third = again.forms[0]
    third["new_password"] = third["password_again"] = NEW_PASSWORD
    assert third.submit().status_int == 303
    assert "王小芳" in browser.get("/me").text


def test_code_that_expires_on_the_password_step_is_asked_for_again(
    service: VolunteersService,
) -> None:
    form = open_browser(service.app, None, "en").get("/sign-in/forgotten").forms[0]
    form["phone"] = PHONE
    form = form.submit().forms[0]
    form["code"] = sent_codes(service)[0]["code"]
    form = form.submit().forms[0]
    form["new_password"] = form["password_again"] = NEW_PASSWORD
    service.clock.advance(seconds=601)
    form.submit(status=422).mustcontain("has expired", "Send another code", no=["new_password"])


def test_channel_configured_on_the_settings_page_sends_codes(service: VolunteersService) -> None:
    def context(**channels: bool) -> Any:
        service_settings = replace(service.settings, code_channels=channels)
        return make_context(store=service.store, settings=service_settings, clock=service.clock)

    enabled = event(SendingChanged, channel="sms", codes=True, by="v2", revision=2)
    outdated = event(SendingChanged, event_id="1" * 24, channel="sms", codes=False, revision=1)
    name = "volunteers.keep_sending"
    process_events(
        name, handlers(make_context(store=service.store))[name], [enabled, enabled, outdated]
    )
    with pytest.raises(NoCodesHere):
        request_reset_code(PHONE, address="10.0.0.1", context=context(sms=False))
    request_reset_code(PHONE, address="10.0.0.1", context=context())
    (message,) = sent_codes(service)
    assert message["by"] == "sms"
    recover_password(PHONE, message["code"], NEW_PASSWORD, address="10.0.0.1", context=context())
    assert service.person("volunteer")["provisional_by"] == "v2", (
        "the administrator could read the code"
    )


def test_a_restored_copy_refuses_codes_until_its_own_confirmation(
    service: VolunteersService,
) -> None:
    def confirm(restore_id: str) -> None:
        name, confirmed = "volunteers.confirm_live", event(LiveConfirmed, restore_id=restore_id)
        process_events(name, handlers(make_context(store=service.store))[name], [confirmed])

    restore_hold.start(service.store.database, "r2", service.clock.now)
    confirm("r1")  # replayed from the backup
    for phone in (PHONE, "13900009999"):
        assert request_code(service, phone).json["type"].endswith("codes-held")
    assert not sent_codes(service)
    assert service.sign_in(PHONE)["Authorization"]
    confirm("r2")
    request_code(service)
    assert len(sent_codes(service)) == 1


@pytest.mark.parametrize("has_codes", [True, False])
def test_page_names_the_servers_command_in_the_same_words_for_every_number(
    service: VolunteersService, monkeypatch: pytest.MonkeyPatch, has_codes: bool
) -> None:
    browser = open_browser(service.app)
    form = browser.get("/sign-in/forgotten").forms[0]
    if not has_codes:
        for module in (password_reset, recovery):
            monkeypatch.setattr(module, "available_channels", lambda _: frozenset())
    page = browser.get("/sign-in").click("忘记密码")
    page.mustcontain(
        "系统管理员", f"kindhours {reset_password.command.name} 手机号", "/sign-in/code"
    )
    assert bool(page.html.select("main form")) == has_codes
    replies = set()
    for phone in (service.person("root")["phone"], PHONE, "13700000000"):
        form["phone"] = phone
        reply = form.submit(expect_errors=True)
        assert reply.html.select_one("#staff-reset")
        replies.add((reply.status_int, reply.html.select_one("main").text))
    assert len(replies) == 1
