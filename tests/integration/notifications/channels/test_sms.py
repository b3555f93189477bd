"""SMS through the provider's SDK, tested against a local imitation of its API.

``vendor`` imitates the SMS provider: ``texts`` holds the messages it accepted and ``asked`` counts
all requests. ``answers`` sets an error code for a phone or a template. The template 1110 is for
notices (ordinary messages), 2220 for password reset codes and 3330 for danger alerts.

``cancel("v1")`` queues an SMS that tells the volunteer v1 of a cancelled sign-up, ``notify``
delivers any other event, and ``send_deliveries`` runs the sending job once. ``states(store)`` maps
each volunteer to the state of her SMS. The state "unwanted" means that the message was dropped
because of its recipient's settings or status.
"""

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
from shared.security.auth import Identity
from tests.integration.notifications.conftest import URL, free_port
from tests.integration.notifications.vendors import ROBOT_KEY, Vendors, vendors
from tests.support.contexts import make_context
from tests.support.settable_clock import SettableClock
from tests.unit.notifications.events import event

PHONE = "+8613800138000"


def account(address: str) -> Sms:
    return Sms("our-id", "our-secret", "1400006666", "爱心计时", "1110", address, 2.0, "2220")


@pytest.fixture
def vendor() -> Iterator[Vendors]:
    with vendors() as server:
        yield server


@pytest.fixture
def sms_context(store: Store, clock: SettableClock, vendor: Vendors) -> SendContext:
    return SendContext(
        make_context(store, clock, url=URL), SmsSender(account(vendor.address)), Backoff(), SMS
    )


@pytest.fixture
def cancel(notify: Callable[..., Any], clock: SettableClock) -> Callable[..., None]:
    """Return a function that delivers a cancellation for each volunteer, twice."""

    def deliver(*people: str, **options: Any) -> None:
        kind = activities_sign_ups.SignUpCancelled
        events = [
            event(kind, event_id=f"{n:024x}", at=clock.now, volunteer_id=volunteer_id)
            for n, volunteer_id in enumerate(people)
        ]
        notify(*events, *events, **{"by": (SMS,), **options})

    return deliver


def states(store: Store) -> dict[str, str]:
    return {row["volunteer_id"]: row["state"] for row in store.database["deliveries_sms"].find()}


def test_only_urgent_messages_are_sent_by_sms_and_only_once(
    sms_context: SendContext,
    vendor: Vendors,
    store: Store,
    add_recipient: Any,
    cancel: Any,
    notify: Any,
) -> None:
    add_recipient("v1", phone=PHONE, wants_email=False)
    cancel("v1")
    notify(event(hours.HoursCredited, at=sms_context.context.clock(), volunteer_id="v1"), by=(SMS,))
    send_deliveries(sms_context)
    send_deliveries(sms_context)
    (text,) = vendor.texts
    assert text["PhoneNumberSet"] == [PHONE]
    assert (text["SmsSdkAppId"], text["SignName"], text["TemplateId"]) == (
        "1400006666",
        "爱心计时",
        "1110",
    )
    assert states(store) == {"v1": "sent"}


def test_reset_code_ignores_preferences_and_is_not_sent_after_expiry(
    sms_context: SendContext,
    vendor: Vendors,
    store: Store,
    add_recipient: Any,
    notify: Any,
    client: Any,
    bearer: Any,
) -> None:
    add_recipient("v1", phone=PHONE)
    preferences = {"language": None, "email": {}, "sms": False}
    client.put("/api/v1/preferences", json=preferences, headers=bearer("v1"))
    now = sms_context.context.clock()
    for number, minutes in enumerate((10, -1)):
        until = (now + timedelta(minutes=minutes)).isoformat()
        requested = event(
            volunteers.PasswordCodeRequested, event_id=f"{number:024x}", at=now, code="012345",
            until=until,
        )  # fmt: skip
        notify(requested, requested, by=(EMAIL, SMS), name="notifications.send_code")
    send_deliveries(sms_context)
    (text,) = vendor.texts
    assert (text["TemplateId"], text["TemplateParamSet"]) == ("2220", ["012345"])
    assert store.inbox.count_unread(Identity("v1", "1")) == 0
    assert "012345" not in str(list(store.database["deliveries_sms"].find()))


