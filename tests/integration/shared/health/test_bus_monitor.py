"""A worker's monitor records the state of the queues, and retries or sets aside dead letters.

A dead letter is an event that its handler could not process. An administrator's request, "again"
(retry) or "aside" (move from the broker to the database), is stored and carried out by the
monitor's next run. Without a key it covers all letters. ``star_event`` is just a valid sample
event.
"""

import json
import re
import threading
from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any

import pytest
from kombu import Connection

from deploy.county.waiting import wait_for
from deploy.local.users import service
from shared.context import command_key
from shared.contracts import hours
from shared.contracts.envelope import Event, decode_body
from shared.health import bus_store
from shared.health.monitor import QueueMonitor, key_of, redact_reason
from shared.messaging import dead_letters, topology
from shared.security.auth import Identity
from shared.storage import outbox
from shared.storage.indexes import sync_indexes
from shared.storage.mongo import Db
from shared.time.clock import system_clock

HANDLER = "notifications.tell_volunteer"
ADMINISTRATOR = Identity("a" * 24, "KH0001")


@pytest.fixture
def broker(amqp_uri: str) -> str:
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        channel = connection.channel()
        channel.queue_purge(HANDLER)
        channel.queue_purge(HANDLER + ".dead")
    return amqp_uri


@pytest.fixture
def database(make_database: Callable[[str], Db]) -> Db:
    db = make_database("notifications")
    db["records"].create_indexes([outbox.outbox_index()])
    sync_indexes(db, bus_store.INDEXES)
    return db


@pytest.fixture
def run_monitor(broker: str, database: Db) -> Callable[[], None]:
    """Run the monitor once, as a new worker each time."""
    return lambda: QueueMonitor(database, (HANDLER,), ("records",), broker)()


def star_event(name: str = "李春梅") -> Event:
    data = {"volunteer_id": name, "star": 1, "minutes": 6000}
    [event] = outbox.unpack_events(
        [outbox.outbox_entry(hours.StarReached, name, data, at=system_clock())]
    )
    return event


def publish_dead(broker: str, *letters: tuple[Event | str, str]) -> None:
    """Put each (event or raw body, reason) in the handler's dead letter queue."""
    dead = [
        (letter if isinstance(letter, str) else json.dumps(letter, ensure_ascii=False), reason)
        for letter, reason in letters
    ]
    dead_letters.publish_dead_letters(Connection(broker), HANDLER, dead)


def waiting(broker: str) -> int:
    """Return the number of messages in the handler's ordinary queue."""
    with Connection(broker) as connection, connection.channel() as channel:
        return int(channel.queue_declare(HANDLER, passive=True).message_count)


def request_action(database: Db, action: str, key: str | None = None) -> None:
    bus_store.add_request(database, action, HANDLER, key, ADMINISTRATOR, system_clock())


def queue_snapshot(database: Db) -> Any:
    snapshot = bus_store.load_snapshot(database)
    assert snapshot
    assert snapshot["trouble"] is None
    return snapshot["queues"][0]


def dead_count_reaches(run_monitor: Callable[[], None], database: Db, dead: int) -> bool:
    """Return whether the monitor comes to see this many dead letters.

    A quorum queue briefly counts messages that were just removed.
    """

    def snapshot() -> bool:
        run_monitor()
        return bool(queue_snapshot(database)["dead"] == dead)

    return wait_for(snapshot, f"{dead} dead letters", seconds=10) >= 0


def test_dead_letters_are_recorded_without_their_contents(
    run_monitor: Callable[[], None], broker: str, database: Db
) -> None:
    event = star_event()
    publish_dead(
        broker,
        (event, "breaks its contract: {'minutes': ['Not a valid integer.']}"),
        (star_event(), "ValueError: Li Chunmei 李春梅 with 13800138000 and li@example.org cannot"),
        ("{no json 13800138000", "not JSON: Expecting property name"),
    )
    database["records"].insert_one({"_id": "r", "outbox": outbox.pack_events([star_event()])})
    run_monitor()
    snapshot = queue_snapshot(database)
    assert (snapshot["handler"], snapshot["waiting"], snapshot["dead"]) == (HANDLER, 0, 3)
    assert [letter["reason"].partition(":")[0] for letter in snapshot["letters"]] == [
        "breaks its contract",
        "ValueError",
        "not JSON",
    ]
    assert snapshot["letters"][0]["key"] == event["id"]
    stored = bus_store.load_snapshot(database)
    assert stored
    assert stored["unsent"] == 1
    for secret in ("Chunmei", "李春梅", "13800138000", "example.org"):
        assert secret not in str(stored)


def test_a_failure_reason_keeps_field_names_and_loses_personal_data() -> None:
    harmless = "breaks its contract: {'start': ['The timestamp needs a UTC offset.']}"
    assert redact_reason(harmless) == harmless
    redacted = redact_reason("breaks its contract: 李春梅 a@b.example 13800138000")
    assert "…" in redacted
    assert not re.search("李|@|138", redacted)


