"""Fill handlers' queues again from the publishers' histories: a new service learns the past."""

from collections.abc import Callable, Collection, Iterator, Sequence
from datetime import datetime, timedelta
from typing import Any

from kombu import Connection

from shared.contracts.catalogue import HEARS, NEED_THE_PAST, SERVICES
from shared.contracts.envelope import EVENTS_A_MESSAGE, opened, packed
from shared.contracts.hours import StarReached
from shared.messaging.connection import connection_to
from shared.messaging.publisher import Publisher
from shared.storage import kernel, outbox
from shared.storage.mongo import Db
from shared.storage.outbox import Message
from shared.watch import notes
from shared.watch.states import MANY_WAITING, SILENT_AFTER

_MESSAGES_AT_ONCE = 20
_DAY = timedelta(days=1)
_LOST = {"_id": "lost"}
"""In ``bus_seen``: handlers whose queues the broker lost, until they are filled again."""
_ADDED_FIELDS = {"activities.keep_volunteer": ("people", "sex")}
"""Replica fields that earlier releases did not store, by the handler that fills them."""
_UNDATED = {StarReached.type}
"""Their ids are made of what they say, and tell no time."""


def refill(
    connection: Connection,
    handlers: Collection[str],
    database_of: Callable[[str], Db],
    progress: Callable[[int], Any] = lambda _: None,
    since: datetime | None = None,
) -> int:
    """Send each of ``handlers`` all events it hears, or those ``since`` then, oldest first by
    publisher; returns how many.

    ``database_of`` gives a publisher's database by the service's name, ``progress`` hears how many
    were sent so far. What a handler took before is dropped by its keys, so a refill
    that broke off is simply repeated.
    """
    hearers: dict[str, list[str]] = {}
    for handler in handlers:
        for contract in HEARS[handler]:
            hearers.setdefault(contract.type, []).append(handler)
    sent = 0
    with connection:
        publisher = Publisher(connection)
        for service in sorted({kind.split(".", 1)[0] for kind in hearers}):
            mine = [kind for kind in hearers if kind.startswith(service + ".")]
            messages: list[tuple[str, str, bytes, dict[str, Any]]] = []
            for kind, count, body in _full(_past(database_of(service), mine, since)):
                messages += [("", one, body, {"refilled": True}) for one in hearers[kind]]
                sent += count * len(hearers[kind])
                if len(messages) >= _MESSAGES_AT_ONCE:
                    publisher.publish(messages)
                    messages = []
                    progress(sent)
            publisher.publish(messages)
            progress(sent)
    return sent


def without_past(database_of: Callable[[str], Db]) -> list[str]:
    """List the handlers that need a replay: new ones, and those whose replica gained a field."""
    handlers = [handler for handler in NEED_THE_PAST if not _has_run(handler, database_of)]
    for handler, (collection, field) in _ADDED_FIELDS.items():
        replica = database_of(handler.partition(".")[0])[collection]
        if replica.find_one({field: {"$exists": False}}, {"_id": 1}):
            handlers.append(handler)
    return handlers


def note_lost(queues: Collection[str], database_of: Callable[[str], Db]) -> None:
    """Write down which of the missing ``queues`` workers know: the broker lost them, or is new.

    Before they are made anew, so that whoever is cut off then still finds it."""
    for handler in queues:
        if _has_run(handler, database_of):
            seen = database_of(handler.partition(".")[0])[kernel.SEEN]
            seen.update_one(_LOST, {"$addToSet": {"handlers": handler}}, upsert=True)


def restore_lost(amqp_uri: str, database_of: Callable[[str], Db]) -> int:
    """Send again what was in lost queues when a worker last looked: what was younger than a day
    then, and to those who were behind everything. What a handler had taken changes nothing.

    Returns how many events. Ask before the workers start.
    """
    noted = (database_of(service)[kernel.SEEN].find_one(_LOST) for service in SERVICES)
    lost = {handler for one in noted if one for handler in one["handlers"]}
    if not lost:
        return 0
    at = max(seen["at"] for one in SERVICES if (seen := notes.seen(database_of(one))))
    late = behind(database_of, at) & lost
    sent = sum(
        refill(connection_to(amqp_uri), sorted(handlers), database_of, since=since)
        for handlers, since in ((late, None), (lost - late, at - _DAY))
    )
    for service in SERVICES:
        database_of(service)[kernel.SEEN].delete_one(_LOST)
    return sent


def behind(database_of: Callable[[str], Db], at: datetime) -> set[str]:
    """Handlers that may have had something older than a day before them, or dead letters, ``at``
    that time: as their workers saw it then. Ask before the workers start again."""
    found = set[str]()
    for service in SERVICES:
        database = database_of(service)
        seen, beats = notes.seen(database), list(database[kernel.BEATS].find())
        if seen is None or seen["trouble"] or at - seen["at"] > SILENT_AFTER:
            found |= {one for one in HEARS if one.startswith(f"{service}.")}
            continue
        queues = (one for one in seen["queues"] if one["dead"] or one["waiting"] >= MANY_WAITING)
        found |= {one["handler"] for one in queues}
        found |= {
            one for beat in beats for one in (*beat.get("stopped", ()), *beat.get("held", ()))
        }
    return found


def _has_run(handler: str, database_of: Callable[[str], Db]) -> bool:
    seen = notes.seen(database_of(handler.partition(".")[0]))
    return seen is not None and handler in [one["handler"] for one in seen["queues"]]


def _past(database: Db, kinds: Sequence[str], since: datetime | None) -> Iterator[Message]:
    dated = [kind for kind in kinds if since is None or kind not in _UNDATED]
    yield from outbox.kept(database, dated, since)
    yield from outbox.kept(database, [kind for kind in kinds if kind not in dated])


def _full(messages: Iterator[Message]) -> Iterator[tuple[str, int, bytes]]:
    """(type, count, body) of messages: what was published one by one travels together now."""
    small: dict[str, list[Message]] = {}
    for message in messages:
        if message["count"] > EVENTS_A_MESSAGE // 2:
            yield message["type"], message["count"], message["body"]
            continue
        some = small.setdefault(message["type"], [])
        some.append(message)
        if sum(one["count"] for one in some) >= EVENTS_A_MESSAGE:
            yield _joined(small.pop(message["type"]))
    yield from map(_joined, small.values())


def _joined(messages: Sequence[Message]) -> tuple[str, int, bytes]:
    events = ",".join(opened(message["body"])[1:-1] for message in messages)
    return (
        messages[0]["type"],
        sum(message["count"] for message in messages),
        packed(f"[{events}]".encode()),
    )
