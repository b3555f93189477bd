"""Validate incoming events against their contracts."""

from dataclasses import dataclass

from shared.contracts.catalogue import find_event_error
from shared.contracts.envelope import Event


@dataclass(frozen=True, slots=True)
class ReceivedEvent:
    """A received event. ``fault`` is its validation error, or None if it is valid."""

    event: Event
    fault: str | None


def validate_event(name: str, event: Event) -> ReceivedEvent:
    """Validate an event for the handler ``name``."""
    return ReceivedEvent(event, find_event_error(name, event))
