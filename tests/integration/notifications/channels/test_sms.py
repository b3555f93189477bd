"""SMS by the vendor's own library, to a server that answers as the vendor's does."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from structlog.testing import capture_logs

from services.notifications.channels.domain.channels import EMAIL, SMS
from services.notifications.channels.domain.deliveries import Backoff, OutgoingMessage
from services.notifications.channels.operations.send import SendContext, send_deliveries
from services.notifications.channels.senders import ServerDown
from services.notifications.channels.senders.group import WeComSender
from services.notifications.channels.senders.sms import SmsSender
from services.notifications.settings import Group, Sms
from services.notifications.store import Store
from shared.contracts import activities_sign_ups, hours, registers, volunteers
from tests.conftest import SettableClock
from tests.contexts import context_of
from tests.integration.notifications.conftest import URL, free_port
from tests.integration.notifications.vendors import ROBOT_KEY, Vendors, vendors
from tests.unit.notifications.events import event

PHONE = "+8613800138000"


def account(address: str) -> Sms:
    return Sms("our-id", "our-secret", "1400006666", "爱心计时", "1110", address, 2.0, "2220")


@pytest.fixture
def vendor() -> Iterator[Vendors]:
    with vendors() as found:
        yield found


@pytest.fixture
def texting(store: Store, clock: SettableClock, vendor: Vendors) -> SendContext:
    return SendContext(
        context_of(store, clock, url=URL), SmsSender(account(vendor.address)), Backoff(), SMS
    )


@pytest.fixture
def cancel(tell: Callable[..., Any], clock: SettableClock) -> Callable[..., None]:
    """Tell each of them that her activity does not take place, twice, as the bus may."""

    def deliver(*people: str, **how: Any) -> None:
        kind = activities_sign_ups.SignUpCancelled
        told = [
            event(kind, event_id=f"{n:024x}", at=clock.now, volunteer_id=who)
            for n, who in enumerate(people)
        ]
        tell(*told, *told, **{"by": (SMS,), **how})

    return deliver


def states(store: Store) -> dict[str, str]:
    return {row["volunteer_id"]: row["state"] for row in store.database["deliveries_sms"].find()}


def test_what_is_urgent_comes_once_and_the_rest_does_not(
    texting: SendContext, vendor: Vendors, store: Store, know: Any, cancel: Any, tell: Any
) -> None:
    know("v1", phone=PHONE, wants_email=False)
    cancel("v1")
    tell(event(hours.HoursCredited, at=texting.context.clock(), volunteer_id="v1"), by=(SMS,))
    send_deliveries(texting)
    send_deliveries(texting)
    (text,) = vendor.texts
    assert text["PhoneNumberSet"] == [PHONE]
    assert (text["SmsSdkAppId"], text["SignName"], text["TemplateId"]) == (
        "1400006666",
        "爱心计时",
        "1110",
    )
    assert states(store) == {"v1": "sent"}


def test_a_code_is_sent_whatever_she_wants_and_not_once_it_is_over(
    texting: SendContext,
    vendor: Vendors,
    store: Store,
    know: Any,
    tell: Any,
    client: Any,
    bearer: Any,
) -> None:
    know("v1", phone=PHONE)
    chosen = {"language": None, "email": {}, "sms": False}
    client.put("/api/v1/preferences", json=chosen, headers=bearer("v1"))
    now = texting.context.clock()
    for number, minutes in enumerate((10, -1)):
        until = (now + timedelta(minutes=minutes)).isoformat()
        forgotten = event(
            volunteers.PasswordCodeRequested, event_id=f"{number:024x}", at=now, code="012345",
            until=until,
        )  # fmt: skip
        tell(forgotten, forgotten, by=(EMAIL, SMS), name="notifications.send_code")
    send_deliveries(texting)
    (text,) = vendor.texts
    assert (text["TemplateId"], text["TemplateParamSet"]) == ("2220", ["012345"])
    assert store.inbox.count_unread("v1") == 0


def test_nothing_waits_where_it_is_not_set_up(store: Store, know: Any, cancel: Any) -> None:
    know("v1", phone=PHONE)
    cancel("v1", by=(EMAIL,))
    assert states(store) == {}


def test_who_has_no_phone_left_or_said_no_gets_none(
    texting: SendContext,
    vendor: Vendors,
    store: Store,
    know: Any,
    cancel: Any,
    client: Any,
    bearer: Any,
) -> None:
    know("v1", phone=None)
    know("v2", phone=PHONE, status="left")
    know("v3", phone=PHONE)
    chosen = {"language": None, "email": {}, "sms": False}
    assert client.put("/api/v1/preferences", json=chosen, headers=bearer("v3")).json["sms"] is False
    cancel("v1", "v2", "v3")
    send_deliveries(texting)
    assert states(store) == dict.fromkeys(("v1", "v2", "v3"), "unwanted")
    assert vendor.asked == 0


def test_a_phone_that_is_heard_of_late_still_gets_its_sms(
    texting: SendContext,
    vendor: Vendors,
    store: Store,
    know: Any,
    cancel: Any,
    clock: SettableClock,
) -> None:
    know("v1", phone=PHONE)
    store.database["phones"].delete_many({})
    cancel("v1")
    send_deliveries(texting)
    assert states(store) == {"v1": "waiting"}
    know("v1", phone=PHONE)
    clock.advance(minutes=1)
    send_deliveries(texting)
    assert [text["PhoneNumberSet"] for text in vendor.texts] == [[PHONE]]


def test_a_refusal_is_of_one_phone_for_good_or_for_now(
    texting: SendContext,
    vendor: Vendors,
    store: Store,
    know: Any,
    cancel: Any,
    clock: SettableClock,
) -> None:
    blocked, busy = "+8613800138001", "+8613800138002"
    for who, phone in {"v1": blocked, "v2": busy, "v3": PHONE}.items():
        know(who, phone=phone)
    vendor.answers[blocked] = "FailedOperation.PhoneNumberInBlacklist"
    vendor.answers[busy] = "LimitExceeded.PhoneNumberThirtySecondLimit"
    cancel("v1", "v2", "v3")
    send_deliveries(texting)
    assert states(store) == {"v1": "refused", "v2": "waiting", "v3": "sent"}
    row = store.database["deliveries_sms"].find_one({"volunteer_id": "v1"})
    assert row
    assert row["error"] == "FailedOperation.PhoneNumberInBlacklist"
    vendor.answers.clear()
    clock.advance(minutes=1)
    send_deliveries(texting)
    assert states(store) == {"v1": "refused", "v2": "sent", "v3": "sent"}


@pytest.mark.parametrize(
    "trouble",
    [
        "AuthFailure.SecretIdNotFound",
        "FailedOperation.InsufficientBalanceInSmsPackage",
        "LimitExceeded.AppDailyLimit",
        503,
    ],
)
def test_our_own_trouble_and_theirs_delay_all_and_lose_none(
    trouble: Any, texting: SendContext, vendor: Vendors, store: Store, know: Any, cancel: Any
) -> None:
    for who in ("v1", "v2"):
        know(who, phone=PHONE)
    if isinstance(trouble, int):
        vendor.failing = trouble
    else:
        vendor.answers[PHONE] = trouble
    cancel("v1", "v2")
    with capture_logs() as logs:
        send_deliveries(texting)
        send_deliveries(texting)
    assert vendor.asked == 1
    assert "our-secret" not in str(logs) + repr(account("x"))
    assert PHONE not in str(logs) + str(list(store.database["deliveries_sms"].find()))
    vendor.answers.clear()
    vendor.failing = 0
    vendor.texts.clear()
    texting.context.clock.advance(minutes=1)  # type: ignore[attr-defined]
    send_deliveries(texting)
    assert states(store) == {"v1": "sent", "v2": "sent"}
    assert len(vendor.texts) == 2


def test_a_vendor_that_is_away_is_asked_again_for_a_day(
    store: Store, clock: SettableClock, know: Any, cancel: Any
) -> None:
    away = SmsSender(account(f"http://127.0.0.1:{free_port()}"))
    texting = SendContext(context_of(store, clock, url=URL), away, Backoff(), SMS)
    know("v1", phone=PHONE)
    cancel("v1")
    send_deliveries(texting)
    assert states(store) == {"v1": "waiting"}
    clock.advance(days=1, minutes=1)
    send_deliveries(texting)
    assert states(store) == {"v1": "expired"}


def test_the_newest_phone_holds_in_whatever_order_it_is_heard(store: Store, know: Any) -> None:
    know("v1", phone="+8613800138009", revision=3)
    know("v1", phone=PHONE, revision=2)
    assert store.phones.get_number("v1") == "+8613800138009"


def request_code(tell, clock):
    until = (clock.now + timedelta(minutes=10)).isoformat()
    requested = event(
        volunteers.PasswordCodeRequested, event_id="c" * 24, at=clock.now, until=until
    )
    tell(requested, by=(SMS,), name="notifications.send_code")


@pytest.mark.parametrize(
    ("refused", "delivered"), [("1110", ["2220"]), ("2220", ["1110", "1110", "1110"])]
)
def test_a_refused_template_does_not_hold_up_the_other(
    texting, vendor, know, cancel, tell, clock, refused, delivered
):
    know("v1", phone=PHONE)
    vendor.answers[refused] = "FailedOperation.TemplateIncorrectOrUnapproved"
    steps = {"1110": lambda: cancel("v1", "v1", "v1"), "2220": lambda: request_code(tell, clock)}
    for template in (refused, delivered[0]):
        steps[template]()
        send_deliveries(texting)
    assert [text["TemplateId"] for text in vendor.texts] == delivered
    assert vendor.asked == len(delivered) + 1
    vendor.answers.clear()
    clock.advance(minutes=1)
    send_deliveries(texting)
    assert len(vendor.texts) == 4


def test_a_code_overtakes_a_backlog_of_notices(texting, vendor, know, cancel, tell, clock):
    know("v1", phone=PHONE)
    cancel(*["v1"] * 25)
    clock.advance(seconds=1)
    request_code(tell, clock)
    send_deliveries(texting)
    assert [text["TemplateId"] for text in vendor.texts] == ["2220"] + ["1110"] * 25


@pytest.mark.parametrize("status", [302, 307, 308])
def test_no_sender_follows_a_redirect_or_counts_it_as_sent(vendor, clock, status):
    robot = WeComSender(Group(ROBOT_KEY, f"{vendor.address}/cgi-bin/webhook/send", "zh"))
    with vendors() as elsewhere:
        vendor.failing, vendor.location = status, elsewhere.address
        for sender in (SmsSender(account(vendor.address)), robot):
            with pytest.raises(ServerDown, match=f"HTTP {status}"):
                sender.send(OutgoingMessage("d1", PHONE, "title", "body", clock.now))
        assert elsewhere.asked == 0


@pytest.mark.parametrize("template", ["3330", ""])
def test_alert_ignores_preferences_and_overtakes_a_backlog(
    texting, vendor, know, cancel, tell, client, bearer, clock, template
):
    know("v1", phone=PHONE)
    know("v2", phone="+8613800138002")
    preferences = {"language": None, "email": {"danger_reported": False}, "sms": False}
    assert (
        client.put("/api/v1/preferences", json=preferences, headers=bearer("v1")).status_code == 200
    )
    cancel("v2")
    clock.now += timedelta(minutes=1)
    alert = event(registers.DangerReported, event_id="a" * 24, at=clock.now, volunteer_id="v1")
    tell(alert, alert, by=(EMAIL, SMS))
    sender = SmsSender(replace(account(vendor.address), alert_template=template))
    send_deliveries(replace(texting, sender=sender))
    [text] = [text for text in vendor.texts if text["PhoneNumberSet"] == [PHONE]]
    assert (text["TemplateId"], text["TemplateParamSet"]) == (template or "1110", [])
    assert vendor.texts[0] == text
    assert texting.context.store.deliveries.any_due(clock.now, lane="alerts")
