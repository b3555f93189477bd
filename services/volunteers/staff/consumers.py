"""Event handlers of the ``staff`` group."""

from services.volunteers.context import Context
from services.volunteers.staff.api_keys.operations import log_key_uses
from shared.messaging.batch import Handler


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "volunteers.log_key_use": Handler(
            lambda batch: log_key_uses(batch.events, context=context)
        ),
    }
