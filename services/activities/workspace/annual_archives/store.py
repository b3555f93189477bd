"""Queries for the annual archive."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import cast

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store import activities
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store import sign_ups
from shared.storage.mongo import Db


def iter_finished(
    database: Db, organisation_ids: Sequence[str], after: datetime
) -> Iterator[Activity]:
    """Yield the outlines of activities that have ended, or were cancelled after they began."""
    query = {
        "status": {"$in": ["ended", "closed", "cancelled"]},
        "ends_at": {"$gt": after},
        "organisation_id": {"$in": organisation_ids},
        "voided": None,
        "$nor": [{"status": "cancelled", "$expr": {"$lte": ["$cancelled_at", "$starts_at"]}}],
    }
    fields = ["title", "status", "organisation_id", "ends_at", "cancelled_at", "held_in"]
    fields += ["starts_at", "series", "duty_id"]
    return cast(Iterator[Activity], database[activities.COLLECTION].find(query, fields))


def list_attendees(database: Db, activity_id: str) -> list[SignUp]:
    """Return the sign-ups with a valid attendance, by shift and volunteer number."""
    query = {"activity_id": activity_id, "intervals.void": False}
    fields = ["volunteer_id", "name", "number", "role", "start", "gives", "intervals"]
    rows = cast(Iterator[SignUp], database[sign_ups.COLLECTION].find(query, fields))
    return sorted(rows, key=lambda row: (row["start"], row["number"] or "", row["_id"]))
