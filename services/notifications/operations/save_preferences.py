"""Save a volunteer's notification settings: language, email and SMS."""

from services.notifications.domain.people import Preferences
from services.notifications.store import Store


def save_preferences(volunteer_id: str, preferences: Preferences, *, store: Store) -> None:
    """Replace the stored settings. Unset values default to those given at registration."""
    store.people.save_preferences(volunteer_id, preferences)
