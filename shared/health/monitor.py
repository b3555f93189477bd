"""The worker job that records queue status and carries out dead-letter requests.

bus_store.py describes the snapshots and the requests.
"""

import hashlib
import json
import re
import time
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from shared.health import bus_store
from shared.messaging import dead_letters
from shared.messaging.connection import connection_to
from shared.messaging.dead_letter_reader import BeingRead, count_ready
from shared.messaging.dead_letters import DeadLetter
from shared.observability.logs import logger
from shared.storage import outbox
from shared.storage.mongo import Db, Document
from shared.time.clock import system_clock

POLL_SECONDS = 10.0
MAX_RESENT = 100  # more than 200 failures at once would stop the consumer
_REQUEST_TIMEOUT = timedelta(minutes=10)
_UNSENT = {"outbox.id": {"$exists": True}}
_SAFE_REASONS = (
    "breaks its contract",
    "not an event",
    "not JSON",
    "version ",
    "rejected by the broker",
)
_PERSONAL = re.compile(r"[^\x00-\x7f]+|\d{5,}|\S+@\S+")


class _ReadLetters(NamedTuple):
    """The summaries of a queue's first dead letters, and its length when they were read."""

    queue_length: int
    summaries: list[Document]


class QueueMonitor:
    """The queue monitor, called every few seconds on the leading worker.

    It takes a snapshot periodically and after each request. Failed requests are retried, which is
    safe because handlers ignore duplicate events.
    """

    def __init__(
        self,
        database: Db,
        handlers: Sequence[str],
        outboxes: Sequence[str],
        amqp_uri: str,
    ) -> None:
        self._database = database
        self._handlers = handlers
        self._outboxes = outboxes
        self._amqp_uri = amqp_uri
        self._next_poll = 0.0
        self._letters_by_handler: dict[str, _ReadLetters] = {}

    def __call__(self) -> None:
        requests = bus_store.pending_requests(self._database)
        for request in requests:
            self._run_request(request)
        if requests or time.monotonic() >= self._next_poll:
            self._take_snapshot(refresh=bool(requests))
            self._next_poll = time.monotonic() + POLL_SECONDS

    def _run_request(self, request: Document) -> None:
        now = system_clock()
        try:
            work = self._resend if request["wish"] == "again" else self._set_aside
            count = work(request) if request["handler"] in self._handlers else 0
        except Exception as error:
            logger().warning("request waits", request=request["_id"], reason=error)
            if now - request["at"] > _REQUEST_TIMEOUT:
                bus_store.finish_request(self._database, request, "failed", 0, now)
            return
        bus_store.finish_request(self._database, request, "done", count, now)

    def _resend(self, request: Document) -> int:
        handler = request["handler"]
        key = request["key"]
        limit = dead_letters.MAX_READ if key else MAX_RESENT
        sent = dead_letters.resend(self._database, self._amqp_uri, handler, limit, key)
        # A letter that was set aside is resent only by its key. One without a type is no event.
        stored = bus_store.find_set_aside(self._database, handler, key) if key else []
        events = [json.loads(letter["body"]) for letter in stored if letter["type"]]
        if events:
            dead_letters.send(connection_to(self._amqp_uri), handler, events)
            bus_store.delete_set_aside(self._database, stored)
        return sent + len(events)

    def _set_aside(self, request: Document) -> int:
        moved = 0
        handler = request["handler"]
        with dead_letters.open_dead_letters(
            self._database, self._amqp_uri, handler, dead_letters.MAX_READ
        ) as entries:
            for letter, message in entries:
                if request["key"] in (None, key_of(letter)):
                    details = {"handler": handler, "body": letter.body, "wish": request["_id"]}
                    bus_store.set_aside(
                        self._database, _summarise(letter) | details, system_clock()
                    )
                    message.ack()
                    moved += 1
        return moved

    def _take_snapshot(self, *, refresh: bool) -> None:
        snapshot: Document = {"trouble": None, "queues": []}
        try:
            snapshot["queues"] = self._describe_queues(refresh=refresh) if self._handlers else []
        except Exception as error:
            snapshot["trouble"] = type(error).__name__
            logger().warning("bus not seen", reason=error)
        snapshot["unsent"] = sum(
            self._database[name].count_documents(
                _UNSENT, limit=bus_store.MAX_COUNTED, hint=outbox.FIELD
            )
            for name in outbox.list_pending_collections(self._database, self._outboxes)
        )
        if snapshot["unsent"]:
            snapshot["oldest"] = self._oldest_unsent()
        bus_store.save_snapshot(self._database, snapshot, system_clock())

    def _oldest_unsent(self) -> Document | None:
        """Follow one unsent event until it is published. Not all event ids contain a time."""
        followed: Document | None = (bus_store.load_snapshot(self._database) or {}).get("oldest")
        if followed and self._database[followed["outbox"]].find_one(
            {"outbox.id": followed["id"]}, {"_id": 1}
        ):
            return followed
        for name in self._outboxes:
            if row := self._database[name].find_one(_UNSENT, {"outbox.id": 1}, hint=outbox.FIELD):
                return {"outbox": name, "id": row["outbox"][0]["id"], "since": system_clock()}
        return None

    def _describe_queues(self, *, refresh: bool) -> list[Document]:
        """Return each queue's counts and first dead letters."""
        with connection_to(self._amqp_uri) as connection, connection.channel() as channel:
            queues: list[Document] = [
                {
                    "handler": handler,
                    "waiting": _count_messages(channel, handler),
                    "dead": count_ready(channel, handler),
                }
                for handler in self._handlers
            ]
        for queue in queues:
            letters = self._list_letters(queue["handler"], queue["dead"], refresh=refresh)
            queue |= {"dead": letters.queue_length, "letters": letters.summaries}
        return queues

    def _list_letters(self, handler: str, ready: int, *, refresh: bool) -> _ReadLetters:
        """Return the number of a handler's dead letters, and the summaries of the first ones.

        They are reread only when their number changes or on request, because reading requeues them
        and the broker may limit redeliveries. ``ready`` leaves out those that another reader holds.
        """
        known = self._letters_by_handler.get(handler, _ReadLetters(0, []))
        if ready == known.queue_length and not (refresh and ready):
            return known
        try:
            length = dead_letters.count(self._database, self._amqp_uri, [handler])[handler]
            letters = dead_letters.read(
                self._database, self._amqp_uri, handler, bus_store.MAX_LETTERS
            )
        except BeingRead:
            return _ReadLetters(max(ready, known.queue_length), known.summaries)
        known = _ReadLetters(length, [_summarise(letter) for letter in letters])
        self._letters_by_handler[handler] = known
        return known


