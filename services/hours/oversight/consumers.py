"""Event handlers of the ``oversight`` group."""

from services.hours.context import Context
from services.hours.core.profile_merges.operations.moves import follow_merges
from services.hours.oversight.corrections.operations.batch_intake import receive_batches
from shared.messaging.batch import Batch, Handler
from shared.storage.pacing import Pace


def handlers(context: Context, import_pace: Pace) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""

    def back_entries(batch: Batch) -> None:
        import_pace.note_live_work()
        receive_batches(batch.events, context=context)
        ids = {line["volunteer_id"] for event in batch.events for line in event["data"]["lines"]}
        # A line may name a duplicate that was merged since the batch was submitted.
        late = context.store.merges.of_duplicates(ids)
        follow_merges([merge.origin for merge in late], context=context)

    return {
        "hours.receive_batch": Handler(back_entries),
    }