def test_one_dead_letter_is_retried(
    run_monitor: Callable[[], None], broker: str, database: Db
) -> None:
    first, other = star_event("one"), star_event("other")
    publish_dead(broker, (first, "ValueError: x"), (other, "ValueError: x"))
    request_action(database, "again", other["id"])
    assert dead_count_reaches(run_monitor, database, 1)
    assert queue_snapshot(database)["letters"][0]["key"] == first["id"]
    assert waiting(broker) == 1
    [wish] = bus_store.load_overview(database).requests
    assert (wish["state"], wish["count"], wish["number"]) == ("done", 1, "KH0001")
    run_monitor()
    assert waiting(broker) == 1


def test_all_dead_letters_are_retried(run_monitor: Any, broker: str, database: Db) -> None:
    publish_dead(broker, *((star_event(str(number)), "ValueError: x") for number in range(3)))
    request_action(database, "again")
    assert dead_count_reaches(run_monitor, database, 0)
    assert waiting(broker) == 3


def test_a_retried_letter_that_fails_again_does_not_loop(broker: str, database: Db) -> None:
    publish_dead(broker, *((star_event(str(number)), "ValueError: x") for number in range(100)))
    ended = threading.Event()

    def die() -> None:
        with Connection(broker) as connection, connection.channel() as channel:
            while not ended.wait(0.002):
                if raw := channel.basic_get(HANDLER, no_ack=True):
                    body = decode_body(raw.body)
                    dead_letters.publish_dead_letters(
                        connection.clone(), HANDLER, [(body[1:-1], "again")]
                    )

    dying = threading.Thread(target=die)
    dying.start()
    try:
        assert dead_letters.resend(database, broker, HANDLER) == 100
    finally:
        ended.set()
        dying.join()


def test_a_letter_set_aside_is_stored_whole_and_can_be_retried(
    run_monitor: Callable[[], None], broker: str, database: Db
) -> None:
    event = star_event()
    publish_dead(broker, (event, "ValueError: x"), ("{no json", "not JSON: x"))
    broken = dead_letters.read(database, broker, HANDLER)[1]
    request_action(database, "aside", event["id"])
    request_action(database, "aside", key_of(broken))
    assert dead_count_reaches(run_monitor, database, 0)
    assert {letter["key"] for letter in bus_store.load_overview(database).set_aside} == {
        event["id"],
        key_of(broken),
    }
    assert "body" not in bus_store.load_overview(database).set_aside[0]
    [whole] = bus_store.find_set_aside(database, HANDLER, event["id"])
    assert json.loads(whole["body"]) == event
    request_action(database, "again", event["id"])
    run_monitor()
    assert waiting(broker) == 1
    assert [letter["key"] for letter in bus_store.load_overview(database).set_aside] == [
        key_of(broken)
    ]


@pytest.fixture
def delivery_limit(broker: str) -> Iterator[str]:
    """Make the broker drop a dead letter after 20 redeliveries, as RabbitMQ 4 does."""

    def make_anew(**more: int) -> None:
        queue_snapshot = topology.dead_queue_of(HANDLER)
        queue_snapshot.queue_arguments |= {
            name.replace("_", "-"): value for name, value in more.items()
        }
        with Connection(broker) as connection:
            queue_snapshot(connection.default_channel).delete()
            queue_snapshot(connection.default_channel).declare()

    make_anew(x_delivery_limit=20)
    yield broker
    make_anew()


def test_repeated_monitoring_never_drops_a_dead_letter(delivery_limit: str, database: Db) -> None:
    buried = [(json.dumps(star_event()), "ValueError: x"), (b"{no json \xff", "not JSON: x")]
    dead_letters.publish_dead_letters(Connection(delivery_limit), HANDLER, buried)
    first = dead_letters.read(database, delivery_limit, HANDLER)
    assert len(first) == 2
    for _ in range(50):
        assert set(map(str, dead_letters.read(database, delivery_limit, HANDLER))) == set(
            map(str, first)
        )


def test_a_duplicate_request_is_carried_out_once(database: Db) -> None:
    token = command_key.set("c" * 24)
    try:
        request_action(database, "again")
        request_action(database, "again")
    finally:
        command_key.reset(token)
    assert len(bus_store.pending_requests(database)) == 1


@pytest.mark.slow
def test_requests_wait_and_then_fail_without_a_broker(database: Db) -> None:
    run_monitor = QueueMonitor(database, (HANDLER,), (), "amqp://127.0.0.1:1//")
    request_action(database, "again")
    run_monitor()
    snapshot = bus_store.load_snapshot(database)
    assert snapshot
    assert snapshot["trouble"] == "ConnectionRefusedError"
    assert len(bus_store.pending_requests(database)) == 1
    long_ago = system_clock() - timedelta(minutes=11)
    database[bus_store.REQUESTS].update_many({}, {"$set": {"at": long_ago}})
    run_monitor()
    assert [wish["state"] for wish in bus_store.load_overview(database).requests] == ["failed"]


def test_a_service_can_publish_only_to_its_own_queues() -> None:
    """It uses the exchange that its broker user may write to; see deploy/local/users.py."""
    exchange, key, _, _ = dead_letters._resend_message(HANDLER, star_event())
    assert key == HANDLER
    assert re.fullmatch(service("notifications", "x").write, exchange)
    assert not re.fullmatch(service("hours", "x").write, exchange)
