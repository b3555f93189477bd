"""Event handlers of the ``workspace`` group."""

from functools import partial

from services.registers.context import Context
from services.registers.workspace.work_handovers.cases import take_over_work
from shared.messaging.batch import Handler
from shared.replicas.work_handovers import handover_handler


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "registers.take_over_work": handover_handler(
            context.store.database, partial(take_over_work, context=context)
        ),
    }
