"""Event handlers of the ``past`` group."""

from services.activities.context import Context
from services.activities.past.back_entries.operations.following import follow_batches
from shared.messaging.batch import Handler


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "activities.follow_batch": Handler(
            lambda batch: follow_batches(batch.events, context=context)
        ),
    }
