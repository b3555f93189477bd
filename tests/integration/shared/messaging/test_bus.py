"""The bus on a real broker: relay, consumer, dead letters, restarts.

The relay publishes the events that are stored with records (their outbox), and archives them in the
event history. A dead letter is an event that its handler cannot process. To hold a batch is to
retry it later, and a refill publishes the history to a queue again.

``worker()`` starts recording_worker.py, which notes each event in the collection "taken". Documents
steer it: one in "trouble" makes it hold every batch (noted in "held"), and one in "hang" blocks its
handler or job. It fails on the volunteer "poison" until "mercy" has that id. ``star_event(n)`` is
just a valid sample event.
"""

import json
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from kombu import Connection

from deploy.admin.refill import refill
from shared.contracts import hours
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import Event, parse_body
from shared.health import bus_store
from shared.ids import new_id
from shared.messaging import dead_letters, topology
from shared.messaging.batch import validate_event
from shared.messaging.consumer import BatchConsumer
from shared.messaging.outcomes import Done
from shared.messaging.publisher import Publisher, Unroutable, encode
from shared.messaging.relay import Relay
from shared.security.auth import Identity
from shared.storage import change_stream, outbox
from shared.storage.mongo import Db

HERE = Path(__file__).parent
HANDLER = "notifications.tell_volunteer"


def until(condition: Callable[[], Any], seconds: float = 30) -> Any:
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if result := condition():
            return result
        time.sleep(0.02)
    raise AssertionError("the condition did not come true")


def star_event(number: int) -> Event:
    data = {"volunteer_id": f"v{number}", "star": 1, "minutes": 6000}
    [event] = outbox.unpack_events(
        [outbox.outbox_entry(hours.StarReached, f"v{number}", data, at=datetime.now(UTC))]
    )
    return event


@pytest.fixture
def broker(amqp_uri: str) -> str:
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
        channel = connection.channel()
        for handler in SUBSCRIPTIONS:
            channel.queue_purge(handler)
            channel.queue_purge(handler + ".dead")
    return amqp_uri


@pytest.fixture
def database(make_database: Callable[[str], Db]) -> Db:
    db = make_database("hours")
    db["records"].create_indexes([outbox.outbox_index()])
    return db


@pytest.fixture
def worker(
    broker: str, database: Db, mongo_uri: str, token_keys: tuple[str, str]
) -> Iterator[Callable[[], subprocess.Popen[bytes]]]:
    """Start recording_worker.py in a process of its own."""
    running = []

    def start() -> subprocess.Popen[bytes]:
        process = subprocess.Popen(
            ["env", "WORKER_NAME=hearing", sys.executable, HERE / "recording_worker.py"],
            env={
                **os.environ,
                "MONGO_URI": mongo_uri,
                "MONGO_DATABASE": database.name,
                "AMQP_URI": broker,
                "TOKEN_PUBLIC_KEY": token_keys[1],
                "PYTHONPATH": str(HERE.parents[3]),
            },
        )
        running.append(process)
        return process

    yield start
    for process in running:
        process.kill()
        process.wait()


def write_events(database: Db, events: list[Event]) -> None:
    rows = [{"_id": new_id(), "outbox": outbox.pack_events([event])} for event in events]
    database["records"].insert_many(rows)


def read_published_events(database: Db) -> list[Event]:
    return list(outbox.history(database, [hours.StarReached.type]))


def consumed_count(database: Db) -> int:
    return database["taken"].count_documents({})


def test_a_stored_event_is_consumed_once_and_archived(worker: Any, database: Db) -> None:
    write_events(database, [star_event(number) for number in range(1000)])
    worker()
    until(lambda: consumed_count(database) >= 1000)
    until(lambda: not outbox.pending(database, "records", 10))
    assert consumed_count(database) == 1000
    assert len(read_published_events(database)) == 1000


@pytest.mark.system
def test_kills_and_restarts_lose_nothing(worker: Any, database: Db) -> None:
    ends = [signal.SIGKILL, signal.SIGTERM, signal.SIGKILL, signal.SIGTERM, signal.SIGKILL]
    for number, end in enumerate(ends):
        process = worker()
        write_events(database, [star_event(number * 1000 + offset) for offset in range(600)])
        until(lambda floor=number * 600: consumed_count(database) > floor)
        process.send_signal(end)
        process.wait(timeout=30)
    worker()
    until(lambda: consumed_count(database) >= 3000)
    until(lambda: not outbox.pending(database, "records", 10))
    assert (consumed_count(database), len(read_published_events(database))) == (3000, 3000)


