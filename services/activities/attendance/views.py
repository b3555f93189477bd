"""Attendance views for volunteers and staff: check-in state and minutes volunteered."""

from datetime import datetime
from typing import NamedTuple, TypedDict

from services.activities.attendance.domain.check_in_rules import (
    CheckInRules,
    check_in_refusal,
    own_code_refusal,
)
from services.activities.attendance.domain.corrections import NoSuchAttendance, find_interval
from services.activities.programme.views import get_managed_activity
from services.activities.sign_ups.domain.intervals import interval_minutes
from services.activities.sign_ups.domain.records import Interval, SignUp
from services.activities.sign_ups.domain.roster_rows import (
    minutes_credited,
    minutes_present,
    valid_intervals,
)
from services.activities.store import Store
from shared.ids import id_from
from shared.refusal import Refusal
from shared.security.auth import Identity

_MAX_RECENT = 100


class IntervalView(Interval):
    """An attendance interval with its length."""

    minutes: int


class AttendanceSummary(NamedTuple):
    """A sign-up's completed, non-void intervals and their total minutes.

    ``credited`` is None until the hours service reports the credited minutes.
    """

    intervals: list[IntervalView]
    minutes: int
    credited: int | None


class AttendedSignUp(SignUp):
    given: AttendanceSummary  # time volunteered


class CheckInState(TypedDict):
    row: SignUp | None
    since: datetime | None  # the check-in time, if checked in
    refusal: Refusal | None  # why the volunteer cannot proceed


def check_in_state(row: SignUp | None, now: datetime, rules: CheckInRules) -> CheckInState:
    """Return whether the volunteer is checked in and may proceed."""
    if row is not None and row["open"]:
        return {"row": row, "since": row["open"]["at"], "refusal": own_code_refusal(row)}
    refusal = check_in_refusal(row, now, rules)
    if refusal is None and row is not None:
        refusal = own_code_refusal(row)
    return {"row": row, "since": None, "refusal": refusal}


def check_in_state_for_shift(
    shift_id: str, volunteer_id: str, *, store: Store, now: datetime, rules: CheckInRules
) -> CheckInState:
    """Return a volunteer's check-in state for a shift."""
    row = store.sign_ups.get(id_from(shift_id, volunteer_id))
    return check_in_state(row, now, rules)


def summarise_attendance(row: SignUp) -> AttendanceSummary:
    """Summarise the time volunteered on a sign-up."""
    intervals: list[IntervalView] = [
        {**interval, "minutes": interval_minutes(interval)} for interval in valid_intervals(row)
    ]
    return AttendanceSummary(intervals, minutes_present(row), minutes_credited(row))


def get_managed_interval(
    attendance_id: str, by: Identity, *, store: Store
) -> tuple[SignUp, IntervalView]:
    """Return a sign-up and one of its completed intervals, if the caller manages the activity.

    Raises NoSuchAttendance, OutOfScope.
    """
    row = store.attendance.get_by_attendance_id(attendance_id)
    if row is None:
        raise NoSuchAttendance
    get_managed_activity(row["activity_id"], by, store=store)
    interval = find_interval(row, attendance_id)
    return row, {**interval, "minutes": interval_minutes(interval)}


def list_attendance_history(volunteer_id: str, *, store: Store) -> list[AttendedSignUp]:
    """Return a volunteer's latest sign-ups, newest first."""
    rows = store.own_sign_ups.list_latest(volunteer_id, _MAX_RECENT)
    return [{**row, "given": summarise_attendance(row)} for row in rows]