def _count_messages(channel: Any, queue: str) -> int:
    return int(channel.queue_declare(queue, passive=True).message_count)


def key_of(letter: DeadLetter) -> str:
    """Return the event's id, or a hash of the body if it has none."""
    event_id: Any = letter.event and letter.event.get("id")
    return (
        event_id
        if isinstance(event_id, str)
        else hashlib.sha256(letter.body.encode()).hexdigest()[:24]
    )


def _summarise(letter: DeadLetter) -> Document:
    """Summarise a dead letter without its body, which may hold personal data."""
    kind: Any = letter.event and letter.event.get("type")
    return {
        "key": key_of(letter),
        "reason": redact_reason(letter.reason),
        "type": str(kind)[:80] if letter.event else None,
        "died_at": _instant(letter.at),
    }


def _instant(text: str) -> datetime | None:
    """Parse the failure time. Messages dead-lettered by the broker have none."""
    try:
        return datetime.fromisoformat(text)
    except ValueError:
        return None


def redact_reason(reason: str) -> str:
    """Redact a failure reason. Only validation errors keep their text; others keep their type."""
    if not reason.startswith(_SAFE_REASONS) and " does not hear " not in reason:
        reason = reason.partition(":")[0]
    return _PERSONAL.sub("…", reason)[:300]
