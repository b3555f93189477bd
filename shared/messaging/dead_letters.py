"""Store, list and resend dead letters.

A letter that one process is reading is hidden from all others until it is requeued.

Functions close the connection that they are given, except ``open_dead_letters``.
"""

import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, NamedTuple, cast

from kombu import Connection

from shared.contracts.catalogue import SUBSCRIPTIONS, dead_letter_queue_name
from shared.contracts.envelope import Event, decode_body, format_instant
from shared.contracts.envelope import parse_body as read_body
from shared.messaging.publisher import OutgoingMessage, Publisher, encode
from shared.messaging.topology import dead_exchange_of
from shared.refusal import NotYet
from shared.time.clock import system_clock

MAX_READ = 10_000
# Reading a dead letter requeues it, and RabbitMQ 4 drops a message after 20 redeliveries. A message
# is republished at this count, which resets it.
_REPUBLISH_AFTER = 10
_READER_WAIT_SECONDS = 5.0
_POLL_SECONDS = 0.05


class QueueLength(NamedTuple):
    ready: int
    being_read: int

    @property
    def total(self) -> int:
        return self.ready + self.being_read


@dataclass(frozen=True, slots=True)
class DeadLetter:
    """One dead letter: ``event`` is None when the body holds no event; ``at`` is RFC 3339.

    The broker dead-letters a whole batch, whose first event is then ``event``.
    """

    handler: str
    reason: str
    at: str
    body: str
    event: Event | None

    @property
    def events(self) -> list[Event]:
        """All the events of the message."""
        return _events_in(self.body)


def publish_dead_letters(
    connection: Connection, handler: str, dead: Sequence[tuple[bytes | str, str]]
) -> None:
    """Publish (body, reason) pairs to the handler's dead-letter queue and wait for confirmation."""
    at = format_instant(system_clock())
    with connection:
        Publisher(connection).publish([_dead_letter_message(handler, *entry, at) for entry in dead])


def is_publishing_blocked(connection: Connection, handler: str) -> bool:
    """Return whether the broker leaves a message unanswered, as it does when its disk is full.

    The probe matches no queue, so nothing is stored if it arrives late.
    """
    probe = OutgoingMessage(dead_exchange_of(handler).name, "probe", b"", {"handler": handler})
    try:
        with connection:
            Publisher(connection).publish([probe])
    except Exception as error:
        return isinstance(error, TimeoutError)
    return False


def _dead_letter_message(handler: str, body: bytes | str, reason: str, at: str) -> OutgoingMessage:
    exchange = dead_exchange_of(handler).name
    payload = body.encode() if isinstance(body, str) else bytes(body)
    headers = {"reason": reason, "at": at, "handler": handler}
    return OutgoingMessage(exchange, dead_letter_queue_name(handler), payload, headers)


def count(connection: Connection) -> dict[str, int]:
    """Return the number of dead letters per handler, including those that are being read."""
    with connection, connection.channel() as channel:
        return {handler: measure_queue(channel, handler).total for handler in SUBSCRIPTIONS}


def measure_queue(channel: Any, handler: str) -> QueueLength:
    """Count a handler's dead letters. A quorum queue reports a consumer for each one being read."""
    declared = channel.queue_declare(dead_letter_queue_name(handler), passive=True)
    return QueueLength(declared.message_count, declared.consumer_count)


def read(connection: Connection, handler: str, limit: int = 100) -> list[DeadLetter]:
    """Return a handler's first dead letters without removing them."""
    with connection, open_dead_letters(connection, handler, limit) as entries:
        return [letter for letter, _ in entries]


