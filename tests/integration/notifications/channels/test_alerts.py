"""Danger alerts never wait for other messages, and tolerate late, repeated or reordered events.

A danger alert (``DangerReported``) tells a desk member, a staff member who handles help requests,
that somebody is in danger. ``DeskChanged`` marks its recipient as a desk member. A notice is any
ordinary message, here a cancelled sign-up. ``NOTICE``, ``CODE`` and ``ALERT`` are the ids of the
SMS templates for notices, password reset codes and alerts.

``notify(*events, by=channels)`` queues messages, for the volunteer "v1" unless the event names
another, and ``send_deliveries`` sends those that are due. ``vendor`` imitates the SMS provider:
``texts`` holds the messages it accepted and ``asked`` counts all requests. ``answers`` sets an
error code for a phone or a template. It limits the SMS per phone number and day.
"""

import socket
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import permutations
from threading import Event

import pytest
from structlog.testing import capture_logs

from services.notifications.channels.domain.channels import EMAIL, SMS
from services.notifications.channels.domain.deliveries import Backoff
from services.notifications.channels.operations.send import (
    ChannelState,
    SendContext,
    run_channel,
    send_deliveries,
)
from services.notifications.channels.senders.sms import SmsSender
from services.notifications.channels.store.configuration import ChangeStamp
from services.notifications.messages.domain.builders import build_message
from services.notifications.settings import NotificationSettings, Sms
from services.notifications.store import Store
from shared.contracts.activities_sign_ups import SignUpCancelled
from shared.contracts.registers import AlertEnded, DangerReported, DeskChanged
from shared.contracts.volunteers import PasswordCodeRequested
from shared.ids import new_id
from shared.security.keyring import KeyMissing
from tests.integration.notifications.conftest import SERVICE_SETTINGS
from tests.integration.notifications.vendors import vendors
from tests.support.contexts import make_context
from tests.support.proxies import clear_way_out
from tests.unit.notifications.events import event

PHONES = {"v1": "+8613800138001", "v2": "+8613800138002"}
NOTICE, CODE, ALERT = "1110", "2220", "3330"
ALERT_HANDLER = "notifications.queue_alerts"


@pytest.fixture
def vendor(clock):
    clock.now = datetime(2027, 3, 1, 2, tzinfo=UTC)
    with vendors() as server:
        server.clock = clock
        yield server


@pytest.fixture
def sms_context(store, clock, vendor, add_recipient):
    for volunteer_id, phone in PHONES.items():
        add_recipient(volunteer_id, phone=phone)
    sms = Sms("our-id", "our-secret", "1400006666", "爱心", NOTICE, vendor.address, 30, CODE, ALERT)
    return SendContext(make_context(store, clock), SmsSender(sms), Backoff(), SMS)


@pytest.fixture
def make_event(clock):
    return lambda contract, **data: event(contract, event_id=new_id(), at=clock.now, **data)


def templates(vendor):
    return [text["TemplateId"] for text in vendor.texts]


def test_alert_is_sent_while_notices_back_off(sms_context, vendor, notify, make_event):
    vendor.answers[NOTICE] = "FailedOperation.TemplateIncorrectOrUnapproved"
    notify(*(make_event(SignUpCancelled, volunteer_id="v2") for _ in range(20)), by=[SMS])
    send_deliveries(sms_context)
    notify(make_event(DangerReported), by=[SMS])
    send_deliveries(sms_context)
    assert templates(vendor) == [ALERT]


def test_alert_outlasts_a_proxy_that_is_down(
    sms_context, vendor, notify, make_event, clock, monkeypatch
):
    clear_way_out(monkeypatch)
    notify(make_event(DangerReported), by=[SMS])
    with socket.socket() as closed, capture_logs() as lines:
        closed.bind(("127.0.0.1", 0))
        monkeypatch.setenv("HTTP_PROXY", f"http://a:hidden@127.0.0.1:{closed.getsockname()[1]}")
        for _ in range(6):
            send_deliveries(sms_context)
            clock.now += timedelta(minutes=10)
    assert vendor.asked == 0
    assert "The outgoing proxy does not answer" in str(lines)
    assert "hidden" not in str(lines)
    monkeypatch.delenv("HTTP_PROXY")
    send_deliveries(sms_context)
    assert templates(vendor) == [ALERT]


def test_alert_email_is_sent_while_notices_back_off(mail_service, make_event):
    mail_service.add_recipient("v1")
    mail_service.credit_hours("v1")
    mail_service.send()
    mail_service.smtp.open()
    mail_service.deliver(make_event(DangerReported))
    mail_service.send()
    assert [email["Subject"] for email in mail_service.smtp.received] == ["紧急事项，请立即查看"]


