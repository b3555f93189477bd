"""Event handlers of the ``casework`` group."""

from services.registers.casework.rights_desk.cases.upkeep import (
    record_alert_deliveries,
    report_account_changes,
)
from services.registers.context import Context
from shared.messaging.batch import Handler


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "registers.watch_desk_accounts": Handler(
            lambda batch: report_account_changes(batch.events, context=context)
        ),
        "registers.record_alert_delivery": Handler(
            lambda batch: record_alert_deliveries(batch.events, context=context)
        ),
    }
