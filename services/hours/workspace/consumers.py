"""Event handlers of the ``workspace`` group."""

from functools import partial

from services.hours.context import Context
from services.hours.workspace.work_handovers.operations import take_over_work
from shared.messaging.batch import Handler
from shared.replicas.work_handovers import handover_handler


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "hours.take_over_work": handover_handler(
            context.store.database, partial(take_over_work, store=context.store)
        ),
    }
