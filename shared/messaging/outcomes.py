"""The possible outcomes of processing an event."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Done:
    """The event was processed, now or on an earlier delivery."""


@dataclass(frozen=True, slots=True)
class Poison:
    """The event can never be processed and goes to the dead-letter queue with this reason."""

    reason: str


Outcome = Done | Poison


class Hold(Exception):
    """Raised on a transient failure, so that the whole batch is retried after a delay."""