@pytest.mark.system
def test_a_poison_message_spares_its_batch_and_can_be_retried(
    worker: Any, database: Db, broker: str
) -> None:
    bad, breaking = star_event(1), star_event(2)
    bad["data"]["minutes"] = "many"
    breaking["data"]["volunteer_id"] = "poison"
    odd = {**star_event(6), "requestid": ["not", "a", "text"]}
    write_events(database, [star_event(3), bad, star_event(4), breaking, star_event(5), odd])
    with Connection(broker) as connection:
        Publisher(connection).publish([("hours.events", "hours.star_reached", b"{no json", {})])
    worker()
    until(lambda: consumed_count(database) == 4)
    until(lambda: dead_letters.count(database, broker, [HANDLER])[HANDLER] == 3)
    letters = dead_letters.read(database, broker, HANDLER)
    reasons = sorted(letter.reason for letter in letters)
    assert reasons[0].startswith("ValueError: never this one")
    assert "minutes" in reasons[1]
    assert reasons[2].startswith("not JSON")
    database["mercy"].insert_one({"_id": "poison"})
    until(lambda: dead_letters.count(database, broker, [HANDLER])[HANDLER] == 3)
    assert dead_letters.resend(database, broker, HANDLER, event_id=breaking["id"]) == 1
    until(lambda: consumed_count(database) == 5)
    assert dead_letters.count(database, broker, [HANDLER])[HANDLER] == 2


@pytest.mark.system
@pytest.mark.parametrize("deep", [300, 1000, 100_000])
@pytest.mark.parametrize("where", ["type", "more", "nothing else"])
def test_overly_nested_json_becomes_a_readable_dead_letter(
    worker: Any, database: Db, broker: str, deep: int, where: str
) -> None:
    """JSON can nest deeper than Python can serialise or print.

    That must stop neither the consumer nor a reader of the dead letters.
    """
    nest = "[" * deep + "]" * deep
    event = json.dumps(star_event(1) | {where: None}).replace("null", nest)
    body = nest if where == "nothing else" else event
    with Connection(broker) as connection:
        Publisher(connection).publish([("hours.events", "hours.star_reached", body.encode(), {})])
    write_events(database, [star_event(2)])
    worker()
    until(lambda: consumed_count(database) == 1)
    until(lambda: dead_letters.count(database, broker, [HANDLER])[HANDLER] == 1)
    [letter] = dead_letters.read(database, broker, HANDLER)
    assert letter.reason.startswith("not JSON")
    assert (letter.body, letter.event) == (body, None)
    assert dead_letters.resend(database, broker, HANDLER) == 0


@pytest.mark.system
def test_a_temporary_failure_holds_the_batch_without_dead_letters(
    worker: Any, database: Db, broker: str
) -> None:
    database["trouble"].insert_one({"_id": "now"})
    write_events(database, [star_event(number) for number in range(20)])
    worker()
    until(lambda: database["held"].count_documents({}))
    assert consumed_count(database) == 0
    database["trouble"].delete_one({"_id": "now"})
    until(lambda: consumed_count(database) == 20)
    assert dead_letters.count(database, broker, [HANDLER])[HANDLER] == 0


@pytest.mark.system
@pytest.mark.parametrize("part", ["handler", "job"])
def test_a_stuck_worker_exits_and_its_successor_continues(
    worker: Any, database: Db, part: str, monkeypatch: pytest.MonkeyPatch, capfd: Any
) -> None:
    database["hang"].insert_one({"_id": part})
    write_events(database, [star_event(1)])
    with monkeypatch.context() as patch:
        patch.setenv("MAX_TASK_SECONDS", "0.35")
        stuck = worker()
    until(lambda: database["writes"].insert_one({}) and stuck.poll() is not None)
    assert stuck.returncode == 1
    assert "worker is stuck" in capfd.readouterr().err
    worker()
    until(lambda: consumed_count(database) == 1)


