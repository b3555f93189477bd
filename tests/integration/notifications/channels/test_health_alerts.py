"""``kindhours watch`` messages the administrators without the broker, a worker or the database.

``watch.run(minutes, *faults)`` reports these failing checks once a minute, and returns a check that
says whether the administrators can be reached. ``watch.count_sent()`` is (emails, SMS, WeCom group
posts). Only ``ADMINISTRATOR``, who runs the whole installation, is notified.

A phone gets two SMS a day here. The last is reserved for an alert that somebody is in danger, and
both are reserved for a desk member, who handles such alerts.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta

import pytest
from pymongo import MongoClient

from deploy.health import alerter as alerter_module
from deploy.health.alerter import Alerter
from services.notifications.settings import Group, Mail, NotificationSettings, Sms
from shared.health.checks import Check
from shared.pages import Bilingual
from shared.storage import restore_hold
from tests.integration.notifications.conftest import URL, free_port
from tests.integration.notifications.vendors import ROBOT_KEY, vendors

ADMINISTRATOR, TOWN_ADMINISTRATOR = "a" * 24, "b" * 24
DISK = Check(
    "disk", Bilingual("磁盘空间", "Disk space"), "failing", Bilingual("仅剩 1 GB。", "1 GB free.")
)


class Watch:
    """An alerter with every channel, whose rounds are a minute apart."""

    def __init__(self, store, volunteers, smtp_server, providers, clock):
        self.store, self.providers, self.clock = store, providers, clock
        self.received = smtp_server.received
        self.databases = {"notifications": store.database, "volunteers": volunteers}
        self.databases["hours"] = volunteers
        self.settings = NotificationSettings(
            mail=Mail("127.0.0.1", smtp_server.port, "hours@example.org", "", "", "none", 5.0),
            sms=Sms("our-id", "secret", "1400", "妇联", "1110", providers.address),
            group=Group(ROBOT_KEY, f"{providers.address}/cgi-bin/webhook/send", "en"),
        )
        self.restart()

    def restart(self):
        self.alerter = Alerter(lambda name: self.databases[name], lambda: self.settings, URL)

    def run(self, minutes, *faults):
        for _ in range(minutes):
            self.clock.now += timedelta(minutes=1)
            contact = self.alerter.report(faults, self.clock.now)
        return contact

    def count_sent(self):
        return len(self.received), len(self.providers.texts), len(self.providers.posts)

    def inbox(self):
        rows = self.store.database["messages"].find({"kind": "system_status"}).sort("at")
        return [(row["volunteer_id"], row["texts"]["en"]["title"]) for row in rows]


@pytest.fixture
def watch(store, make_database, smtp_server, add_recipient, clock) -> Iterator[Watch]:
    volunteers = make_database("volunteers")
    for number, (key, path) in enumerate(
        {ADMINISTRATOR: "/a/", TOWN_ADMINISTRATOR: "/a/b/"}.items()
    ):
        grants = [{"role": "administrator", "organisation_path": path}]
        volunteers["people"].insert_one({"_id": key, "status": "active", "grants": grants})
        add_recipient(key, language="en", wants_email=False, phone=f"+861380575000{number}")
    smtp_server.open()
    with vendors() as providers:
        yield Watch(store, volunteers, smtp_server, providers, clock)


def test_administrator_gets_one_message_on_each_channel_and_an_all_clear(watch):
    assert watch.run(2, DISK).status == "ok"
    assert watch.count_sent() == (0, 0, 0)
    watch.run(2, DISK)
    watch.restart()
    watch.run(4, DISK)
    assert watch.count_sent() == (1, 1, 1)
    assert watch.received[0]["To"] == f"{ADMINISTRATOR}@example.org"
    assert "Disk space: 1 GB free." in watch.received[0].get_content()
    assert "Disk" not in watch.providers.posts[0], "volunteers read the group"
    watch.run(17)
    assert watch.count_sent() == (2, 1, 2)
    titles = ["Kindhours has a fault", "Kindhours is working again"]
    assert watch.inbox() == [(ADMINISTRATOR, title) for title in titles]


def test_the_last_sms_of_the_day_is_left_for_a_danger_alert(watch):
    watch.run(3, DISK)
    watch.run(31, DISK, replace(DISK, name="broker"))
    assert watch.count_sent() == (2, 1, 2)
    assert watch.store.sms_allowance(ADMINISTRATOR, 2, watch.clock.now).left == 1


def test_administrator_who_is_a_desk_member_gets_no_fault_sms(watch):
    message = {"volunteer_id": ADMINISTRATOR, "kind": "desk_changed"}
    watch.store.database["messages"].insert_one(message)
    watch.run(3, DISK)
    assert watch.count_sent() == (1, 0, 1)


@pytest.mark.slow
def test_the_last_known_contacts_are_used_while_the_database_is_down(watch, monkeypatch):
    watch.run(1)
    working = watch.databases
    with MongoClient("127.0.0.1", free_port()) as client, monkeypatch.context() as patch:
        patch.setattr(alerter_module, "TIMEOUT_SECONDS", 0.01)
        watch.databases = dict.fromkeys(working, client["down"])
        watch.run(3, DISK)
        watch.run(31, DISK, replace(DISK, name="database"))
    assert (watch.count_sent(), watch.inbox()) == ((2, 1, 2), [])
    watch.databases = working
    watch.run(1)
    assert len(watch.inbox()) == 2
    assert watch.store.sms_allowance(ADMINISTRATOR, 2, watch.clock.now).left == 1


def test_administrator_is_warned_until_a_retry_reaches_her(watch, smtp_server):
    smtp_server.close()
    watch.providers.failing = 500
    contact = watch.run(3, DISK)
    assert (contact.status, "could not be sent" in contact.text.en) == ("warning", True)
    smtp_server.open()
    assert watch.run(10, DISK).status == "ok"
    assert (len(watch.received), len(watch.inbox())) == (1, 1)


def test_administrator_is_warned_that_no_channel_is_set_up(watch):
    watch.settings = NotificationSettings()
    contact = watch.run(3, DISK)
    assert (contact.status, "only in the inbox" in contact.text.en) == ("warning", True)
    assert len(watch.inbox()) == 1


def test_administrator_reads_the_message_in_her_inbox(watch, app, visitor, client, bearer):
    watch.run(3, DISK)
    [message] = client.get("/api/v1/messages", headers=bearer(ADMINISTRATOR)).json["items"]
    page = visitor(app, ADMINISTRATOR).get(f"/messages/{message['id']}")
    assert page.html.select("main a[href='/office/health']")


def test_a_restored_copy_reports_faults_only_in_the_inbox(watch):
    restore_hold.start(watch.store.database, "r1", watch.clock.now)
    assert "confirmed as live" in watch.run(4, DISK).text.en
    assert (watch.count_sent(), len(watch.inbox())) == ((0, 0, 0), 1)
