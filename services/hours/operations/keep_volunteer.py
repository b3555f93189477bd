"""Replicate volunteers and their registration dates from the volunteers service's events.

A replica is this service's local copy of another service's record.
"""

from collections.abc import Sequence
from datetime import datetime

from services.hours.store import Store
from shared.contracts.envelope import Event
from shared.contracts.volunteers import VolunteerRegistered


def keep_volunteer(events: Sequence[Event], *, store: Store) -> None:
    """Update the volunteer replicas; events may arrive in any order."""
    store.copies.kept["people"].keep(event["data"] for event in events)
    store.people.save_registrations(
        (event["data"]["volunteer_id"], datetime.fromisoformat(event["time"]))
        for event in events
        if event["type"] == VolunteerRegistered.type
    )