@pytest.mark.parametrize(
    ("urgent", "waited", "is_late"), [(True, 40, True), (False, 40, False), (False, 1000, True)]
)
def test_the_delay_includes_the_wait_in_the_outbox(
    broker: str, database: Db, urgent: bool, waited: int, is_late: bool
) -> None:
    stored_at = int(time.time()) - waited
    event = star_event(1) | {"id": f"{stored_at:08x}{0:016x}", "type": hours.HoursCredited.type}
    write_events(database, [event])
    relay = Relay(database, ["records"], lambda: Connection(broker), idle_seconds=0.01)
    relay._started_at -= 2 * waited
    relay.pump()

    with consuming(broker, urgent=urgent) as (consumer, batches):
        until(lambda: batches)
        assert consumer.delay_seconds >= waited
        consumer.acknowledge([Done()])
        assert consumer.delay_seconds >= waited  # for the next health check to see
        assert consumer.is_late == is_late


def test_events_of_a_restored_backup_and_resent_ones_are_not_late(
    broker: str, database: Db
) -> None:
    event = star_event(1) | {"id": f"{1:08x}{0:016x}", "type": hours.HoursCredited.type}
    write_events(database, [event, star_event(2) | {"id": f"{2:08x}{0:016x}"}])
    Relay(database, ["records"], lambda: Connection(broker), idle_seconds=0.01).pump()
    dead_letters.send(Connection(broker), HANDLER, [event])

    with consuming(broker, urgent=False) as (consumer, batches):
        for count in (1, 2, 3):
            until(lambda count=count: len(batches) == count)
            consumer.acknowledge([Done()])
        assert not consumer.is_late


@contextmanager
def consuming(broker: str, *, urgent: bool = False) -> Iterator[tuple[BatchConsumer, list[Any]]]:
    """Yield a running consumer, and the batches it has started."""
    batches: list[Any] = []
    validate = partial(validate_event, HANDLER)
    connection = Connection(broker, heartbeat=1)
    consumer = BatchConsumer(
        connection, HANDLER, validate, batches.append, max_events=1, urgent=urgent
    )
    thread = threading.Thread(target=consumer.run, daemon=True)
    thread.start()
    try:
        yield consumer, batches
    finally:
        consumer.should_stop = True
        thread.join(30)


@contextmanager
def requeued_batch(broker: str) -> Iterator[tuple[BatchConsumer, list[Any]]]:
    """Yield a consumer whose batch the broker has taken back, and the batches it has started."""
    dead_letters.send(Connection(broker), HANDLER, [star_event(1)])
    with consuming(broker) as (consumer, batches):
        until(lambda: batches)
        consumer._open_connection.connection.sock.shutdown(socket.SHUT_RDWR)
        until(lambda: consumer._is_batch_requeued)
        yield consumer, batches


def test_a_batch_is_redelivered_only_once_however_long_the_outage(broker: str) -> None:
    with requeued_batch(broker) as (consumer, batches), Connection(broker) as connection:
        for _ in range(3):
            assert consumer.hold(OSError("no database"), is_outage=lambda: True) == batches[0]
        state = partial(connection.default_channel.queue_declare, HANDLER, passive=True)
        until(lambda: (state().message_count, state().consumer_count) == (1, 0))
        consumer.acknowledge([Done()])
        until(lambda: len(batches) == 2)
        assert consumer._current_batch[0].message.headers["x-delivery-count"] == 1
        consumer.acknowledge([Done()])


def test_a_requeued_batch_is_delivered_again_when_the_failure_is_no_outage(broker: str) -> None:
    with requeued_batch(broker) as (consumer, batches):
        assert consumer.hold(ValueError("a bug"), is_outage=lambda: False) == []
        until(lambda: len(batches) == 2)
        assert consumer._current_batch[0].message.headers["x-delivery-count"] == 1
        consumer.acknowledge([Done()])


@pytest.mark.system
def test_too_many_dead_letters_stop_the_consumer(worker: Any, database: Db, broker: str) -> None:
    poison = [star_event(number) for number in range(250)]
    for event in poison:
        event["data"]["minutes"] = None
    write_events(database, poison)
    worker()
    until(lambda: database["worker_beats"].find_one({"stopped": HANDLER}))
    write_events(database, [star_event(number) for number in range(1000, 1003)])
    until(lambda: not outbox.pending(database, "records", 10))
    assert consumed_count(database) == 0


