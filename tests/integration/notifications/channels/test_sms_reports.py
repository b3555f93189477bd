"""Delivery reports of alert SMS, and the message about a code that no SMS will bring.

``phone`` drives the service against the provider's mock, whose ``carrier`` decides what is
reported. Every check is made by a new worker, as after a restart. ``phone.published`` lists the
outcome and report of each event for the desk.
"""

from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest

from services.notifications.channels.domain.channels import EMAIL, SMS
from services.notifications.channels.operations import check_reports
from services.notifications.channels.operations.check_reports import ReportChecker
from services.notifications.channels.operations.send import ChannelState, run_channel
from services.notifications.channels.store.alerts import AlertsChange
from services.notifications.channels.store.deliveries import has_failed_deliveries
from services.notifications.context import Context
from services.notifications.settings import Mail, Sms
from services.notifications.store import Store
from shared.contracts.registers import AlertEnded, DangerReported, DeskChanged
from shared.contracts.volunteers import PasswordCodeRequested
from shared.ids import new_id
from shared.storage import outbox
from tests.integration.notifications.conftest import SERVICE_SETTINGS, URL
from tests.integration.notifications.vendors import Vendors, vendors
from tests.support.contexts import make_context
from tests.unit.notifications.events import event

PHONE = "+8613800138001"
SUBMITTED = ("sent", None)


@dataclass
class Phone:
    context: Context
    vendor: Vendors
    clock: Any
    notify: Any
    sequence: int = 0

    def publish(self, contract, handler="notifications.tell_volunteer", **data):
        published = event(contract, event_id=new_id(), at=self.clock.now, **data)
        self.notify(published, by=[SMS], name=handler)
        for channel in (SMS, EMAIL):
            run_channel(ChannelState(channel, self.context))

    def alert(self, contract=DangerReported, **data):
        self.sequence += 1
        self.publish(contract, "notifications.queue_alerts", sequence=self.sequence, **data)

    def request_code(self):
        self.clock.advance(minutes=1)
        until = (self.clock.now + timedelta(minutes=10)).isoformat()
        data = {"by": "sms", "until": until, "code": "482913"}
        self.publish(PasswordCodeRequested, "notifications.send_code", **data)

    def check(self, **later):
        self.clock.advance(**later)
        ReportChecker(self.context).check_due()

    @property
    def published(self):
        events = outbox.unpack_events(self.context.store.database.alerts.find_one()["outbox"])
        rows = (item["data"] for item in events)
        return [(row["outcome"], row.get("report")) for row in rows if row["channel"] == "sms"]

    @property
    def is_fault(self):
        return has_failed_deliveries(self.context.store.database, self.clock.now)


@pytest.fixture
def phone(store, clock, notify, add_recipient, smtp_server):
    clock.now = datetime(2027, 3, 1, 2, tzinfo=UTC)
    add_recipient("v1", phone=PHONE, wants_email=False)
    with vendors() as vendor:
        vendor.clock = clock
        sms = Sms("our-id", "our-secret", "14", "爱心", "1", vendor.address, 5, "2", daily_limit=4)
        mail = Mail("127.0.0.1", smtp_server.port, "hours@example.org", "", "", "none", 5.0)
        own = Store(store.database, replace(SERVICE_SETTINGS, sms=sms, mail=mail))
        yield Phone(make_context(own, clock, url=URL), vendor, clock, notify)


@pytest.mark.parametrize(
    ("status", "result"), [("SUCCESS", ("sent", "delivered")), ("FAIL", ("failed", "failed"))]
)
def test_report_is_published_once_and_a_failure_shows_in_health(phone, store, status, result):
    phone.vendor.carrier[PHONE] = status
    phone.alert()
    assert (phone.published, phone.is_fault) == ([SUBMITTED], False)
    for _ in range(3):
        phone.check(minutes=5)
    assert (phone.published, phone.is_fault) == ([SUBMITTED, result], status == "FAIL")
    assert (len(phone.vendor.texts), len(phone.vendor.pulls)) == (1, 1)
    assert PHONE not in str(store.database.deliveries_sms.find_one())


@pytest.mark.parametrize("error", [None, "InternalError.Timeout", "RequestLimitExceeded"])
def test_missing_report_is_overdue_after_five_minutes_until_it_comes(phone, error):
    phone.vendor.carrier[PHONE], phone.vendor.answers["reports"] = None, error
    phone.alert()
    phone.check(minutes=4)
    assert (phone.published, phone.is_fault) == ([SUBMITTED], False)
    phone.check(minutes=1)
    phone.check(minutes=5)
    assert (phone.published[1:], phone.is_fault) == ([("failed", "overdue")], True)
    phone.vendor.carrier[PHONE], phone.vendor.answers["reports"] = "SUCCESS", None
    phone.check(minutes=5)
    assert (phone.published[2:], phone.is_fault) == ([("sent", "delivered")], False)


