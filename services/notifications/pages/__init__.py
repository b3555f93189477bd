"""HTML pages of the notifications service, one module per topic."""

from services.notifications.context import Context
from services.notifications.pages import channel_settings, health, inbox, preferences
from shared.pages import Pages


def blueprints(context: Context) -> list[Pages]:
    """Build the service's page blueprints."""
    return [
        preferences.pages(context.store),
        channel_settings.pages(context),
        inbox.pages(context),
        health.pages(context.store),
    ]
