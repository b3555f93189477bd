"""Reset the URL of a volunteer's calendar feed, invalidating the old one."""

from dataclasses import dataclass

from services.activities.sign_ups.operations.sign_up import PersonNotYet
from services.activities.store import Store


@dataclass(frozen=True, slots=True)
class RenewCalendar:
    volunteer_id: str


def renew_calendar(message: RenewCalendar, *, store: Store) -> None:
    """Reset the URL. A retry resets it again, which is harmless.

    Raises PersonNotYet if this service has not yet received the volunteer's profile.
    """
    if not store.people.rotate_calendar_key(message.volunteer_id):
        raise PersonNotYet()
