"""The shifts that a user may see: those whose roster is open to them."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, ShiftView, counter_id
from services.activities.core.programme.domain.staffing import count_missing
from services.activities.core.programme.views import shifts_with_counts
from services.activities.staffing.schedule.domain import ScheduledShift, schedule_shift
from services.activities.staffing.schedule.store import ShiftQuery
from shared.refusal import Invalid
from shared.security.auth import Identity

MAX_SHIFTS = 3_000
MAX_DAYS = 42


class PeriodInvalid(Invalid):
    zh = "结束时间须晚于开始时间，且相隔不超过{days}天。"
    en = "The period must end after it starts, and last at most {days} days."


class PeriodShifts(NamedTuple):
    shifts: list[ScheduledShift]  # soonest first
    is_complete: bool  # False if the period has more than MAX_SHIFTS


def list_shifts(
    caller: Identity,
    since: datetime,
    until: datetime,
    organisation_id: str | None = None,
    *,
    context: Context,
) -> PeriodShifts:
    """Return the shifts that overlap the period, in any state.

    Raises PeriodInvalid, NotFound, OutOfScope.
    """
    if not timedelta() < until - since <= timedelta(days=MAX_DAYS):
        raise PeriodInvalid(field="to", days=MAX_DAYS)
    query = ShiftQuery(since, until, caller.paths("organiser"), caller.holder_id)
    if organisation_id:
        organisation = context.store.replicas.known_organisation(organisation_id)
        caller.must_reach("organiser", organisation["path"])
        query = ShiftQuery(since, until, [organisation["path"]])
    activities = context.store.schedule.list_shifts(query, MAX_SHIFTS + 1)
    now = context.clock()
    rows = _with_counts(activities, context)
    shifts = [schedule_shift(activity, shift, now) for activity, shift in rows]
    return PeriodShifts(shifts[:MAX_SHIFTS], len(shifts) <= MAX_SHIFTS)


def list_short_shifts(
    caller: Identity, since: datetime, until: datetime, *, context: Context
) -> list[ScheduledShift]:
    """Return the short shifts of the period's first MAX_SHIFTS activities, soonest first."""
    query = ShiftQuery(since, until, caller.paths("organiser"), caller.holder_id, is_published=True)
    now = context.clock()
    activities = context.store.schedule.list_activities(query, MAX_SHIFTS)
    understaffed = (
        schedule_shift(activity, shift, now)
        for activity, shift in _with_counts(activities, context)
        if any(map(count_missing, shift["roles"]))
    )
    short = (shift for shift in understaffed if shift.is_short)
    return sorted(short, key=lambda shift: (shift.start, shift.title, shift.shift_id))


def _with_counts(
    activities: list[Activity], context: Context
) -> Iterator[tuple[Activity, ShiftView]]:
    counters = context.store.schedule.get_counts(
        [
            counter_id(shift["shift_id"], role["role_id"])
            for activity in activities
            for shift in activity["shifts"]
            for role in shift["roles"]
        ]
    )
    for activity in activities:
        for shift in shifts_with_counts(activity, counters):
            yield activity, shift
