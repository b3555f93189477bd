"""A worker writes down what it sees of the bus, and does what people wish with dead letters."""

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
    found = make_database("notifications")
    found["records"].create_indexes([outbox.outbox_index()])
    sync_indexes(found, bus_store.INDEXES)
    return found


@pytest.fixture
def watch(broker: str, database: Db) -> Callable[[], None]:
    """A new worker's look, each time."""
    return lambda: QueueMonitor(database, (HANDLER,), ("records",), lambda: Connection(broker))()


def star(name: str = "李春梅") -> Event:
    data = {"volunteer_id": name, "star": 1, "minutes": 6000}
    [event] = outbox.unpack_events(
        [outbox.outbox_entry(hours.StarReached, name, data, at=system_clock())]
    )
    return event


def bury(broker: str, *letters: tuple[Event | str, str]) -> None:
    dead = [
        (one if isinstance(one, str) else json.dumps(one, ensure_ascii=False), reason)
        for one, reason in letters
    ]
    dead_letters.publish_dead_letters(Connection(broker), HANDLER, dead)


def waiting(broker: str) -> int:
    with Connection(broker) as connection, connection.channel() as channel:
        return int(channel.queue_declare(HANDLER, passive=True).message_count)


def ask(database: Db, wish: str, key: str | None = None) -> None:
    bus_store.add_request(database, wish, HANDLER, key, ADMINISTRATOR, system_clock())


def queue(database: Db) -> Any:
    found = bus_store.load_snapshot(database)
    assert found
    assert found["trouble"] is None
    return found["queues"][0]


def dies_down(watch: Callable[[], None], database: Db, dead: int) -> bool:
    """Whether the watch comes to see so many: a quorum queue counts what was just taken out of it
    for a moment longer."""

    def seen() -> bool:
        watch()
        return bool(queue(database)["dead"] == dead)

    return wait_for(seen, f"{dead} dead letters", seconds=10) >= 0


def test_letters_are_seen_without_what_is_in_them(
    watch: Callable[[], None], broker: str, database: Db
) -> None:
    event = star()
    bury(
        broker,
        (event, "breaks its contract: {'minutes': ['Not a valid integer.']}"),
        (star(), "ValueError: Li Chunmei 李春梅 with 13800138000 and li@example.org cannot"),
        ("{no json 13800138000", "not JSON: Expecting property name"),
    )
    database["records"].insert_one({"_id": "r", "outbox": outbox.pack_events([star()])})
    watch()
    found = queue(database)
    assert (found["handler"], found["waiting"], found["dead"]) == (HANDLER, 0, 3)
    assert [letter["reason"].partition(":")[0] for letter in found["letters"]] == [
        "breaks its contract",
        "ValueError",
        "not JSON",
    ]
    assert found["letters"][0]["key"] == event["id"]
    seen = bus_store.load_snapshot(database)
    assert seen
    assert seen["unsent"] == 1
    for secret in ("Chunmei", "李春梅", "13800138000", "example.org"):
        assert secret not in str(seen)


def test_a_reason_keeps_fields_and_loses_people() -> None:
    kept = "breaks its contract: {'start': ['The timestamp needs a UTC offset.']}"
    assert redact_reason(kept) == kept
    told = redact_reason("breaks its contract: 李春梅 a@b.example 13800138000")
    assert "…" in told
    assert not re.search("李|@|138", told)


def test_one_letter_is_sent_again(watch: Callable[[], None], broker: str, database: Db) -> None:
    one, other = star("one"), star("other")
    bury(broker, (one, "ValueError: x"), (other, "ValueError: x"))
    ask(database, "again", other["id"])
    assert dies_down(watch, database, 1)
    assert queue(database)["letters"][0]["key"] == one["id"]
    assert waiting(broker) == 1
    [wish] = bus_store.recent_requests(database)
    assert (wish["state"], wish["count"], wish["number"]) == ("done", 1, "KH0001")
    watch()
    assert waiting(broker) == 1


