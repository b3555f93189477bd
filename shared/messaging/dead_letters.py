"""Store, list and resend dead letters.

Functions that read letters take the database of the handler's service, which has the readers'
lease (dead_letter_reader.py), and raise BeingRead if they cannot get it. The others close the
connection that they are given.
"""

import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, cast

from kombu import Connection

from shared.contracts.catalogue import SERVICES, dead_letter_queue_name, handlers_of
from shared.contracts.envelope import Event, decode_body, format_instant
from shared.contracts.envelope import parse_body as read_body
from shared.messaging.dead_letter_reader import BeingRead, Reader, open_reader
from shared.messaging.publisher import OutgoingMessage, Publisher, encode
from shared.messaging.topology import dead_exchange_of
from shared.storage.mongo import Db
from shared.time.clock import system_clock

MAX_READ = 10_000
# Reading a dead letter requeues it, and RabbitMQ 4 drops a message after 20 redeliveries. A message
# is republished at this count, which resets it.
_REPUBLISH_AFTER = 10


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


def count(database: Db, amqp_uri: str, handlers: Sequence[str]) -> dict[str, int]:
    """Return the number of dead letters of each of these handlers, which belong to one service."""
    with open_reader(database, amqp_uri, handlers[0]) as reader:
        return {handler: reader.count(handler) for handler in handlers}


def count_all(database_of: Callable[[str], Db], amqp_uri: str) -> dict[str, int]:
    """Return the number of dead letters of each handler that has any, in all services."""
    return {
        handler: number
        for service in SERVICES
        for handler, number in count(database_of(service), amqp_uri, handlers_of(service)).items()
        if number
    }


def read(database: Db, amqp_uri: str, handler: str, limit: int = 100) -> list[DeadLetter]:
    """Return a handler's first dead letters without removing them."""
    with open_dead_letters(database, amqp_uri, handler, limit) as entries:
        return [letter for letter, _ in entries]


def resend(
    database: Db, amqp_uri: str, handler: str, limit: int = MAX_READ, event_id: str | None = None
) -> int:
    """Resend dead letters to their handler, removing each once the broker confirms it.

    ``event_id`` selects the message with that event, including the rest of its batch. Bodies that
    are not JSON stay. Returns the number of messages sent.
    """
    sent = 0
    with (
        open_reader(database, amqp_uri, handler) as reader,
        _take(reader, handler, limit) as entries,
    ):
        for letter, message in entries:
            events = letter.events
            if any(isinstance(e, dict) and event_id in (None, e.get("id")) for e in events):
                reader.publish(_resend_message(handler, events))
                message.ack()
                sent += 1
    return sent


def rewrite(
    database: Db, amqp_uri: str, handlers: Sequence[str], edit: Callable[[str], str]
) -> None:
    """Edit the bodies and reasons of all dead letters of these handlers, or raise BeingRead.

    ``edit`` must leave its own result unchanged.
    """
    with open_reader(database, amqp_uri, handlers[0]) as reader:
        for handler in handlers:
            # The broker does not confirm a removal, so read an edited queue again to be sure.
            if _edit_queue(reader, handler, edit) and _edit_queue(reader, handler, edit):
                raise BeingRead
        reader.renew()  # proves that no other reader has hidden a letter in the meantime


def _edit_queue(reader: Reader, handler: str, edit: Callable[[str], str]) -> bool:
    """Replace each letter that ``edit`` changes with a copy, and return whether there was one."""
    is_changed = False
    with _take(reader, handler, sys.maxsize) as entries:
        for letter, message in entries:
            body = edit(letter.body)
            reason = edit(letter.reason)
            if (body, reason) != (letter.body, letter.reason):
                reader.publish(_dead_letter_message(handler, body, reason, letter.at))
                message.ack()
                is_changed = True
    return is_changed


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
    database: Db, amqp_uri: str, handler: str, limit: int
) -> Iterator[Iterator[tuple[DeadLetter, Any]]]:
    """Yield the first dead letters with their messages. Acknowledging one removes it."""
    with (
        open_reader(database, amqp_uri, handler) as reader,
        _take(reader, handler, limit) as entries,
    ):
        yield entries


@contextmanager
def _take(reader: Reader, handler: str, limit: int) -> Iterator[Iterator[tuple[DeadLetter, Any]]]:
    def list_entries() -> Iterator[tuple[DeadLetter, Any]]:
        for message in messages:
            reader.renew_if_due()
            yield _parse_dead_letter(handler, message), message

    with reader.take(handler, limit) as messages:
        try:
            yield list_entries()
        finally:
            _republish_often_read(reader, handler, messages)


def _republish_often_read(reader: Reader, handler: str, messages: Sequence[Any]) -> None:
    for message in messages:
        deliveries = (message.headers or {}).get("x-delivery-count", 0)
        if deliveries >= _REPUBLISH_AFTER and not message.acknowledged:
            letter = _parse_dead_letter(handler, message)
            reader.publish(_dead_letter_message(handler, message.body, letter.reason, letter.at))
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