@pytest.mark.system
def test_a_worker_monitors_its_queues_and_carries_out_requests(worker: Any, database: Db) -> None:
    bad = star_event(1)
    bad["data"]["minutes"] = None
    write_events(database, [bad, star_event(2)])
    worker()
    snapshot = until(
        lambda: (
            (current := bus_store.load_snapshot(database))
            and current["queues"][0]["dead"]
            and current
        )
    )
    assert snapshot["queues"][0]["letters"][0]["key"] == bad["id"]
    assert database["worker_beats"].find_one({})["relayed_at"]
    by = Identity("a" * 24, "KH0001")
    bus_store.add_request(database, "aside", HANDLER, bad["id"], by, datetime.now(UTC))
    until(lambda: bus_store.load_overview(database).set_aside)
    until(lambda: bus_store.load_overview(database).requests[0]["state"] == "done")
    until(
        lambda: (current := bus_store.load_snapshot(database)) and current["queues"][0]["dead"] == 0
    )


def test_the_relay_finds_events_whose_wake_up_was_lost(
    broker: str, database: Db, monkeypatch: pytest.MonkeyPatch
) -> None:
    @contextmanager
    def mute(_: Db) -> Iterator[Callable[[], None]]:
        yield lambda: time.sleep(0.02)

    monkeypatch.setattr("shared.storage.change_stream.watch_writes", mute)
    monkeypatch.setattr("shared.messaging.relay._ASLEEP_SECONDS", 0.5)
    relay = Relay(database, ["records"], lambda: Connection(broker), idle_seconds=0.01)
    running = threading.Thread(target=relay.run)
    running.start()
    time.sleep(0.4)  # it sleeps now
    write_events(database, [event := star_event(1)])
    assert until(lambda: read_published_events(database)) == [event]
    relay.finish()
    running.join()


def test_a_write_without_an_event_wakes_the_jobs_but_polls_no_outbox(
    broker: str, database: Db, monkeypatch: pytest.MonkeyPatch
) -> None:
    polls = Mock(wraps=outbox.list_pending_collections)
    wake_jobs = Mock()
    monkeypatch.setattr(outbox, "list_pending_collections", polls)
    monkeypatch.setattr("shared.messaging.relay._AWAKE_SECONDS", -1)
    monkeypatch.setattr("shared.storage.change_stream._WAIT_MILLISECONDS", 100)
    relay = Relay(
        database, ["records"], lambda: Connection(broker), idle_seconds=0.01, stirred=wake_jobs
    )
    running = threading.Thread(target=relay.run)
    running.start()
    try:
        until(lambda: polls.called)  # it has opened the stream
        database["replicas"].insert_many([{"_id": number} for number in range(3)])
        until(lambda: wake_jobs.call_count > 3)
        assert polls.call_count == 1
        write_events(database, [event := star_event(1)])
        assert until(lambda: read_published_events(database)) == [event]
    finally:
        relay.finish()
        running.join()


def test_a_relay_polls_instead_of_watching_while_its_consumers_are_in_a_rush(
    broker: str, database: Db, monkeypatch: pytest.MonkeyPatch
) -> None:
    streams: list[Db] = []
    monkeypatch.setattr("shared.storage.change_stream.watch_writes", streams.append)
    monkeypatch.setattr("shared.messaging.relay._AWAKE_SECONDS", 0)
    monkeypatch.setattr("shared.messaging.relay._RUSH_AWAKE_SECONDS", 60)
    relay = Relay(database, ["records"], lambda: Connection(broker), idle_seconds=0.01)
    relay.note_batch(100)
    running = threading.Thread(target=relay.run)
    running.start()
    try:
        write_events(database, [event := star_event(1)])
        assert until(lambda: read_published_events(database)) == [event]
    finally:
        relay.finish()
        running.join()
    assert not streams


