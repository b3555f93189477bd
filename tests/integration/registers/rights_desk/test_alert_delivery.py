"""Danger alerts from the case to the phone and back: both services, and an SMS mock with limits.

A desk is an organisation's team for confidential cases. In ``city`` (city.py), ``town``,
``county``, ``colleague`` (also of the county) and ``city`` are desk members, and ``director`` is a
village organiser on no desk. ``site`` extends it with the notifications service. ``vendor`` is the
SMS mock, and ``vendor.answers["1"]`` the error that it returns for the SMS template. The clock
starts at 02:00 local time. MARKER stands for confidential text.

The director's request alerts the town. Every 30 minutes without an acknowledgement, the alert is
repeated and the next desk up is added; if an SMS fails, that desk is added at once. The first such
escalation also asks the director, as the reporter, to telephone.
"""

import random
from datetime import UTC, datetime, timedelta

import pytest

from services.notifications import consumers as notifications
from services.notifications import store as notifications_store
from services.notifications.channels.domain.channels import EMAIL, SMS
from services.notifications.channels.operations.check_reports import ReportChecker
from services.notifications.channels.operations.send import ChannelState, run_channel
from services.notifications.settings import Mail, NotificationSettings, Sms
from services.registers import consumers as registers
from services.registers.casework.rights_desk.cases.help_requests.receipts import Receipts
from services.registers.store import Store
from shared.contracts import volunteers
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.storage import outbox
from tests.integration.notifications.conftest import SmtpServer, free_port
from tests.integration.notifications.vendors import vendors
from tests.integration.registers.desks import KEYS
from tests.integration.registers.rights_desk.city import MARKER, City, credentials
from tests.support.clock_holds import jump
from tests.support.contexts import make_context
from tests.unit.notifications.events import event

NAMES = ("town", "county", "colleague", "city", "director")
PHONES = {name: f"+861380013800{index}" for index, name in enumerate(NAMES)}
DANGER = {"channel": "referral", "story": MARKER, "dangers": ["violence"]}