def test_no_sms_is_queued_when_the_channel_is_off(
    store: Store, add_recipient: Any, cancel: Any
) -> None:
    add_recipient("v1", phone=PHONE)
    cancel("v1", by=(EMAIL,))
    assert states(store) == {}


def test_no_sms_goes_to_volunteers_without_a_phone_who_left_or_opted_out(
    sms_context: SendContext,
    vendor: Vendors,
    store: Store,
    add_recipient: Any,
    cancel: Any,
    client: Any,
    bearer: Any,
) -> None:
    add_recipient("v1", phone=None)
    add_recipient("v2", phone=PHONE, status="left")
    add_recipient("v3", phone=PHONE)
    preferences = {"language": None, "email": {}, "sms": False}
    assert (
        client.put("/api/v1/preferences", json=preferences, headers=bearer("v3")).json["sms"]
        is False
    )
    cancel("v1", "v2", "v3")
    send_deliveries(sms_context)
    assert states(store) == dict.fromkeys(("v1", "v2", "v3"), "unwanted")
    assert vendor.asked == 0


def test_sms_waits_until_the_phone_is_replicated(
    sms_context: SendContext,
    vendor: Vendors,
    store: Store,
    add_recipient: Any,
    cancel: Any,
    clock: SettableClock,
) -> None:
    add_recipient("v1", phone=PHONE)
    store.database["phones"].delete_many({})
    cancel("v1")
    send_deliveries(sms_context)
    assert states(store) == {"v1": "waiting"}
    add_recipient("v1", phone=PHONE)
    clock.advance(minutes=1)
    send_deliveries(sms_context)
    assert [text["PhoneNumberSet"] for text in vendor.texts] == [[PHONE]]


def test_refusal_affects_one_phone_permanently_or_temporarily(
    sms_context: SendContext,
    vendor: Vendors,
    store: Store,
    add_recipient: Any,
    cancel: Any,
    clock: SettableClock,
) -> None:
    blocked, busy = "+8613800138001", "+8613800138002"
    for volunteer_id, phone in {"v1": blocked, "v2": busy, "v3": PHONE}.items():
        add_recipient(volunteer_id, phone=phone)
    vendor.answers[blocked] = "FailedOperation.PhoneNumberInBlacklist"
    vendor.answers[busy] = "LimitExceeded.PhoneNumberThirtySecondLimit"
    cancel("v1", "v2", "v3")
    send_deliveries(sms_context)
    assert states(store) == {"v1": "refused", "v2": "waiting", "v3": "sent"}
    row = store.database["deliveries_sms"].find_one({"volunteer_id": "v1"})
    assert row
    assert row["error"] == "FailedOperation.PhoneNumberInBlacklist"
    vendor.answers.clear()
    clock.advance(minutes=1)
    send_deliveries(sms_context)
    assert states(store) == {"v1": "refused", "v2": "sent", "v3": "sent"}


@pytest.mark.parametrize(
    "failure",
    [
        "AuthFailure.SecretIdNotFound",
        "FailedOperation.InsufficientBalanceInSmsPackage",
        "LimitExceeded.AppDailyLimit",
        503,
    ],
)
def test_account_or_provider_failure_delays_all_sms_and_loses_none(
    failure: Any,
    sms_context: SendContext,
    vendor: Vendors,
    store: Store,
    add_recipient: Any,
    cancel: Any,
) -> None:
    for volunteer_id in ("v1", "v2"):
        add_recipient(volunteer_id, phone=PHONE)
    if isinstance(failure, int):
        vendor.failing = failure
    else:
        vendor.answers[PHONE] = failure
    cancel("v1", "v2")
    with capture_logs() as logs:
        send_deliveries(sms_context)
        send_deliveries(sms_context)
    assert vendor.asked == 1
    assert "our-secret" not in str(logs) + repr(account("x"))
    assert PHONE not in str(logs) + str(list(store.database["deliveries_sms"].find()))
    vendor.answers.clear()
    vendor.failing = 0
    vendor.texts.clear()
    sms_context.context.clock.advance(minutes=1)  # type: ignore[attr-defined]
    send_deliveries(sms_context)
    assert states(store) == {"v1": "sent", "v2": "sent"}
    assert len(vendor.texts) == 2


