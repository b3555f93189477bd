"""Event handlers of the ``benefits`` group."""

from services.hours.benefits.certificates.operations.revocation import supersede_certificates
from services.hours.benefits.recognition.cases.awards import handle_award_events
from services.hours.context import Context
from shared.messaging.batch import Handler


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "hours.serve_awards": Handler(
            lambda batch: handle_award_events(batch.events, context=context)
        ),
        "hours.supersede_certificates": Handler(
            lambda batch: supersede_certificates(batch.events, store=context.store)
        ),
    }
