"""Replay events from the publishers' histories, for new handlers and lost queues.

A handler's name, such as ``activities.keep_volunteer``, starts with its service and is also the
name of its queue. An event's type starts with its publisher, as in "hours.hours_credited".
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from datetime import datetime, timedelta

from kombu import Connection

from shared.contracts.catalogue import REPLAY_HANDLERS, SERVICES, SUBSCRIPTIONS
from shared.contracts.envelope import (
    BYTES_PER_MESSAGE,
    EVENTS_PER_MESSAGE,
    compress_batch,
    decode_body,
)
from shared.health import bus_store
from shared.health.states import BACKLOG_THRESHOLD, UNRESPONSIVE_AFTER
from shared.messaging.connection import connection_to
from shared.messaging.publisher import OutgoingMessage, Publisher
from shared.storage import kernel, outbox
from shared.storage.mongo import Db, Document
from shared.storage.outbox import Message

_BATCH_SIZE = 20
_DAY = timedelta(days=1)
_LOST = {"_id": "lost"}
"""The ``bus_seen`` document that lists handlers whose lost queues await a replay."""
_MISSING = {"$exists": False}
_REVERSAL_WITHOUT_CAUSE = {
    "journal_id": {"$regex": "[13579]$"},  # the journals with odd numbers are reversals
    "checked_in_by": {"$ne": "back_entry"},
    "void": False,
    "is_withheld": _MISSING,
}
_INCOMPLETE_ROWS: dict[str, tuple[str, Document]] = {
    "activities.keep_volunteer": ("people", {"sex": _MISSING}),
    "activities.keep_credit": ("sign_ups", {"intervals": {"$elemMatch": _REVERSAL_WITHOUT_CAUSE}}),
    "registers.keep_volunteer": ("people", {"team_ids": _MISSING}),
    "registers.keep_organisation": ("organisations", {"states": _MISSING}),
}
"""The collection and query of the rows that lack a newer field, by the handler that fills it."""


def refill(
    connection: Connection,
    handlers: Collection[str],
    database_of: Callable[[str], Db],
    since: datetime | None = None,
) -> int:
    """Replay the handlers' events, oldest first per publisher, and return the number sent.

    ``since`` skips older events. ``database_of`` returns a service's database. Handlers ignore
    duplicates, so an interrupted replay can be rerun.
    """
    subscribers: dict[str, list[str]] = {}
    for handler in handlers:
        for contract in SUBSCRIPTIONS[handler]:
            subscribers.setdefault(contract.type, []).append(handler)
    sent = 0
    with connection:
        publisher = Publisher(connection)
        for service in sorted({kind.split(".", 1)[0] for kind in subscribers}):
            event_types = [kind for kind in subscribers if kind.startswith(service + ".")]
            messages: list[OutgoingMessage] = []
            for kind, count, body in _rebatch(
                _read_history(database_of(service), event_types, since)
            ):
                # The default exchange, "", delivers to this queue alone, not to other subscribers.
                messages += [
                    OutgoingMessage("", queue, body, {"refilled": True})
                    for queue in subscribers[kind]
                ]
                sent += count * len(subscribers[kind])
                if len(messages) >= _BATCH_SIZE:
                    publisher.publish(messages)
                    messages = []
            publisher.publish(messages)
    return sent


def handlers_needing_replay(database_of: Callable[[str], Db]) -> list[str]:
    """List the handlers that need a replay: new ones, and those whose replica gained a field."""
    handlers = [handler for handler in REPLAY_HANDLERS if not has_run(handler, database_of)]
    for handler, (collection, query) in _INCOMPLETE_ROWS.items():
        replica = database_of(handler.partition(".")[0])[collection]
        if replica.find_one(query, {"_id": 1}):
            handlers.append(handler)
    return [*dict.fromkeys(handlers)]


def record_lost_queues(queues: Collection[str], database_of: Callable[[str], Db]) -> None:
    """Record which of the missing ``queues`` existed before and were therefore lost.

    Call this before recreating them, so that the loss is still known after an interruption.
    """
    for handler in queues:
        if has_run(handler, database_of):
            bus_status = database_of(handler.partition(".")[0])[kernel.BUS_STATUS]
            bus_status.update_one(_LOST, {"$addToSet": {"handlers": handler}}, upsert=True)


def restore_lost(amqp_uri: str, database_of: Callable[[str], Db]) -> int:
    """Replay events to lost queues and return the number sent. Call before the workers start.

    The replay starts a day before the workers last checked the queues. Handlers that were lagging
    get the full history.
    """
    records = (database_of(service)[kernel.BUS_STATUS].find_one(_LOST) for service in SERVICES)
    lost = {handler for record in records if record for handler in record["handlers"]}
    if not lost:
        return 0
    at = max(
        snapshot["at"]
        for service in SERVICES
        if (snapshot := bus_store.load_snapshot(database_of(service)))
    )
    late = lagging_handlers(database_of, at) & lost
    sent = sum(
        refill(connection_to(amqp_uri), sorted(handlers), database_of, since=since)
        for handlers, since in ((late, None), (lost - late, at - _DAY))
    )
    for service in SERVICES:
        database_of(service)[kernel.BUS_STATUS].delete_one(_LOST)
    return sent


def lagging_handlers(database_of: Callable[[str], Db], at: datetime) -> set[str]:
    """Return the handlers that may have had dead letters or over a day's backlog at time ``at``.

    Uses the workers' last status records, so call it before they restart.
    """
    lagging = set[str]()
    for service in SERVICES:
        database = database_of(service)
        snapshot = bus_store.load_snapshot(database)
        # A worker's heartbeat lists the handlers that have "stopped" after too many failures, and
        # those that are "held": retrying an event. Either kind may be far behind.
        heartbeats = list(database[kernel.HEARTBEATS].find())
        if snapshot is None or snapshot["trouble"] or at - snapshot["at"] > UNRESPONSIVE_AFTER:
            lagging |= {handler for handler in SUBSCRIPTIONS if handler.startswith(f"{service}.")}
            continue
        queues = (
            queue
            for queue in snapshot["queues"]
            if queue["dead"] or queue["waiting"] >= BACKLOG_THRESHOLD
        )
        lagging |= {queue["handler"] for queue in queues}
        lagging |= {
            handler
            for heartbeat in heartbeats
            for handler in (*heartbeat.get("stopped", ()), *heartbeat.get("held", ()))
        }
    return lagging


def has_run(handler: str, database_of: Callable[[str], Db]) -> bool:
    """Return whether a worker has reported on the handler's queue."""
    snapshot = bus_store.load_snapshot(database_of(handler.partition(".")[0]))
    return snapshot is not None and handler in [queue["handler"] for queue in snapshot["queues"]]


