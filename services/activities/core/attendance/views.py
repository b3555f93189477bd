"""Attendance views for volunteers and staff: check-in state and minutes volunteered."""

from datetime import datetime
from typing import NamedTuple

from services.activities.core.attendance.domain.check_in_rules import (
    CheckInRules,
)
from services.activities.core.attendance.domain.corrections import NoSuchAttendance, find_interval
from services.activities.core.attendance.domain.scan_readings import Scan
from services.activities.core.attendance.domain.scans import list_due
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.sign_ups.domain.intervals import interval_minutes
from services.activities.core.sign_ups.domain.records import Interval, SignUp
from services.activities.core.sign_ups.domain.roster_rows import (
    minutes_credited,
    minutes_present,
    valid_intervals,
)
from services.activities.core.sign_ups.domain.witnesses import find_own_word_in
from services.activities.store import Store
from shared.security.auth import Identity
from shared.witnesses import OwnWord

_MAX_RECENT = 100


class IntervalView(Interval):
    """An attendance interval with its length."""

    minutes: int


class ManagedInterval(IntervalView):
    """An interval as the page for correcting it shows it."""

    own_word: OwnWord | None  # hours are held until somebody else confirms it


class AttendanceSummary(NamedTuple):
    """A sign-up's completed, non-void intervals and their total minutes.

    ``credited`` is None until the hours service reports the credited minutes.
    """

    intervals: list[IntervalView]
    minutes: int
    credited: int | None


class AttendedSignUp(SignUp):
    given: AttendanceSummary  # time volunteered


def list_due_sign_ups(
    volunteer_id: str, *, store: Store, now: datetime, rules: CheckInRules
) -> list[SignUp]:
    """Return the sign-ups that are open for check-in or check-out, the likeliest first."""
    return list_due(Scan(now, rules, store.sign_ups.list_around([volunteer_id], now, now)))


def summarise_attendance(row: SignUp) -> AttendanceSummary:
    """Summarise the time volunteered on a sign-up."""
    intervals: list[IntervalView] = [
        {**interval, "minutes": interval_minutes(interval)} for interval in valid_intervals(row)
    ]
    return AttendanceSummary(intervals, minutes_present(row), minutes_credited(row))


def get_managed_interval(
    attendance_id: str, by: Identity, *, store: Store
) -> tuple[SignUp, ManagedInterval]:
    """Return a sign-up and one of its completed intervals, if the caller manages the activity.

    Raises NoSuchAttendance, OutOfScope.
    """
    row = store.attendance.get_by_attendance_id(attendance_id)
    if row is None:
        raise NoSuchAttendance
    get_managed_activity(row["activity_id"], by, store=store)
    interval = find_interval(row, attendance_id)
    profile_ids = store.people.profile_ids([row["volunteer_id"]])[row["volunteer_id"]]
    return row, {
        **interval,
        "minutes": interval_minutes(interval),
        "own_word": find_own_word_in(interval, profile_ids),
    }


def list_attendance_history(volunteer_id: str, *, store: Store) -> list[AttendedSignUp]:
    """Return a volunteer's latest sign-ups, newest first."""
    rows = store.own_sign_ups.list_latest(volunteer_id, _MAX_RECENT)
    return [{**row, "given": summarise_attendance(row)} for row in rows]