class Site(City):
    """A city whose events reach the notifications service, twice and shuffled, and come back.

    ``notifications.tell_volunteer`` gets nothing, as if it were stuck behind a backlog.
    """

    def __init__(self, store, clock, vendor, mailbox):
        super().__init__(store, clock)
        self.vendor, self.mailbox, self.events = vendor, mailbox, []
        self.messaging = store.database.client[f"test_alerts_{new_id()}"]
        self._random, vendor.clock = random.Random(1), clock
        self.restart()
        for name in NAMES:
            self.register(name, PHONES[name])

    def restart(self, *, has_sms=True):
        """Rebuild the services' handlers and senders, with the mock's current daily limit."""
        address, limit = self.vendor.address, self.vendor.daily_limit
        sms = Sms("our-id", "our-secret", "1400006666", "爱心计时", "1", address, daily_limit=limit)
        mail = Mail("127.0.0.1", self.mailbox.port, "hours@example.org", "", "", "none", 5.0)
        settings = NotificationSettings(mail=mail, sms=sms if has_sms else None)
        store = notifications_store.Store(self.messaging, settings)
        context = make_context(store, self.clock, settings)
        self._handlers = notifications.handlers(context, by=store.sending.channels)
        self._handlers |= registers.handlers(self.context)
        self._channels = [ChannelState(channel, context) for channel in (SMS, EMAIL)]
        self._reports = ReportChecker(context)

    def register(self, name, phone, revision=1):
        person = {"volunteer_id": getattr(self, name).volunteer_id, "revision": revision}
        person |= {"phone": phone, "email": f"{name}@example.org"}
        for handler in ("notifications.keep_volunteer", "notifications.keep_phone"):
            self._deliver(handler, [event(volunteers.VolunteerRegistered, **person)])

    def process_pending(self):
        """Relay and send until nothing more happens at this moment."""
        self._relay()
        while True:
            for channel in self._channels:
                run_channel(channel)
            self._reports.check_due()
            if not self._relay():
                return

    def run(self, minutes, step=30):
        """Let ``minutes`` pass, escalating and sending every ``step`` minutes."""
        for _ in range(minutes // step):
            self.wait(step)
            self.process_pending()

    def texts(self, name):
        """Return the local times at which this person was sent an SMS."""
        return [f"{at:%H:%M}" for at, phone in self.vendor.sent if phone == PHONES[name]]

    def mailed(self):
        """Return the names of those who were sent an e-mail."""
        return {letter["To"].split("@")[0] for letter in self.mailbox.received}

    def _relay(self):
        events = []
        sources = (self.database.help_requests, self.database.incidents, self.messaging.alerts)
        for rows in sources:
            if records := rows.find({"outbox.id": {"$exists": True}}).to_list():
                events += outbox.unpack_events(entry for row in records for entry in row["outbox"])
                outbox.clear(rows.database, rows.name, records)
        self.events += events
        for handler in ("notifications.queue_alerts", "registers.record_alert_delivery"):
            types = {contract.type for contract in SUBSCRIPTIONS[handler]}
            batch = [item for item in events * 2 if item["type"] in types]
            self._deliver(handler, self._random.sample(batch, len(batch)))
        waiting = [row["volunteer_id"] for row in self.waiting_texts()]
        assert len(waiting) == len({*waiting})
        return events

    def waiting_texts(self):
        return self.messaging.deliveries_sms.find({"state": "waiting"}).to_list()

    def _deliver(self, name, events):
        assert process_events(name, self._handlers[name], events) == [Done()] * len(events)


@pytest.fixture
def store(store):
    return Store(store.database, KEYS)


@pytest.fixture
def site(store, clock):
    mailbox = SmtpServer(free_port())
    mailbox.open()
    with vendors() as vendor:
        site = Site(store, clock, vendor, mailbox)
        yield site
    mailbox.close()
    store.database.client.drop_database(site.messaging.name)


@pytest.fixture
def get(client, bearer):
    return lambda user, path: client.get(f"/api/v1/{path}", headers=bearer(*credentials(user))).json


def refer(site):
    """Send an urgent help request as the director, deliver its alerts and return its id."""
    key = site.requests.create(DANGER, by=site.director)["_id"]
    site.process_pending()
    return key


@pytest.mark.slow
@pytest.mark.parametrize(
    ("limit", "expected"),
    [
        (2, "18:00 00:00"),
        (10, "18:00 18:30 19:00 19:30 20:00 00:00 00:30 01:00 01:30 02:00"),
    ],
)
def test_repeated_alerts_leave_sms_quota_for_new_cases(site, limit, expected):
    """A case's first SMS always goes out; repeats only while under half of the day's ``limit``.

    The cases arrive at 18:00, 22:00 and 10:00, and the first two are acknowledged at 08:00.
    ``expected`` has the town's SMS times apart from the first alerts at 22:00 and 10:00.
    """
    site.clock.now, site.vendor.daily_limit = datetime(2027, 3, 1, 10, tzinfo=UTC), limit
    site.restart()
    first = refer(site)
    site.run(3 * 60)
    site.restart()
    site.run(60)
    second = refer(site)
    site.run(3 * 60)
    site.restart()
    site.run(7 * 60)
    for key in (first, second):
        site.requests.apply(key, "acknowledge", by=site.town)
    site.run(2 * 60)
    refer(site)
    assert site.texts("town") == sorted(
        [*expected.split(), "22:00", "10:00"], key=lambda time: (time < "18", time)
    )
    assert site.texts("city")[0] == "19:00"  # two desks up, so after two escalations
    assert not [time for name in NAMES for time in site.texts(name) if "08:00" <= time < "10:00"]
    assert site.vendor.asked == len(site.vendor.sent)  # the provider never had to refuse
    assert not site.waiting_texts()
    published_fields = {
        name for item in site.events for name in item["data"] if "registers" in item["type"]
    }
    assert published_fields == {"volunteer_id", "number", "case_url", "sequence", "started"}


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["down", "FailedOperation.InsufficientBalanceInSmsPackage"])
def test_outage_alerts_every_desk_by_email_and_loses_no_sms(site, get, fault):
    if fault == "down":
        site.vendor.failing = 503
    else:
        site.vendor.answers["1"] = fault
    acknowledged, unacknowledged = refer(site), refer(site)
    assert site.mailed() == {*NAMES}
    alerts = get(site.town, f"help-requests/{acknowledged}")["alerts"]
    assert [(alert["sms"], alert["email"]) for alert in alerts] == [
        ("failed", "sent")
    ] * 3  # per desk
    referrals = get(site.director, "help-requests/reported")["items"]
    assert [item["notification"] for item in referrals] == ["unconfirmed"] * 2
    site.run(60)
    site.requests.apply(acknowledged, "acknowledge", by=site.town)
    site.vendor.sent.clear()  # the mock also counts a request that it answers with 503
    site.vendor.failing, site.vendor.answers = 0, {}
    site.restart()
    site.run(2, step=2)  # a failed SMS is retried within two minutes
    assert [site.texts(name) for name in NAMES] == [["03:02"]] * 5
    alerts = get(site.town, f"help-requests/{unacknowledged}")["alerts"]
    assert [alert["sms"] for alert in alerts] == ["sent"] * 3


