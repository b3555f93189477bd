"""Publish events for organisations that were moved or closed along with an ancestor."""

from services.volunteers.context import Context

BATCH_SIZE = 500
_MAX_BATCHES = 40  # then the job releases its lease and the next run continues


def publish_cascaded_changes(*, context: Context, rounds: int = _MAX_BATCHES) -> int:
    """Publish pending changes in batches and return their number. Safe to interrupt."""
    published = 0
    for _ in range(rounds):
        published += (
            count := context.store.organisations.publish_pending(BATCH_SIZE, context.clock())
        )
        if count < BATCH_SIZE:
            break
    return published
