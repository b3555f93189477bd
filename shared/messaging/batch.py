"""Process a batch of events: validate each, run the handler and isolate poison events.

This module is independent of nameko and AMQP, so tests, simulations and replays can deliver events
exactly as the broker does.
"""

from collections.abc import Callable
from dataclasses import dataclass

from bson.errors import BSONError
from pymongo.errors import PyMongoError

from shared.contracts.catalogue import find_event_error
from shared.contracts.envelope import Event
from shared.messaging.outcomes import Done, Hold, Outcome, Poison
from shared.refusal import NotYet, Refusal, TooMany
from shared.storage.faults import is_data_error
from shared.storage.mongo import Busy
from shared.storage.read_cache import cached_reads

# Exceptions that indicate a bad event rather than an infrastructure failure.
_EVENT_ERRORS = (
    Refusal,
    ValueError,
    TypeError,
    LookupError,
    AttributeError,
    ArithmeticError,
    AssertionError,
    RecursionError,
    BSONError,
)


@dataclass(frozen=True, slots=True)
class Batch:
    """Events in order of arrival."""

    events: list[Event]


Work = Callable[[Batch], list[Outcome] | None]


@dataclass(frozen=True, slots=True)
class Handler:
    """An event handler. ``work`` returns one outcome per event, or None if all succeeded.

    Events can be redelivered, so ``work`` must be idempotent. With ``gathers``, the consumer pauses
    for a moment after a batch unless it is behind, trading latency for larger, cheaper batches.
    Set ``urgent`` if somebody's safety depends on the events: health then tolerates little delay.
    """

    work: Work
    gathers: bool = False
    urgent: bool = False


@dataclass(frozen=True, slots=True)
class ReceivedEvent:
    """A received event. ``fault`` is its validation error, or None if it is valid."""

    event: Event
    fault: str | None


def validate_event(name: str, event: Event) -> ReceivedEvent:
    """Validate an event for the handler ``name``."""
    return ReceivedEvent(event, find_event_error(name, event))


def process_events(name: str, handler: Handler, events: list[Event]) -> list[Outcome]:
    """Validate and process events, returning one outcome each. Raises Hold to retry the batch."""
    return process_received(handler, [validate_event(name, event) for event in events])


def process_received(handler: Handler, received: list[ReceivedEvent]) -> list[Outcome]:
    """Process already validated events. Invalid ones become Poison. Raises Hold."""
    valid = [item for item in received if not item.fault]
    outcomes = iter(_run_or_bisect(handler, valid) if valid else ())
    # Put the handler's outcomes back among the invalid events, in the order of arrival.
    return [Poison(item.fault) if item.fault else next(outcomes) for item in received]


def _run_or_bisect(handler: Handler, received: list[ReceivedEvent]) -> list[Outcome]:
    """Run the handler, bisecting the batch on failure until the poison event is isolated.

    A batch that is too large for one transaction is split in the same way. Here the handler fails
    on event "c", and the other three are still processed:

    >>> def work(batch):
    ...     ids = "".join(event["id"] for event in batch.events)
    ...     print("trying", ids)
    ...     if "c" in ids:
    ...         raise ValueError("bad event")
    >>> received = [ReceivedEvent({"id": key}, fault=None) for key in "abcd"]
    >>> [type(outcome).__name__ for outcome in _run_or_bisect(Handler(work), received)]
    trying abcd
    trying ab
    trying cd
    trying c
    trying d
    ['Done', 'Done', 'Poison', 'Done']
    """
    try:
        batch = Batch([item.event for item in received])
        with cached_reads():
            return handler.work(batch) or [Done()] * len(received)
    except Exception as error:
        is_single = len(received) == 1
        is_event_at_fault = _is_event_error(error)
        if is_single and is_event_at_fault:
            return [Poison(f"{type(error).__name__}: {error}"[:500])]
        may_splitting_help = is_event_at_fault or isinstance(error, Busy)
        if is_single or not may_splitting_help:
            raise Hold(f"{type(error).__name__}: {error}") from error
    half = len(received) // 2
    return _run_or_bisect(handler, received[:half]) + _run_or_bisect(handler, received[half:])


def _is_event_error(error: Exception) -> bool:
    """Return whether the event itself caused the error. Other errors are treated as transient."""
    if isinstance(error, PyMongoError):
        return is_data_error(error)
    is_transient = isinstance(error, NotYet | TooMany | OSError)
    return isinstance(error, _EVENT_ERRORS) and not is_transient