@pytest.mark.parametrize(("step", "values"), [("acknowledge", {}), ("void", {"reason": "twice"})])
def test_nothing_is_sent_after_the_desk_has_responded(site, step, values):
    site.vendor.answers["1"] = "InternalError.Timeout"
    site.mailbox.close()
    key = refer(site)
    assert len(site.waiting_texts()) == 5  # the failure escalated to everyone in NAMES
    site.requests.apply(key, step, values, by=site.town)
    site.vendor.answers.clear()
    site.mailbox.open()
    site.restart()
    site.run(60)
    assert (site.vendor.sent, site.mailbox.received) == ([], [])


def test_third_case_of_a_day_with_two_sms_goes_to_the_next_desk_at_once(site):
    site.vendor.daily_limit = 2
    site.restart()
    for _ in range(2):
        site.requests.apply(refer(site), "acknowledge", by=site.town)
        site.run(5, step=5)
    assert site.texts("county") == []
    refer(site)
    assert [site.texts(name) for name in ("county", "city")] == [["02:10"], []]


@pytest.mark.slow
def test_second_case_within_thirty_seconds_waits_without_escalating(site):
    """The provider allows one SMS to a number in 30 seconds. Waiting for that is no failure."""
    refer(site)
    refer(site)
    site.run(1, step=1)
    assert (site.texts("town"), site.texts("county")) == (["02:00", "02:01"], [])


@pytest.mark.parametrize(
    ("carrier", "minutes", "report", "label"),
    [
        ("FAIL", 1, "failed", "SMS: not delivered"),
        (None, 5, "overdue", "SMS not confirmed for: Town"),
    ],
)
def test_sms_that_was_accepted_but_did_not_arrive_alerts_the_next_desk(
    site, app, visitor, get, carrier, minutes, report, label
):
    site.vendor.carrier[PHONES["town"]] = carrier
    key = refer(site)
    desk = visitor(app, *credentials(site.town), language="en")
    desk.get(f"/desk/requests/{key}").mustcontain("SMS: submitted", "Email: submitted")
    assert (site.mailed(), site.texts("county")) == ({"town"}, [])
    site.restart()
    site.run(minutes + 2, step=1)
    assert [site.texts(name) for name in ("town", "county", "city")] == [
        ["02:00"],
        [f"02:0{minutes}"],
        [],
    ]
    alerts = get(site.town, f"help-requests/{key}")["alerts"]
    results = [(alert["sms"], alert["sms_report"]) for alert in alerts]
    assert results == [("failed", report), ("sent", "delivered")]
    desk.get(f"/desk/requests/{key}").mustcontain(label, "SMS: delivered")