def test_an_urgent_relay_stops_watching_while_writes_without_events_keep_coming(
    broker: str, database: Db, monkeypatch: pytest.MonkeyPatch
) -> None:
    streams = Mock(wraps=change_stream.watch_writes)
    rounds = Mock(return_value=True)
    monkeypatch.setattr(change_stream, "watch_writes", streams)
    monkeypatch.setattr("shared.messaging.relay._AWAKE_SECONDS", 0)
    monkeypatch.setattr("shared.messaging.relay._RUSH_AWAKE_SECONDS", 60)
    monkeypatch.setattr("shared.messaging.relay._SHORT_SLEEP_SECONDS", 60)
    relay = Relay(
        database,
        ["records"],
        lambda: Connection(broker),
        idle_seconds=0.01,
        urgent=True,
        leads=rounds,
    )
    running = threading.Thread(target=relay.run)
    running.start()
    try:
        until(lambda: database["records"].insert_one({}) and rounds.call_count > 20)
        assert streams.call_count == 3
    finally:
        write_events(database, [event := star_event(1)])
        published = until(lambda: read_published_events(database))
        relay.finish()
        database["records"].insert_one({})  # ends a sleep
        running.join()
    assert published == [event]


def test_without_a_queue_the_relay_keeps_its_events(amqp_uri: str, database: Db) -> None:
    with Connection(amqp_uri) as connection:
        channel = connection.channel()
        channel.exchange_delete("hours.events")
        topology.exchange("hours")(channel).declare()
    write_events(database, [star_event(1)])
    relay = Relay(database, ["records"], lambda: Connection(amqp_uri), idle_seconds=0.01)
    with pytest.raises(Unroutable):
        relay.pump()
    assert len(outbox.pending(database, "records", 10)) == 1
    assert database[outbox.HISTORY].count_documents({}) == 0


def test_a_relay_killed_before_clearing_the_outbox_archives_each_event_once(
    broker: str, database: Db
) -> None:
    write_events(database, [star_event(number) for number in range(130)])
    outbox.archive_messages(
        database, outbox.build_messages(outbox.pending(database, "records", 1000))
    )
    write_events(database, [star_event(number) for number in range(130, 200)])
    relay = Relay(database, ["records"], lambda: Connection(broker), idle_seconds=0.01)
    while relay.pump():
        pass
    assert not outbox.pending(database, "records", 10)
    volunteer_ids = [event["data"]["volunteer_id"] for event in read_published_events(database)]
    assert sorted(volunteer_ids) == sorted(f"v{number}" for number in range(200))


def test_a_message_carries_up_to_a_hundred_events(broker: str) -> None:
    with Connection(broker) as connection:
        events = [star_event(number) for number in range(100)]
        message = ("hours.events", "hours.star_reached", encode(events), {})
        Publisher(connection).publish([message] * 50)
        until(lambda: connection.channel().queue_declare(HANDLER, passive=True).message_count == 50)
        assert parse_body(connection.channel().basic_get(HANDLER, no_ack=True).body) == events


@pytest.mark.system
def test_a_queue_is_refilled_from_the_event_history(worker: Any, database: Db, broker: str) -> None:
    events = [star_event(number) for number in range(2345)]
    facts = outbox.pack_events(events[:2000])
    facts += [fact for event in events[2000:] for fact in outbox.pack_events([event])]
    # One event at a time, as on a quiet day.
    for alone in (facts[:20], *([fact] for fact in facts[20:])):
        outbox.archive_messages(database, outbox.build_messages([{"outbox": alone}]))
    assert refill(Connection(broker), [HANDLER], lambda _: database) == 2345
    worker()
    until(lambda: consumed_count(database) == 2345)


def test_a_refill_can_be_limited_to_recent_events(database: Db, broker: str) -> None:
    now, day = datetime.now(UTC), timedelta(days=1)
    long_ago = f"{int((now - 2 * day).timestamp()):08x}{'0' * 16}"
    credited = {"type": hours.HoursCredited.type}
    for event in (
        star_event(1) | credited,
        star_event(2) | credited | {"id": long_ago},
        star_event(3) | {"id": "0" * 24},  # of its volunteer and star, not of a time
    ):
        outbox.archive_messages(
            database, outbox.build_messages([{"outbox": outbox.pack_events([event])}])
        )
    assert refill(Connection(broker), [HANDLER], lambda _: database, since=now - day) == 2
    assert refill(Connection(broker), [HANDLER], lambda _: database) == 3
