"""Publish messages to RabbitMQ with pipelined publisher confirms."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from amqp.basic_message import Message
from kombu import Connection

from shared.contracts.envelope import (
    CONTENT_ENCODING,
    CONTENT_TYPE,
    ZLIB_PREFIX,
    Event,
    compress_batch,
    serialise_batch,
)


class OutgoingMessage(NamedTuple):
    """A message to publish."""

    exchange: str
    routing_key: str
    body: bytes
    headers: dict[str, Any]


class NotConfirmed(Exception):
    """Raised when the broker refused messages."""


class Unroutable(NotConfirmed):
    """Raised when a message matches no queue, because the topology has not been declared."""


class Publisher:
    """A channel in confirm mode. Not thread-safe.

    ``publish`` sends all messages first and then waits once for all their confirms.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._channel: Any = connection.default_channel
        self._channel.confirm_select()
        self._open: set[int] = set()
        self._refused = 0
        self._returned: list[str] = []
        self._next = 0
        self._channel.events["basic_ack"].add(self._on_ack)
        self._channel.events["basic_nack"].add(self._on_nack)
        self._channel.events["basic_return"].add(self._on_return)

    def publish(self, messages: Sequence[OutgoingMessage]) -> None:
        """Publish durably, and return when all the messages are confirmed.

        Raises Unroutable, NotConfirmed or OSError; then any of them may or may not have arrived.
        """
        self._refused = 0
        self._returned = []
        for exchange, key, body, headers in messages:
            self._next += 1
            self._open.add(self._next)
            self._channel.basic_publish(
                _message(body, headers), exchange=exchange, routing_key=key, mandatory=True
            )
        while self._open:
            self._connection.drain_events()
        if self._returned:
            raise Unroutable(f"no queue for {sorted(set(self._returned))}")
        if self._refused:
            raise NotConfirmed(f"the broker refused {self._refused} messages")

    def _on_ack(self, delivery_tag: int, multiple: bool) -> None:
        if multiple:
            self._open = {tag for tag in self._open if tag > delivery_tag}
        else:
            self._open.discard(delivery_tag)

    def _on_nack(self, delivery_tag: int, multiple: bool) -> None:
        before = len(self._open)
        self._on_ack(delivery_tag, multiple)
        self._refused += before - len(self._open)

    def _on_return(self, _: Any, exchange: str, routing_key: str, __: Any) -> None:
        self._returned.append(f"{exchange} {routing_key}")


def _message(body: bytes, headers: dict[str, Any]) -> Message:
    return Message(
        body,
        content_type=CONTENT_TYPE,
        content_encoding=CONTENT_ENCODING if body.startswith(ZLIB_PREFIX) else "utf-8",
        delivery_mode=2,
        application_headers=headers,
    )


def encode(events: Sequence[Event]) -> bytes:
    """Serialise and compress events of one type into a message body."""
    return compress_batch(serialise_batch(events))
