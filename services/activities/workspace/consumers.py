"""Event handlers of the ``workspace`` group."""

from functools import partial

from services.activities.context import Context
from services.activities.workspace.turnout.operations import count_turnout
from services.activities.workspace.work_handovers.operations.successor import take_over_work
from shared.messaging.batch import Batch, Handler
from shared.replicas.work_handovers import handover_handler


def _on_turnout(context: Context, batch: Batch) -> None:
    count_turnout((event["data"]["activity_id"] for event in batch.events), context=context)


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "activities.take_over_work": handover_handler(
            context.store.database, partial(take_over_work, context=context)
        ),
        "activities.count_turnout": Handler(partial(_on_turnout, context), gathers=True),
    }