@pytest.mark.parametrize("slow", [SignUpCancelled, DangerReported])
def test_alert_does_not_wait_for_a_slow_call(sms_context, vendor, notify, make_event, slow):
    has_arrived, original_text, waits = Event(), vendor.text, []

    def hang_until_the_alert(body, headers):
        if body["PhoneNumberSet"] == [PHONES["v2"]]:
            waits.append(has_arrived.wait(20))
        else:
            has_arrived.set()
        return original_text(body, headers)

    vendor.text = hang_until_the_alert
    notify(make_event(slow, volunteer_id="v2"), make_event(DangerReported), by=[SMS])
    with ThreadPoolExecutor() as jobs:
        list(jobs.map(send_deliveries, [sms_context] * 2, (["notices"], ["alerts"])))
    assert waits == [True]


def test_ended_alert_is_never_sent_in_any_order_of_events(
    sms_context, vendor, add_recipient, notify, make_event
):
    steps = [(DangerReported, 1), (DangerReported, 2), (AlertEnded, 3)]
    for index, order in enumerate(permutations(steps)):
        add_recipient(f"p{index}", phone=f"+861390013900{index}")
        events = [
            make_event(kind, volunteer_id=f"p{index}", sequence=at, started=1) for kind, at in order
        ]
        notify(*events, *events, by=[SMS, EMAIL], name=ALERT_HANDLER)
        notify(*(item for item in events if item["type"] == DangerReported.type), by=[SMS, EMAIL])
    send_deliveries(sms_context)
    assert vendor.asked == 0
    assert sms_context.context.store.database.deliveries.distinct("state") == ["cancelled"]


def test_late_end_does_not_cancel_a_newer_alert(sms_context, vendor, notify, make_event):
    events = make_event(DangerReported, sequence=4, started=3), make_event(AlertEnded, sequence=2)
    notify(*events, by=[SMS], name=ALERT_HANDLER)
    send_deliveries(sms_context)
    assert templates(vendor) == [ALERT]


def test_concurrent_alerts_leave_one_pending_sms(sms_context, notify, make_event, store):
    events = [make_event(DangerReported, number=f"求2027-000{index}") for index in range(6)]
    with ThreadPoolExecutor() as consumers:
        list(consumers.map(lambda item: notify(item, by=[SMS]), events))
    assert store.database.deliveries_sms.count_documents({"state": "waiting"}) == 1
    assert len(store.alerts.get("v1")) == 6


@pytest.mark.parametrize(("limit", "to_member"), [(2, 0), (10, 5)])
def test_notices_leave_part_of_a_desk_members_daily_sms_limit_for_alerts(
    sms_context, vendor, add_recipient, notify, make_event, clock, limit, to_member
):
    vendor.daily_limit = limit
    add_recipient("daughter", phone=PHONES["v1"])
    notify(make_event(DeskChanged))
    for _ in range(10):
        notices = [
            make_event(SignUpCancelled, volunteer_id=key) for key in ("v1", "daughter", "v2")
        ]
        notify(*notices, by=[SMS])
        send_deliveries(replace(sms_context, daily_limit=limit))
        clock.now += timedelta(minutes=30)
    numbers = [phone for _, phone in vendor.sent]
    assert [numbers.count(phone) for phone in PHONES.values()] == [to_member, limit]
    notify(make_event(DangerReported), by=[SMS])
    send_deliveries(sms_context, ["alerts"])
    assert templates(vendor)[-1] == ALERT


def test_reset_codes_cannot_use_up_a_desk_members_last_sms(
    sms_context, vendor, notify, make_event, clock
):
    notify(make_event(DeskChanged))
    for _ in range(3):
        until = (clock.now + timedelta(minutes=10)).isoformat()
        code = make_event(PasswordCodeRequested, by="sms", until=until)
        notify(code, by=[SMS], name="notifications.send_code")
        send_deliveries(sms_context)
        clock.now += timedelta(minutes=1)
    assert templates(vendor) == [CODE]


def test_alerts_queued_by_release_0_3_are_sent_as_one_sms(
    sms_context, vendor, make_event, store, clock
):
    store.queues["sms"].add([build_message(make_event(DangerReported), UTC) for _ in range(28)])
    for _ in range(3):
        send_deliveries(sms_context)
        clock.now += timedelta(hours=1)
    assert (vendor.asked, templates(vendor)) == (1, [ALERT])


def test_unreadable_credentials_count_as_a_failed_alert(
    sms_context, store, notify, make_event, clock
):
    sending = Store(store.database, SERVICE_SETTINGS).sending
    stamp = ChangeStamp("admin", clock.now)
    sending.save(sending.get_record(SMS), {"app_id": "1"}, {"secret_id": "a"}, stamp)
    notify(make_event(DangerReported), by=[SMS])
    without_key = Store(store.database, NotificationSettings())
    with pytest.raises(KeyMissing):
        run_channel(ChannelState(SMS, make_context(without_key, clock)))
    assert [row["outcomes"]["sms"] for row in store.alerts.get("v1").values()] == ["failed"]