def test_all_letters_are_sent_again(watch: Any, broker: str, database: Db) -> None:
    bury(broker, *((star(str(number)), "ValueError: x") for number in range(3)))
    ask(database, "again")
    assert dies_down(watch, database, 0)
    assert waiting(broker) == 3


def test_a_letter_that_dies_again_is_not_sent_in_a_circle(broker: str) -> None:
    bury(broker, *((star(str(number)), "ValueError: x") for number in range(100)))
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
        assert dead_letters.resend(Connection(broker), HANDLER) == 100
    finally:
        ended.set()
        dying.join()


def test_what_is_set_aside_is_kept_whole_and_may_come_back(
    watch: Callable[[], None], broker: str, database: Db
) -> None:
    event = star()
    bury(broker, (event, "ValueError: x"), ("{no json", "not JSON: x"))
    broken = dead_letters.read(Connection(broker), HANDLER)[1]
    ask(database, "aside", event["id"])
    ask(database, "aside", key_of(broken))
    assert dies_down(watch, database, 0)
    assert {letter["key"] for letter in bus_store.list_set_aside(database)} == {
        event["id"],
        key_of(broken),
    }
    assert "body" not in bus_store.list_set_aside(database)[0]
    [whole] = bus_store.find_set_aside(database, HANDLER, event["id"])
    assert json.loads(whole["body"]) == event
    ask(database, "again", event["id"])
    watch()
    assert waiting(broker) == 1
    assert [letter["key"] for letter in bus_store.list_set_aside(database)] == [key_of(broken)]


@pytest.fixture
def forgetful(broker: str) -> Iterator[str]:
    """A broker that drops a dead letter when it was given back 20 times, as RabbitMQ 4 does."""

    def make_anew(**more: int) -> None:
        queue = topology.dead_queue_of(HANDLER)
        queue.queue_arguments |= {name.replace("_", "-"): value for name, value in more.items()}
        with Connection(broker) as connection:
            queue(connection.default_channel).delete()
            queue(connection.default_channel).declare()

    make_anew(x_delivery_limit=20)
    yield broker
    make_anew()


def test_no_number_of_looks_takes_a_letter_away(forgetful: str) -> None:
    buried = [(json.dumps(star()), "ValueError: x"), (b"{no json \xff", "not JSON: x")]
    dead_letters.publish_dead_letters(Connection(forgetful), HANDLER, buried)
    first = dead_letters.read(Connection(forgetful), HANDLER)
    assert len(first) == 2

    def found() -> list[str]:  # the broker takes a moment to put back what was looked at
        return sorted(map(str, dead_letters.read(Connection(forgetful), HANDLER)))

    for _ in range(50):
        wait_for(lambda: found() == sorted(map(str, first)), "the letters")


def test_a_wish_sent_twice_is_one_wish(database: Db) -> None:
    token = command_key.set("c" * 24)
    try:
        ask(database, "again")
        ask(database, "again")
    finally:
        command_key.reset(token)
    assert len(bus_store.pending_requests(database)) == 1


def test_without_the_broker_wishes_wait_and_then_fail(database: Db) -> None:
    watch = QueueMonitor(database, (HANDLER,), (), lambda: Connection("amqp://127.0.0.1:1//"))
    ask(database, "again")
    watch()
    found = bus_store.load_snapshot(database)
    assert found
    assert found["trouble"] == "ConnectionRefusedError"
    assert len(bus_store.pending_requests(database)) == 1
    long_ago = system_clock() - timedelta(minutes=11)
    database[bus_store.REQUESTS].update_many({}, {"$set": {"at": long_ago}})
    watch()
    assert [wish["state"] for wish in bus_store.recent_requests(database)] == ["failed"]


def test_a_service_may_send_to_its_own_queues_only() -> None:
    """By the exchange its user on the bus may write to; see deploy/local/users.py."""
    exchange, key, _, _ = dead_letters._resend_message(HANDLER, star())
    assert key == HANDLER
    assert re.fullmatch(service("notifications", "x").write, exchange)
    assert not re.fullmatch(service("hours", "x").write, exchange)