def test_without_permission_for_reports_an_alert_stays_submitted(phone):
    phone.vendor.answers["reports"] = "AuthFailure.UnauthorizedOperation"
    phone.alert()
    for _ in range(4):
        phone.check(hours=12)
    assert (phone.published, phone.is_fault, len(phone.vendor.pulls)) == ([SUBMITTED], False, 3)
    assert phone.context.store.sms_reports.find_refusal() == "AuthFailure.UnauthorizedOperation"


def test_report_on_another_message_or_to_a_new_number_is_not_taken(phone, add_recipient):
    phone.request_code()
    phone.clock.advance(minutes=1)
    phone.alert()
    phone.request_code()
    alert_serial = phone.vendor.serials[1][0]
    phone.vendor.carrier[alert_serial] = None
    add_recipient("v1", phone="+8613800138002", revision=99)
    phone.check(minutes=1)
    assert phone.published == [SUBMITTED]
    phone.vendor.carrier[alert_serial] = "FAIL"
    phone.check(minutes=1)
    assert phone.published == [SUBMITTED, ("failed", "failed")]


def test_repeats_to_a_phone_that_is_off_leave_the_reserve_for_a_new_case(phone):
    phone.vendor.carrier[PHONE] = "FAIL"
    for _ in range(5):
        phone.alert(started=1)
        phone.check(minutes=30)
    assert (len(phone.vendor.texts), phone.published) == (2, [SUBMITTED, ("failed", "failed")])
    phone.alert(started=6, number="求2027-0099")
    assert len(phone.vendor.texts) == 3


def test_late_report_says_nothing_about_an_alert_that_began_afterwards(phone):
    phone.alert(started=1)
    phone.alert(AlertEnded)
    phone.vendor.carrier[phone.vendor.serials[0][0]] = "FAIL"
    phone.clock.advance(minutes=1)
    phone.alert(started=3)
    phone.check(minutes=1)
    assert phone.published == [SUBMITTED, SUBMITTED, ("sent", "delivered")]


def test_report_survives_a_crash_while_it_is_stored(phone, monkeypatch):
    def crash(*_):
        raise SystemError

    phone.vendor.carrier[PHONE] = "FAIL"
    phone.alert()
    with monkeypatch.context() as patch:
        patch.setattr(AlertsChange, "record_report", crash)
        with pytest.raises(SystemError):
            phone.check(minutes=1)
    phone.check(seconds=1)
    assert (phone.published, len(phone.vendor.texts)) == ([SUBMITTED, ("failed", "failed")], 1)


@pytest.mark.parametrize(("provider_limit", "sent"), [(10, 3), (1, 1)], ids=["reserve", "provider"])
def test_desk_member_learns_once_a_day_why_no_code_came(
    phone, store, smtp_server, add_recipient, client, bearer, provider_limit, sent
):
    smtp_server.open()
    add_recipient("husband", phone=PHONE)
    phone.vendor.daily_limit = provider_limit
    phone.publish(DeskChanged)
    for _ in range(5):
        phone.request_code()
    assert len(phone.vendor.texts) == sent
    [email] = smtp_server.received
    assert (email["To"], email["Subject"]) == ("v1@example.org", "验证码短信未能发送")
    assert not [word for word in ("482913", "权益", "紧急") if word in email.get_content()]
    assert store.database.messages.distinct("volunteer_id", {"kind": "code_not_sent"}) == ["v1"]
    inbox = client.get("/api/v1/messages", headers=bearer("v1")).json["items"]
    assert [item["kind"] for item in inbox] == ["code_not_sent", "desk_changed"]


def test_requests_for_reports_keep_to_the_providers_rate(phone, monkeypatch):
    """Time passes only while the checker waits, as if the provider answered at once."""
    waits = []
    still_time = SimpleNamespace(monotonic=lambda: 100 + sum(waits), sleep=waits.append)
    monkeypatch.setattr(check_reports, "time", still_time)
    phone.vendor.carrier[PHONE] = None
    phone.alert()
    checker = ReportChecker(phone.context)
    for _ in range(3):
        phone.clock.advance(minutes=1)
        checker.check_due()
    assert len(phone.vendor.pulls) == len(waits) == 3
    assert min(waits[1:]) > 1 / 20
