"""Danger alerts beside other deliveries, and their events late, twice and out of order."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import permutations
from threading import Event

import pytest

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
from tests.contexts import context_of
from tests.integration.notifications.conftest import OWN
from tests.integration.notifications.vendors import vendors
from tests.unit.notifications.events import event

PHONES = {"v1": "+8613800138001", "v2": "+8613800138002"}
NOTICE, CODE, ALERT = "1110", "2220", "3330"
OWN_QUEUE = "notifications.queue_alerts"


@pytest.fixture
def vendor(clock):
    clock.now = datetime(2027, 3, 1, 2, tzinfo=UTC)
    with vendors() as server:
        server.clock = clock
        yield server


@pytest.fixture
def texting(store, clock, vendor, know):
    for volunteer_id, phone in PHONES.items():
        know(volunteer_id, phone=phone)
    sms = Sms("our-id", "our-secret", "1400006666", "爱心", NOTICE, vendor.address, 30, CODE, ALERT)
    return SendContext(context_of(store, clock), SmsSender(sms), Backoff(), SMS)


@pytest.fixture
def new(clock):
    return lambda contract, **data: event(contract, event_id=new_id(), at=clock.now, **data)


def templates(vendor):
    return [text["TemplateId"] for text in vendor.texts]


def test_alert_is_sent_while_notices_back_off(texting, vendor, tell, new):
    vendor.answers[NOTICE] = "FailedOperation.TemplateIncorrectOrUnapproved"
    tell(*(new(SignUpCancelled, volunteer_id="v2") for _ in range(20)), by=[SMS])
    send_deliveries(texting)
    tell(new(DangerReported), by=[SMS])
    send_deliveries(texting)
    assert templates(vendor) == [ALERT]


def test_alert_email_is_sent_while_notices_back_off(desk, new):
    desk.know("v1")
    desk.tell("v1")
    desk.send()
    desk.office.open()
    desk.deliver(new(DangerReported))
    desk.send()
    assert [letter["Subject"] for letter in desk.office.letters] == ["紧急事项，请立即查看"]


@pytest.mark.parametrize("slow", [SignUpCancelled, DangerReported])
def test_alert_does_not_wait_for_a_slow_call(texting, vendor, tell, new, slow):
    has_arrived, answer, waits = Event(), vendor.text, []

    def hang_until_the_alert(body, headers):
        if body["PhoneNumberSet"] == [PHONES["v2"]]:
            waits.append(has_arrived.wait(20))
        else:
            has_arrived.set()
        return answer(body, headers)

    vendor.text = hang_until_the_alert
    tell(new(slow, volunteer_id="v2"), new(DangerReported), by=[SMS])
    with ThreadPoolExecutor() as jobs:
        list(jobs.map(send_deliveries, [texting] * 2, (["notices"], ["alerts"])))
    assert waits == [True]


def test_ended_alert_is_never_sent_in_any_order_of_events(texting, vendor, know, tell, new):
    steps = [(DangerReported, 1), (DangerReported, 2), (AlertEnded, 3)]
    for index, order in enumerate(permutations(steps)):
        know(f"p{index}", phone=f"+861390013900{index}")
        events = [new(kind, volunteer_id=f"p{index}", sequence=at, started=1) for kind, at in order]
        tell(*events, *events, by=[SMS, EMAIL], name=OWN_QUEUE)
        tell(*(item for item in events if item["type"] == DangerReported.type), by=[SMS, EMAIL])
    send_deliveries(texting)
    assert vendor.asked == 0
    assert texting.context.store.database.deliveries.distinct("state") == ["cancelled"]


def test_late_end_does_not_cancel_a_newer_alert(texting, vendor, tell, new):
    events = new(DangerReported, sequence=4, started=3), new(AlertEnded, sequence=2)
    tell(*events, by=[SMS], name=OWN_QUEUE)
    send_deliveries(texting)
    assert templates(vendor) == [ALERT]


def test_concurrent_alerts_leave_one_pending_sms(texting, tell, new, store):
    events = [new(DangerReported, number=f"求2027-000{index}") for index in range(6)]
    with ThreadPoolExecutor() as consumers:
        list(consumers.map(lambda item: tell(item, by=[SMS]), events))
    assert store.database.deliveries_sms.count_documents({"state": "waiting"}) == 1
    assert len(store.alerts.get("v1")) == 6


@pytest.mark.parametrize(("limit", "to_member"), [(2, 0), (10, 5)])
def test_notices_leave_a_desk_members_number_room_for_alerts(
    texting, vendor, know, tell, new, clock, limit, to_member
):
    vendor.daily_limit = limit
    know("daughter", phone=PHONES["v1"])
    tell(new(DeskChanged))
    for _ in range(10):
        notices = [new(SignUpCancelled, volunteer_id=key) for key in ("v1", "daughter", "v2")]
        tell(*notices, by=[SMS])
        send_deliveries(replace(texting, daily_limit=limit))
        clock.now += timedelta(minutes=30)
    numbers = [phone for _, phone in vendor.sent]
    assert [numbers.count(phone) for phone in PHONES.values()] == [to_member, limit]
    tell(new(DangerReported), by=[SMS])
    send_deliveries(texting, ["alerts"])
    assert templates(vendor)[-1] == ALERT


def test_reset_codes_cannot_use_up_a_desk_members_last_sms(texting, vendor, tell, new, clock):
    tell(new(DeskChanged))
    for _ in range(3):
        until = (clock.now + timedelta(minutes=10)).isoformat()
        code = new(PasswordCodeRequested, by="sms", until=until)
        tell(code, by=[SMS], name="notifications.send_code")
        send_deliveries(texting)
        clock.now += timedelta(minutes=1)
    assert templates(vendor) == [CODE]


def test_backlog_of_release_0_3_sends_one_sms(texting, vendor, new, store, clock):
    store.queues["sms"].add([build_message(new(DangerReported), UTC) for _ in range(28)])
    for _ in range(3):
        send_deliveries(texting)
        clock.now += timedelta(hours=1)
    assert (vendor.asked, templates(vendor)) == (1, [ALERT])


def test_unreadable_credentials_count_as_a_failed_alert(texting, store, tell, new, clock):
    sending = Store(store.database, OWN).sending
    stamp = ChangeStamp("admin", clock.now)
    sending.save(sending.get_record(SMS), {"app_id": "1"}, {"secret_id": "a"}, stamp)
    tell(new(DangerReported), by=[SMS])
    without_key = Store(store.database, NotificationSettings())
    with pytest.raises(KeyMissing):
        run_channel(ChannelState(SMS, context_of(without_key, clock)))
    assert [row["outcomes"]["sms"] for row in store.alerts.get("v1").values()] == ["failed"]
