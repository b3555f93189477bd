"""Work out a user's progress in the guided tour from their activity and sign-up records."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from math import ceil
from typing import Literal

from services.activities.context import Context
from services.activities.programme.domain.records import Activity
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.sign_ups.store.sign_ups import LONGEST_SHIFT

# The tour's shift has to start late enough to sign up for, and soon enough for an early arrival
# to count. It is short so that several tours fit in a row without overlapping.
_LENGTH_MINUTES = (2, 1)
_LEAD_MINUTES = (*range(8, 16), *range(7, 1, -1))
_EARLY_ARRIVAL = timedelta(minutes=15)  # the hours service's default rule "grace_before"
_MAX_SIGN_UPS = 200

Stage = Literal[
    "publish", "sign_up", "check_in", "check_out", "crediting", "credited", "too_early", "missed"
]


@dataclass(frozen=True, slots=True)
class Progress:
    """The next thing to do. ``wait_seconds`` is the time until a check-out earns a minute."""

    stage: Stage
    activity: Activity | None = None
    sign_up: SignUp | None = None
    wait_seconds: int = 0
    credited_minutes: int = 0


def free_slot(volunteer_id: str, *, context: Context) -> tuple[datetime, datetime]:
    """Return a start and end for the tour's shift that overlap none of the volunteer's shifts.

    If no slot is free, return the preferred one; signing up then explains the overlap.
    """
    now = _whole_minute(context.clock())
    sign_ups = context.store.own_sign_ups.list_since(
        volunteer_id, now - LONGEST_SHIFT, _MAX_SIGN_UPS
    )
    booked = [sign_up for sign_up in sign_ups if sign_up["status"] in ACTIVE_STATUSES]
    slots = [
        (now + timedelta(minutes=lead), now + timedelta(minutes=lead + length))
        for length in _LENGTH_MINUTES
        for lead in _LEAD_MINUTES
    ]
    for start, end in slots:
        if not any(other["start"] < end and start < other["end"] for other in booked):
            return start, end
    return slots[0]


def tour_progress(
    organiser_id: str, volunteer_id: str, started: datetime, *, context: Context
) -> Progress:
    """Return the stage reached in the tour that began at ``started``."""
    now = context.clock()
    activity = context.store.activities.first_published_by(organiser_id, since=started)
    if activity is None:
        return Progress("publish")
    shift = activity["shifts"][0]
    sign_up = context.store.sign_ups.get_for_shift(shift["shift_id"], volunteer_id)
    if sign_up is None or sign_up["status"] == "withdrawn":
        is_open = activity["status"] == "published" and now < shift["start"]
        return Progress("sign_up" if is_open else "missed", activity)
    return _attendance_progress(activity, sign_up, now)


def _attendance_progress(activity: Activity, sign_up: SignUp, now: datetime) -> Progress:
    counts_from = sign_up["start"] - _EARLY_ARRIVAL
    if sign_up["open"]:
        first_minute = _whole_minute(max(sign_up["open"]["at"], counts_from))
        wait = ceil((first_minute + timedelta(minutes=1) - now).total_seconds())
        return Progress("check_out", activity, sign_up, wait_seconds=max(wait, 0))
    credits_ = [interval.get("credited") for interval in sign_up["intervals"]]
    if minutes := sum(filter(None, credits_)):
        return Progress("credited", activity, sign_up, credited_minutes=minutes)
    if None in credits_:
        return Progress("crediting", activity, sign_up)
    if sign_up["status"] != "accepted" or now >= sign_up["end"]:
        return Progress("missed", activity, sign_up)
    return Progress("too_early" if now < counts_from else "check_in", activity, sign_up)


def _whole_minute(moment: datetime) -> datetime:
    return moment.replace(second=0, microsecond=0)
