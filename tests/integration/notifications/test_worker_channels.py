"""The worker process sends SMS and WeCom posts, with a real broker and imitated providers.

``PHONES``, ``PEOPLE``, ``CODES``, ``GROUP`` and ``ALERTS`` name its queues. ``vendor.texts`` holds
the SMS that the imitation accepted, and ``vendor.posts`` the posts to the WeCom chat group.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

import pytest
from kombu import Connection

from services.notifications.channels.domain.channels import group_of
from services.notifications.channels.store.configuration import ChangeStamp
from services.notifications.channels.store.deliveries import has_failed_deliveries
from services.notifications.store import Store
from shared.contracts import activities, volunteers
from shared.contracts.registers import DangerReported
from shared.messaging import topology
from shared.messaging.publisher import Publisher, encode
from shared.settings import Settings
from tests.integration.notifications.conftest import SENDING_KEYS, SERVICE_SETTINGS
from tests.integration.notifications.vendors import ROBOT_KEY, Vendors, vendors
from tests.integration.notifications.worker_helpers import until
from tests.unit.notifications.events import event

pytestmark = pytest.mark.system

PHONES, PEOPLE = "notifications.keep_phone", "notifications.keep_volunteer"
CODES, GROUP = "notifications.send_code", "notifications.tell_group"
ALERTS = "notifications.queue_alerts"


@pytest.fixture
def vendor(amqp_uri: str, settings: Settings) -> Iterator[Vendors]:
    """The imitated providers, and a worker configured to use them."""
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        for name in (PHONES, PEOPLE, CODES, GROUP, ALERTS):
            connection.default_channel.queue_purge(name)
    with vendors() as server:
        environment = {
            "MONGO_URI": settings.mongo_uri,
            "MONGO_DATABASE": settings.mongo_database,
            "AMQP_URI": amqp_uri,
            "TOKEN_PUBLIC_KEY": settings.token_public_key,
            "SENDING_KEYS": SENDING_KEYS,
            "SMS_APP_ID": "1400006666",
            "SMS_SECRET_ID": "our-id",
            "SMS_SECRET_KEY": "our-secret",
            "SMS_SIGN": "爱心计时",
            "SMS_TEMPLATE": "1110",
            "SMS_CODE_TEMPLATE": "2220",
            "SMS_ADDRESS": server.address,
            "GROUP_KEY": ROBOT_KEY,
            "GROUP_ADDRESS": f"{server.address}/cgi-bin/webhook/send",
        }
        command = [sys.executable, "-m", "services.notifications.worker"]
        process = subprocess.Popen(command, env={**os.environ, **environment})
        yield server
        process.kill()
        process.wait()


def test_duplicate_events_send_one_sms_and_one_group_post(
    vendor: Vendors, amqp_uri: str, store: Store
) -> None:
    now = datetime.now(UTC)
    later = [(now + timedelta(hours=hours)).isoformat() for hours in (24, 26)]
    registered = event(volunteers.VolunteerRegistered, phone="+8613800138000", email=None)
    code = event(volunteers.PasswordCodeRequested, at=now, code="012345", until=later[0], by="sms")
    shift = {"shift_id": "s1", "start": later[0], "end": later[1]}
    published = event(activities.ActivityPublished, at=now, title="重阳敬老", shifts=[shift])
    in_east = {"title": "东区助学", "organisation_path": "/city/east/", "shifts": [shift]}
    local = event(activities.ActivityPublished, event_id="e" * 24, at=now, **in_east)
    sending, stamp = Store(store.database, SERVICE_SETTINGS).sending, ChangeStamp("v1", now)
    sending.save(sending.get_record(group_of("east")), {"language": "zh"}, {"key": "east"}, stamp)
    east_posts = vendor.other_groups["east"] = []
    with Connection(amqp_uri) as connection:
        publisher = Publisher(connection)
        publisher.publish([("", name, encode([registered]), {}) for name in (PHONES, PEOPLE)])
        until(lambda: store.phones.is_replicated("v1") and store.people.look_up(["v1"])["v1"][0])
        messages = [("", CODES, encode([code]), {}), ("", GROUP, encode([published, local]), {})]
        publisher.publish([*messages, *messages])
    until(lambda: vendor.texts and vendor.posts and east_posts)
    until(lambda: store.database["deliveries_group"].count_documents({"state": "sent"}))
    assert [text["TemplateParamSet"] for text in vendor.texts] == [["012345"]]
    assert [post.splitlines()[0] for post in vendor.posts] == ["新活动：重阳敬老"]
    assert [post.splitlines()[0] for post in east_posts] == ["新活动：东区助学"]


def test_worker_asks_for_an_alerts_delivery_report(
    vendor: Vendors, amqp_uri: str, store: Store
) -> None:
    now, phone = datetime.now(UTC), "+8613800138000"
    vendor.carrier[phone] = "FAIL"
    registered = encode([event(volunteers.VolunteerRegistered, phone=phone, email=None)])
    with Connection(amqp_uri) as connection:
        publisher = Publisher(connection)
        publisher.publish([("", name, registered, {}) for name in (PHONES, PEOPLE)])
        until(lambda: store.phones.is_replicated("v1") and store.people.look_up(["v1"])["v1"][0])
        publisher.publish([("", ALERTS, encode([event(DangerReported, at=now)]), {})])
    awaited, due = {"report.state": "awaited"}, {"$set": {"report.due_at": now}}
    until(lambda: store.database["deliveries_sms"].update_one(awaited, due).matched_count)
    until(lambda: has_failed_deliveries(store.database, now))
    assert len(vendor.texts) == 1
