"""The transactional outbox: each document embeds its unpublished events, saved in the same write.

A document's ``outbox`` field holds entries until the relay has published them. Views omit
this field. Published messages move to the collection ``outbox_history``, from which events are
replayed for a new service or a lost queue.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Final, TypedDict, TypeVar, cast

from pymongo import ASCENDING, IndexModel

from shared.context import request_id
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import (
    BYTES_PER_MESSAGE,
    EVENTS_PER_MESSAGE,
    Contract,
    Event,
    compress_batch,
    decode_body,
    new_event,
    parse_body,
    serialise_batch,
)
from shared.contracts.hours import StarReached
from shared.ids import id_from, new_id
from shared.observability import traces
from shared.storage.mongo import Db, Document, without_snapshots
from shared.storage.writes import insert_new

Item = TypeVar("Item")

FIELD: Final = "outbox"
HISTORY = "outbox_history"
UNDATED = {StarReached.type}
"""Event types whose ids derive from their content and so carry no timestamp."""
_MESSAGE_SPAN = timedelta(days=1)
"""How much later than a message's id its events can be. The id is that of the first event."""


class OutboxEntry(TypedDict):
    """Unpublished events of one type that were written together."""

    id: str  # id of the first event
    type: str
    count: int
    body: str | bytes  # one event as JSON text, or several as a compressed batch


class PendingRecord(TypedDict):
    """A document with unpublished events, reduced to the fields that the relay reads."""

    _id: Any
    outbox: list[OutboxEntry]


class Message(TypedDict):
    """A batch of events of one type, as published and as stored in the history."""

    _id: str  # starts with the id of the first event, so it sorts by time
    type: str
    count: int
    body: bytes  # a compressed batch


def outbox_entry(
    contract: type[Contract], subject: str, data: Mapping[str, Any], *, at: datetime
) -> OutboxEntry:
    """Build an outbox entry with one validated event about the record ``subject``."""
    event = new_event(
        CONTRACTS[contract.type],
        subject,
        data,
        event_id=new_id(),
        at=at,
        request_id=request_id.get(),
    )
    return pack_events([event])[0]


def pack_events(events: Iterable[Event]) -> list[OutboxEntry]:
    """Group events into outbox entries by type, in order, up to one message's worth each."""
    by_type: dict[str, list[Event]] = {}
    for event in events:
        by_type.setdefault(event["type"], []).append(event)
    return [
        _pack_entry(part, batch)
        for group in by_type.values()
        for part, batch in _split_into_messages(group, _serialise_traced)
    ]


def _split_into_messages(
    items: Sequence[Item], serialise: Callable[[Sequence[Item]], bytes]
) -> Iterator[tuple[Sequence[Item], bytes]]:
    """Yield, in order, runs of events that are few and small enough for a message, with their JSON.

    An event that is larger than BYTES_PER_MESSAGE goes alone.
    """
    for start in range(0, len(items), EVENTS_PER_MESSAGE):
        part = items[start : start + EVENTS_PER_MESSAGE]
        batch = serialise(part)
        if len(batch) <= BYTES_PER_MESSAGE or len(part) == 1:
            yield part, batch
        else:
            half = len(part) // 2
            yield from _split_into_messages(part[:half], serialise)
            yield from _split_into_messages(part[half:], serialise)


def _serialise_traced(events: Sequence[Event]) -> bytes:
    if traces.tracer:
        traces.stamp(events)
    return serialise_batch(events)


def _pack_entry(events: Sequence[Event], batch: bytes) -> OutboxEntry:
    body = compress_batch(batch) if len(events) > 1 else batch[1:-1].decode()
    return {"id": events[0]["id"], "type": events[0]["type"], "count": len(events), "body": body}


def unpack_events(entries: Iterable[OutboxEntry]) -> list[Event]:
    """Return the events in these outbox entries, in order."""
    batches = (entry["body"] if entry["count"] > 1 else _json_array([entry]) for entry in entries)
    return [event for batch in batches for event in parse_body(batch)]


def _json_array(entries: Iterable[OutboxEntry]) -> str:
    """Join single-event entries into a batch."""
    return f"[{','.join(decode_body(entry['body']) for entry in entries)}]"


