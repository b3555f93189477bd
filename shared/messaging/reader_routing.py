"""Choose which events may also reach the queues of other programs (docs/api/rabbitmq.md).

A reader's queue is bound only to routing keys of its own, such as ``readers.hours.hours_credited``.
The relay gives a message that second key in RabbitMQ's ``BCC`` header, so sharing it takes no
second message. A message without the header reaches only the services.
"""

from itertools import groupby
from typing import Any

from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.contracts.envelope import Event, decode_body, parse_body
from shared.contracts.hours import HoursCorrected, HoursCredited
from shared.messaging.publisher import encode

EVENT_TYPES = (HoursCredited.type, HoursCorrected.type)
"""A reader sees every field of these. Other events hold names, contact details or cases."""


def reader_routing_key(event_type: str) -> str:
    return f"readers.{event_type}"


def address_to_readers(event_type: str, body: bytes) -> list[tuple[bytes, dict[str, Any]]]:
    """Return the body and headers of each message to publish for a batch of events.

    That is one message, unless the batch has hours for family visits, which are never shared. The
    batch [shift, shift, visit, shift] becomes three messages, of which readers get the outer two.
    """
    if event_type not in EVENT_TYPES:
        return [(body, {})]
    to_readers = {"BCC": [reader_routing_key(event_type)]}
    try:
        if VISIT_ACTIVITY_ID not in decode_body(body):  # the usual case, which needs no parsing
            return [(body, to_readers)]
        return [
            (encode(list(events)), {} if is_visit else to_readers)
            for is_visit, events in groupby(parse_body(body), key=_is_visit)
        ]
    except (ValueError, TypeError, KeyError):
        # A damaged batch must not stop the relay. Its consumers make it a dead letter.
        return [(body, {})]


def _is_visit(event: Event) -> bool:
    return bool(event["data"]["activity_id"] == VISIT_ACTIVITY_ID)
