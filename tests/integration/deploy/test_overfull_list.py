"""An upgrade resends the events that failed on release 0.9's list of left-off names."""

import json

import pytest
from kombu import Connection

from deploy.admin.overfull_list import resend_failed_events
from services.activities.store.left_off_migrations import PENDING_RESEND
from shared.contracts.catalogue import dead_letter_queue_name
from shared.contracts.envelope import parse_body
from shared.health import bus_store
from shared.health.monitor import QueueMonitor
from shared.messaging import dead_letters, topology
from shared.storage import kernel
from shared.time.clock import system_clock

HANDLER = "activities.keep_volunteer"
TOO_LONG = (
    "ContractError: activities.left_off_names_changed: "
    "{'sealed_digests': {0: {'content': ['Longer than maximum length 2000.']}}}"
)


@pytest.fixture
def channel(amqp_uri):
    def purge():
        for queue in (HANDLER, dead_letter_queue_name(HANDLER)):
            connection.default_channel.queue_purge(queue)

    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        purge()
        yield connection.default_channel
        purge()


def test_only_its_letters_are_resent_and_only_once(amqp_uri, channel, make_database):
    database = make_database("activities")
    reasons = {"aside": TOO_LONG, "queued": TOO_LONG, "other": "KeyError: 'name'"}
    letters = [(json.dumps({"id": key, "type": "t"}), reason) for key, reason in reasons.items()]
    dead_letters.publish_dead_letters(Connection(amqp_uri), HANDLER, letters)
    request = {"wish": "aside", "handler": HANDLER, "key": "aside", "state": "waiting"}
    database[bus_store.REQUESTS].insert_one({**request, "at": system_clock()})
    QueueMonitor(database, [HANDLER], [], amqp_uri)()
    assert bus_store.find_set_aside(database, HANDLER, "aside")
    database[kernel.BUS_STATUS].insert_one(dict(PENDING_RESEND))

    assert resend_failed_events(amqp_uri, lambda _: database) == 2

    resent = [parse_body(channel.basic_get(HANDLER, no_ack=True).body) for _ in range(2)]
    assert [event["id"] for [event] in resent] == ["queued", "aside"]
    assert [row.event["id"] for row in dead_letters.read(database, amqp_uri, HANDLER)] == ["other"]
    assert not bus_store.find_set_aside(database, HANDLER, "aside")
    assert database[kernel.BUS_STATUS].find_one(PENDING_RESEND) is None
