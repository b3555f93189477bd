"""Validate incoming events against their contracts."""

from dataclasses import dataclass

from shared.contracts.catalogue import fault_of
from shared.contracts.envelope import Event


@dataclass(frozen=True, slots=True)
class Heard:
    """A received event. ``fault`` is its validation error, or None if it is valid."""

    event: Event
    fault: str | None


def hear(name: str, event: Event) -> Heard:
    """Validate an event for the handler ``name``."""
    return Heard(event, fault_of(name, event))
