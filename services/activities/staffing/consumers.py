"""Event handlers of the ``staffing`` group."""

from services.activities.context import Context
from services.activities.staffing.duties.operations.following import follow_calendar
from shared.messaging.batch import Batch, Handler


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""

    def on_calendar(batch: Batch) -> None:
        context.store.calendar.replica.keep([event["data"] for event in batch.events])
        follow_calendar(context=context)

    return {
        "activities.keep_calendar": Handler(on_calendar),
    }
