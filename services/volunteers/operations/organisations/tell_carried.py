"""Publish events for organisations that were moved or closed along with an ancestor."""

from services.volunteers.context import Context

STEP = 500
_ROUNDS = 40  # then the job releases its lease and the next run continues


def tell_carried(*, context: Context, rounds: int = _ROUNDS) -> int:
    """Publish pending changes in batches and return their number. Safe to interrupt."""
    published = 0
    for _ in range(rounds):
        published += (count := context.store.organisations.tell(STEP, context.clock()))
        if count < STEP:
            break
    return published