def test_sms_expires_after_the_provider_is_down_for_a_day(
    store: Store, clock: SettableClock, add_recipient: Any, cancel: Any
) -> None:
    unreachable = SmsSender(account(f"http://127.0.0.1:{free_port()}"))
    sms_context = SendContext(make_context(store, clock, url=URL), unreachable, Backoff(), SMS)
    add_recipient("v1", phone=PHONE)
    cancel("v1")
    send_deliveries(sms_context)
    assert states(store) == {"v1": "waiting"}
    clock.advance(days=1, minutes=1)
    send_deliveries(sms_context)
    assert states(store) == {"v1": "expired"}


def test_newest_phone_wins_in_any_event_order(store: Store, add_recipient: Any) -> None:
    add_recipient("v1", phone="+8613800138009", revision=3)
    add_recipient("v1", phone=PHONE, revision=2)
    assert store.phones.get_number("v1") == "+8613800138009"


def request_code(notify, clock):
    until = (clock.now + timedelta(minutes=10)).isoformat()
    requested = event(
        volunteers.PasswordCodeRequested, event_id="c" * 24, at=clock.now, until=until
    )
    notify(requested, by=(SMS,), name="notifications.send_code")


@pytest.mark.parametrize(
    ("refused", "delivered"), [("1110", ["2220"]), ("2220", ["1110", "1110", "1110"])]
)
def test_a_refused_template_does_not_hold_up_the_other(
    sms_context, vendor, add_recipient, cancel, notify, clock, refused, delivered
):
    add_recipient("v1", phone=PHONE)
    vendor.answers[refused] = "FailedOperation.TemplateIncorrectOrUnapproved"
    steps = {"1110": lambda: cancel("v1", "v1", "v1"), "2220": lambda: request_code(notify, clock)}
    for template in (refused, delivered[0]):
        steps[template]()
        send_deliveries(sms_context)
    assert [text["TemplateId"] for text in vendor.texts] == delivered
    assert vendor.asked == len(delivered) + 1
    vendor.answers.clear()
    clock.advance(minutes=1)
    send_deliveries(sms_context)
    assert len(vendor.texts) == 4


def test_a_code_overtakes_a_backlog_of_notices(
    sms_context, vendor, add_recipient, cancel, notify, clock
):
    add_recipient("v1", phone=PHONE)
    cancel(*["v1"] * 25)
    clock.advance(seconds=1)
    request_code(notify, clock)
    send_deliveries(sms_context)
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
    sms_context, vendor, add_recipient, cancel, notify, client, bearer, clock, template
):
    add_recipient("v1", phone=PHONE)
    add_recipient("v2", phone="+8613800138002")
    preferences = {"language": None, "email": {"danger_reported": False}, "sms": False}
    assert (
        client.put("/api/v1/preferences", json=preferences, headers=bearer("v1")).status_code == 200
    )
    cancel("v2")
    clock.now += timedelta(minutes=1)
    alert = event(registers.DangerReported, event_id="a" * 24, at=clock.now, volunteer_id="v1")
    notify(alert, alert, by=(EMAIL, SMS))
    sender = SmsSender(replace(account(vendor.address), alert_template=template))
    send_deliveries(replace(sms_context, sender=sender))
    [text] = [text for text in vendor.texts if text["PhoneNumberSet"] == [PHONE]]
    assert (text["TemplateId"], text["TemplateParamSet"]) == (template or "1110", [])
    assert vendor.texts[0] == text
    assert sms_context.context.store.deliveries.any_due(clock.now, lane="alerts")


def test_replaced_number_gets_one_sms_that_does_not_name_the_new_one(
    sms_context: SendContext, vendor: Vendors, add_recipient: Any, notify: Any
) -> None:
    add_recipient("v1", phone="+8613900139000")
    fields = {"at": sms_context.context.clock(), "volunteer_id": "v1"}
    phone = event(
        volunteers.SignInChanged, event_id="1" * 24, what="phone", phone_before=PHONE, **fields
    )
    password = event(volunteers.SignInChanged, event_id="2" * 24, what="password", **fields)
    notify(phone, password, phone, by=(SMS,))
    send_deliveries(sms_context)
    (text,) = vendor.texts
    assert (text["PhoneNumberSet"], text["TemplateParamSet"]) == ([PHONE], [])
