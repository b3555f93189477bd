"""HTML pages of the notifications service, one module per topic."""

from services.notifications.context import Context
from services.notifications.pages import health, inbox, preferences, sending
from shared.pages import Pages


def blueprints(context: Context) -> list[Pages]:
    """Build the service's page blueprints."""
    return [
        preferences.pages(context.store),
        sending.pages(context),
        inbox.pages(context),
        health.pages(context.store),
    ]