def _read_history(database: Db, kinds: Sequence[str], since: datetime | None) -> Iterator[Message]:
    """Yield stored messages. ``since`` cannot filter UNDATED types, whose ids hold no time."""
    dated = [kind for kind in kinds if since is None or kind not in outbox.UNDATED]
    yield from outbox.archived_messages(database, dated, since)
    yield from outbox.archived_messages(database, [kind for kind in kinds if kind not in dated])


def _rebatch(messages: Iterator[Message]) -> Iterator[tuple[str, int, bytes]]:
    """Yield (type, count, body), merging small messages of one type into batches."""
    small: dict[str, list[Message]] = {}
    for message in messages:
        if not _is_small(message):
            yield message["type"], message["count"], message["body"]
            continue
        batch = small.setdefault(message["type"], [])
        batch.append(message)
        if sum(part["count"] for part in batch) >= EVENTS_PER_MESSAGE:
            yield _merge(small.pop(message["type"]))
    yield from map(_merge, small.values())


def _is_small(message: Message) -> bool:
    """Check that a message's worth of such messages would not be too large."""
    if message["count"] > EVENTS_PER_MESSAGE // 2:
        return False
    return len(decode_body(message["body"]).encode()) <= BYTES_PER_MESSAGE // EVENTS_PER_MESSAGE


def _merge(messages: Sequence[Message]) -> tuple[str, int, bytes]:
    # Each body is a JSON array. Without their brackets, they can be joined unparsed.
    events = ",".join(decode_body(message["body"])[1:-1] for message in messages)
    return (
        messages[0]["type"],
        sum(message["count"] for message in messages),
        compress_batch(f"[{events}]".encode()),
    )
