"""Replicate volunteers and their membership history from the volunteers service's events.

A replica is this service's local copy of another service's record.
"""

from collections.abc import Sequence
from datetime import tzinfo

from services.hours.store import Store
from shared.contracts.envelope import Event


def keep_volunteer(events: Sequence[Event], *, store: Store, zone: tzinfo) -> None:
    """Update the volunteer replicas; events may arrive in any order."""
    store.copies.kept["people"].keep(event["data"] for event in events)
    store.memberships.record(events, zone)