def resend(
    connection: Connection, handler: str, limit: int = MAX_READ, event_id: str | None = None
) -> int:
    """Resend dead letters to their handler, removing each once the broker confirms it.

    ``event_id`` selects the message with that event, including the rest of its batch. Bodies that
    are not JSON stay. Returns the number of messages sent.
    """
    sent = 0
    with (
        connection,
        connection.clone() as other,
        open_dead_letters(connection, handler, limit) as entries,
    ):
        publisher = Publisher(other)
        for letter, message in entries:
            events = letter.events
            if any(isinstance(e, dict) and event_id in (None, e.get("id")) for e in events):
                publisher.publish([_resend_message(handler, events)])
                message.ack()
                sent += 1
    return sent


def rewrite(connection: Connection, handlers: Sequence[str], edit: Callable[[str], str]) -> None:
    """Edit the bodies and reasons of all dead letters, removing each once its copy is confirmed.

    Raises NotYet if a letter is out of reach, because another process is reading it.
    """
    with connection, connection.clone() as other:
        publisher = Publisher(other)
        for handler in handlers:
            with open_dead_letters(connection, handler, sys.maxsize) as entries:
                if measure_queue(connection.default_channel, handler).total != len(entries):
                    raise NotYet
                for letter, message in entries:
                    body = edit(letter.body)
                    reason = edit(letter.reason)
                    if (body, reason) != (letter.body, letter.reason):
                        publisher.publish([_dead_letter_message(handler, body, reason, letter.at)])
                        message.ack()


def send(connection: Connection, handler: str, events: Sequence[Event]) -> None:
    """Send events to a single handler."""
    with connection:
        Publisher(connection).publish([_resend_message(handler, event) for event in events])


def _resend_message(handler: str, event: Event | list[Event]) -> OutgoingMessage:
    """Build a resend via the service's own exchange; it may not use the default exchange."""
    body = encode(event if isinstance(event, list) else [event])
    return OutgoingMessage(dead_exchange_of(handler).name, handler, body, {"resent": True})


@contextmanager
def open_dead_letters(
    connection: Connection, handler: str, limit: int
) -> Iterator[list[tuple[DeadLetter, Any]]]:
    """Yield the first dead letters with their messages. Unacknowledged ones are requeued on exit.

    All are taken beforehand, so a resent event that fails again is not repeated.
    """
    with connection.channel() as channel:
        _wait_for_other_readers(channel, handler)
        entries: list[tuple[DeadLetter, Any]] = []
        while len(entries) < limit and (raw := channel.basic_get(dead_letter_queue_name(handler))):
            message = channel.message_to_python(raw)
            entries.append((_parse_dead_letter(handler, message), message))
        try:
            yield entries
        finally:
            _republish_often_read(connection, entries)


def _wait_for_other_readers(channel: Any, handler: str) -> None:
    deadline = time.monotonic() + _READER_WAIT_SECONDS
    while measure_queue(channel, handler).being_read and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)


def _republish_often_read(connection: Connection, entries: list[tuple[DeadLetter, Any]]) -> None:
    publisher = None
    for letter, message in entries:
        deliveries = (message.headers or {}).get("x-delivery-count", 0)
        if deliveries >= _REPUBLISH_AFTER and not message.acknowledged:
            publisher = publisher or Publisher(connection)
            publisher.publish(
                [_dead_letter_message(letter.handler, message.body, letter.reason, letter.at)]
            )
            message.ack()


def _parse_dead_letter(handler: str, message: Any) -> DeadLetter:
    headers = message.headers or {}
    body = message.body
    try:
        body = decode_body(body)
    except ValueError:
        body = body if isinstance(body, str) else bytes(body).decode("utf-8", "replace")
    reason = headers.get("reason") or f"rejected by the broker: {headers.get('x-death')}"
    first = next(iter(_events_in(body)), None)
    return DeadLetter(handler, reason, headers.get("at", ""), body, first)


def _events_in(body: str) -> list[Event]:
    """Parse an event or a batch. A dead letter may lack any key, so read them with get()."""
    try:
        payload = read_body(body)
    except ValueError:
        return []
    events = payload if isinstance(payload, list) else [payload]
    return cast("list[Event]", events) if events and isinstance(events[0], dict) else []
