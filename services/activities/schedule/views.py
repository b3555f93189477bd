"""The shifts that a user may see: those whose roster is open to them."""

from datetime import datetime

from services.activities.context import Context
from services.activities.programme.domain.records import counter_id
from services.activities.programme.views import shifts_with_counts
from services.activities.schedule.domain import ScheduledShift, schedule_shift
from services.activities.schedule.store import ShiftQuery
from shared.security.auth import Identity

MAX_SHIFTS = 3_000


def list_short_shifts(
    caller: Identity, since: datetime, until: datetime, *, context: Context
) -> list[ScheduledShift]:
    """Return the short shifts among the period's first MAX_SHIFTS, soonest first."""
    query = ShiftQuery(
        since, until, caller.paths("organiser"), caller.volunteer_id, is_published=True
    )
    return [shift for shift in _load_shifts(query, MAX_SHIFTS, context) if shift.is_short]


def _load_shifts(query: ShiftQuery, limit: int, context: Context) -> list[ScheduledShift]:
    activities, now = context.store.schedule.list_shifts(query, limit), context.clock()
    counters = context.store.places.get_many(
        [
            counter_id(shift["shift_id"], role["role_id"])
            for activity in activities
            for shift in activity["shifts"]
            for role in shift["roles"]
        ]
    )
    return [
        schedule_shift(activity, shift, now)
        for activity in activities
        for shift in shifts_with_counts(activity, counters)
    ]