def test_desk_and_reporter_see_who_was_not_reached(site, app, visitor, get):
    site.register("colleague", None, revision=2)
    key = site.incidents.create({"what": MARKER, "dangers": ["minor"]}, by=site.director)["_id"]
    site.process_pending()
    [report] = get(site.director, "incidents/reported")["items"]
    # Town, county and city. The colleague has no phone, so the city was alerted at once.
    assert [alert["sms"] for alert in report["alerts"]] == ["sent", "partial", "sent"]
    desk = visitor(app, *credentials(site.county), language="en").get(f"/desk/incidents/{key}")
    desk.mustcontain("No SMS for: Colleague", "An alert SMS failed")
    reporter = visitor(app, *credentials(site.director), language="en")
    reporter.get("/desk/incidents/reported").mustcontain("some members only", no=["Colleague"])


@pytest.mark.slow
def test_without_sms_the_reporter_is_asked_to_telephone(site, app, visitor, get):
    site.restart(has_sms=False)
    key = refer(site)
    assert [alert["sms"] for alert in get(site.town, f"help-requests/{key}")["alerts"]] == ["off"]
    reporter = visitor(app, *credentials(site.director), language="en")
    reporter.get("/desk/requests/reported").mustcontain("could not confirm", no=[MARKER, "Town"])


@pytest.mark.slow
def test_receipt_shows_a_failure_but_not_that_danger_was_ticked(site):
    """An abuser may hold the receipt, so it shows "sending" for two minutes, danger or not."""
    receipts = Receipts(site.context, "network")
    calm, urgent = (
        receipts.submit({"story": "a", "dangers": ticked}) for ticked in ([], ["minor"])
    )
    for expected in ("sending", "sent"):
        site.process_pending()
        assert receipts.progress(calm) == receipts.progress(urgent)
        assert receipts.progress(urgent).notification == expected
        site.clock.now += timedelta(minutes=2)
    site.vendor.answers["1"] = "InternalError.Timeout"
    failed = receipts.submit({"story": "b", "dangers": ["minor"]})
    site.process_pending()
    assert receipts.progress(failed).notification == "unconfirmed"


@pytest.mark.slow
def test_alert_of_release_0_3_is_cancelled_too(site):
    site.vendor.answers["1"] = "LimitExceeded.PhoneNumberThirtySecondLimit"
    key = refer(site)
    added = (
        "alerted_ids",
        "alert_sequence",
        "announced",
        "alerts.0.started",
        "alerts.0.member_ids",
    )
    site.database.help_requests.update_one({}, {"$unset": dict.fromkeys(added, "")})
    site.messaging.alerts.update_one({}, {"$set": {"alerts.0.sequence": 0, "alerts.0.started": 0}})
    site.requests.apply(key, "acknowledge", by=site.town)
    site.process_pending()
    assert not site.waiting_texts()


def test_member_acknowledges_a_dangerous_request_at_the_top_of_its_page(site, app, visitor):
    member, url = visitor(app, *credentials(site.town), language="en"), "/desk/requests/"
    page = member.get(url + (key := refer(site)))
    [form] = page.html.select("form[action$='/acknowledge']")
    assert "has not acknowledged this request" in form.parent.text
    next(form for form in page.forms.values() if form.action.endswith("/acknowledge")).submit()
    member.get(url + key).mustcontain(no=["has not acknowledged this request"])


@pytest.mark.slow
def test_alerts_go_out_and_escalate_while_the_clock_is_wrong_and_after_it_returns(site):
    def alerted_names():
        return {name for name in NAMES if site.texts(name)}

    refer(site)
    jump(site.clock, site.database, site.messaging, days=400)
    site.process_pending()
    first = alerted_names()
    assert first
    assert site.mailed() == first
    site.run(30)
    second = alerted_names()
    assert second > first
    site.clock.advance(days=-400)
    site.run(30)
    assert site.database.help_requests.find_one()["alerted_at"] == site.clock.now