def outbox_index() -> IndexModel:
    """Return the relay's partial index, which covers only records with unpublished events."""
    return IndexModel(
        [(f"{FIELD}.id", ASCENDING)],
        name="outbox",
        partialFilterExpression={f"{FIELD}.id": {"$exists": True}},
    )


def pending(database: Db, collection: str, limit: int) -> list[PendingRecord]:
    """Return a batch of records with unpublished events, oldest first."""
    unpublished = {f"{FIELD}.id": {"$exists": True}}
    rows = database[collection]
    cursor = rows.find(unpublished, {FIELD: 1}, limit=limit, batch_size=limit + 1, hint=FIELD)
    return list(cast("Iterable[PendingRecord]", cursor))


def list_pending_collections(database: Db, collections: Sequence[str]) -> list[str]:
    """Return the collections that have unpublished events, in one round trip."""
    if not collections:
        return []

    def probe(collection: str) -> list[Document]:
        return [
            {"$match": {f"{FIELD}.id": {"$exists": True}}},
            {"$limit": 1},
            {"$project": {"_id": {"$literal": collection}}},
        ]

    first, *others = collections
    unions = [{"$unionWith": {"coll": name, "pipeline": probe(name)}} for name in others]
    return [row["_id"] for row in database[first].aggregate([*probe(first), *unions])]


def build_messages(records: Iterable[PendingRecord]) -> list[Message]:
    """Convert the records' outbox entries to messages, with deterministic ids.

    An entry with several events is one message. Single events are batched by type.
    """
    single: dict[str, list[OutboxEntry]] = {}
    result = []
    for entry in (entry for record in records for entry in record[FIELD]):
        if entry["count"] > 1:
            result.append(_message([entry], cast(bytes, entry["body"])))
        else:
            single.setdefault(entry["type"], []).append(entry)
    for entries in single.values():
        for part, batch in _split_into_messages(entries, lambda run: _json_array(run).encode()):
            result.append(_message(part, compress_batch(batch)))
    return result


def _message(entries: Sequence[OutboxEntry], body: bytes) -> Message:
    ids = [entry["id"] for entry in entries]
    events = sum(entry["count"] for entry in entries)
    key = f"{ids[0]}-{id_from(*ids)}"
    return {"_id": key, "type": entries[0]["type"], "count": events, "body": body}


def archive_messages(database: Db, published: Sequence[Message]) -> None:
    """Add published messages to the history, ignoring duplicates."""
    insert_new(database[HISTORY], [dict(message) for message in published])


def clear(database: Db, collection: str, records: Sequence[PendingRecord]) -> None:
    """Remove published and archived entries from their records."""
    entry_ids = [entry["id"] for record in records for entry in record[FIELD]]
    # Pull by id, because a request may have added another entry since the records were read.
    database[collection].update_many(
        {"_id": {"$in": [record["_id"] for record in records]}},
        {"$pull": {FIELD: {"id": {"$in": entry_ids}}}},
    )


def first_id_at(moment: datetime) -> str:
    """Return the lower bound of the ids that were issued at or after ``moment``."""
    # An ObjectId starts with its Unix time as eight hexadecimal digits.
    return f"{int(moment.timestamp()):08x}"


def archived_messages(
    database: Db, types: Sequence[str], since: datetime | None = None
) -> Iterator[Message]:
    """Yield the archived messages of these types, oldest first, optionally from ``since``.

    An event can appear in two messages if a relay crashed before clearing the outbox.
    """
    query: Document = {"type": {"$in": list(types)}}
    if since:
        query["_id"] = {"$gte": first_id_at(since)}
    cursor = without_snapshots(database)[HISTORY].find(query, batch_size=100)
    yield from cast("Iterable[Message]", cursor.sort("_id", ASCENDING))


def history(database: Db, types: Sequence[str], since: datetime | None = None) -> Iterator[Event]:
    """Yield every published event of these types once, oldest message first.

    ``since`` skips earlier events, and cannot be used with ``UNDATED`` types.
    Deduplication needs about 100 MB of memory per million events.
    """
    seen: set[str] = set()
    first_id = first_id_at(since) if since else ""
    for message in archived_messages(database, types, since - _MESSAGE_SPAN if since else None):
        for event in parse_body(message["body"]):
            if event["id"] >= first_id and event["id"] not in seen:
                seen.add(event["id"])
                yield event
