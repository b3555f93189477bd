"""An organiser's activities: the latest ones, and their totals."""

from collections.abc import Sequence
from datetime import datetime
from typing import TypedDict

from services.activities.core.programme.domain.records import Activity, ActivityView
from services.activities.core.programme.domain.staffing import Staffing, count_staffing
from services.activities.core.programme.views import serialise_activities
from services.activities.store import Store
from shared.security.auth import Identity

_MAX_RECENT = 3


class ActivityCounts(TypedDict):
    staffing: Staffing
    shifts: int  # not cancelled
    waiting: int  # waitlisted
    applied: int  # pending approval
    missing: int  # people still needed in the coming shifts
    still_in: int  # not checked out of a finished shift
    forgotten: int  # automatic check-outs to review


class CountedActivity(ActivityView):
    numbers: ActivityCounts


def list_recent(identity: Identity, *, store: Store) -> list[Activity]:
    """Return the caller's latest activities, offered as templates to copy."""
    owner_filter = store.organiser_queries.owner_filter(identity.holder_id, None)
    return store.organiser_queries.list_recent(owner_filter, _MAX_RECENT)


def add_counts(rows: Sequence[Activity], store: Store, now: datetime) -> dict[str, CountedActivity]:
    """Serialise activities with their totals, keyed by id."""
    ids = [row["_id"] for row in rows]
    ended_ids = [row["_id"] for row in rows if row["ends_at"] and row["ends_at"] <= now]
    still_in = store.organiser_queries.count_still_checked_in(ids, now)
    forgotten = store.organiser_queries.count_forgotten_check_outs(ended_ids)
    by_id: dict[str, CountedActivity] = {}
    for activity in serialise_activities(rows, store):
        key = activity["activity_id"]
        shifts = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
        staffing = count_staffing(role for shift in shifts for role in shift["roles"])
        coming = (role for shift in shifts if shift["start"] > now for role in shift["roles"])
        numbers: ActivityCounts = {
            "staffing": staffing,
            "shifts": len(shifts),
            "waiting": staffing.waiting,
            "applied": staffing.applied,
            "missing": count_staffing(coming).missing,
            "still_in": still_in.get(key, 0),
            "forgotten": forgotten.get(key, 0),
        }
        by_id[key] = {**activity, "numbers": numbers}
    return by_id
