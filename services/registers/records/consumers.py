"""Event handlers of the ``records`` group."""

from services.registers.context import Context
from services.registers.records.awards.cases.service_summaries import update_nominations
from shared.messaging.batch import Handler


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "registers.update_nominations": Handler(
            lambda batch: update_nominations(batch.events, context=context)
        ),
    }
