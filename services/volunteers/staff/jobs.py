"""Scheduled jobs of the ``staff`` group."""

from services.volunteers.context import Context
from services.volunteers.staff.api_keys.operations import revoke_void_keys
from shared.background.following import ANY_FIELD, ChangeFeed
from shared.background.jobs import Job

_KEY_SOURCES = dict.fromkeys(("api_keys", "people", "organisations"), ANY_FIELD)


def jobs(context: Context, feed: ChangeFeed) -> tuple[Job, ...]:
    """Return the group's jobs."""
    follow_keys = feed.follow(_KEY_SOURCES, lambda: revoke_void_keys(context=context))

    def review_keys() -> None:
        # Most offices have no key, and need not follow every write to a profile.
        if not context.store.api_keys.is_empty():
            follow_keys()

    return (Job("revoke_void_keys", 1, review_keys, rest=60, on_any_clock=True),)
