"""Work out the guided tour's progress from its activity and sign-up, so that nothing is stored.

In the tour, a visitor plays an example organiser and an example volunteer, from starting an
activity to reading its roster. Hours count in whole clock minutes, so some steps wait: after a
check-in at 15:12:40, the check-out waits 20 seconds and earns one minute.

The stages follow the order of ``Stage``. "crediting" waits for the hours service to report the
minutes, "credited" has them, and "roster" follows once the activity is closed. "stopped" is the
exception: the activity was cancelled, or ended without a credit.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta
from math import ceil
from typing import Literal, NamedTuple

from services.activities.context import Context
from services.activities.programme.domain.records import Activity, Shift, required
from services.activities.sign_ups.domain.intervals import interval_minutes
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.roster_rows import valid_intervals
from services.activities.sign_ups.store.sign_ups import LONGEST_SHIFT

_MINUTE = timedelta(minutes=1)
_LENGTH = timedelta(minutes=45)  # less than the hour of night work that the ledger would flag
_MAX_SIGN_UPS = 200

Stage = Literal[
    "start", "sign_up", "check_in", "check_out", "crediting", "credited", "roster", "stopped"
]


class Visit(NamedTuple):
    """One browser's tour: its two accounts, and when it began."""

    organiser_id: str
    volunteer_id: str
    started: datetime


@dataclass(frozen=True, slots=True)
class Progress:
    """The tour's stage. Its next step has to wait ``wait_seconds`` for a new clock minute."""

    stage: Stage
    activity: Activity | None = None
    sign_up: SignUp | None = None
    wait_seconds: int = 0
    credited_minutes: int = 0

    @property
    def shift(self) -> Shift:
        return required(self.activity)["shifts"][0]


def whole_minute(moment: datetime) -> datetime:
    return moment.replace(second=0, microsecond=0)


def propose_end(volunteer_id: str, *, context: Context) -> datetime:
    """Return the end of a shift that starts now, rounded down to five minutes: 15:12 gives 15:55.

    If the volunteer's next shift starts sooner, return that start.
    """
    minute = whole_minute(context.clock())
    usual = minute + _LENGTH - minute.minute % 5 * _MINUTE
    starts = [row["start"] for row in _list_booked(volunteer_id, context) if row["start"] > minute]
    return min([usual, *starts])


def tour_progress(visit: Visit, *, context: Context) -> Progress:
    """Return the stage of the first activity that the organiser has started during the visit."""
    store = context.store
    now = context.clock()
    started = store.activities.list_started_by(visit.organiser_id, since=visit.started)
    if not started:
        return Progress("start", wait_seconds=_wait_until_free(visit.volunteer_id, context))
    activity = started[0]
    shift = activity["shifts"][0]
    sign_up = store.sign_ups.get_for_shift(shift["shift_id"], visit.volunteer_id)
    if sign_up and (progress := _attendance_progress(activity, sign_up, now)):
        return progress
    if activity["status"] != "published" or now >= shift["end"]:
        return Progress("stopped", activity)
    if sign_up is None or sign_up["status"] != "accepted":
        return Progress("sign_up", activity)
    return Progress("check_in", activity, sign_up)


def are_all_credited(progress: Progress, *, context: Context) -> bool:
    """Return whether the hours service has reported the minutes of everyone at the shift."""
    rows = context.store.endings.list_expected([progress.shift["shift_id"]], _MAX_SIGN_UPS, None)
    return all(None not in _list_credits(row) for row in rows)


def _attendance_progress(activity: Activity, sign_up: SignUp, now: datetime) -> Progress | None:
    """Return the stage from the check-in on, or None if no attendance counts.

    ``open`` is a check-in without a check-out. An attendance that earned 0 minutes gives None, so
    the visitor can check in again while the shift lasts.
    """
    if activity["status"] == "cancelled":
        return None
    if sign_up["open"]:
        wait = _seconds_until(whole_minute(sign_up["open"]["at"]) + _MINUTE, now)
        return Progress("check_out", activity, sign_up, wait_seconds=wait)
    credits_ = _list_credits(sign_up)
    if None in credits_:
        return Progress("crediting", activity, sign_up)
    if minutes := sum(filter(None, credits_)):
        stage: Stage = "roster" if activity["status"] == "closed" else "credited"
        return Progress(stage, activity, sign_up, credited_minutes=minutes)
    return None


def _list_credits(row: SignUp) -> list[int | None]:
    """Return each attendance's credited minutes, or None where they are not reported yet.

    An attendance that began and ended within one clock minute is left out.
    """
    return [each.get("credited") for each in valid_intervals(row) if interval_minutes(each)]


def _wait_until_free(volunteer_id: str, context: Context) -> int:
    """Return the seconds to the next minute if the volunteer's shift ended in this one, else 0.

    A new shift starts on the whole minute, and would overlap the one that has just ended.
    """
    now = context.clock()
    minute = whole_minute(now)
    has_just_ended = any(minute < row["end"] <= now for row in _list_booked(volunteer_id, context))
    return _seconds_until(minute + _MINUTE, now) if has_just_ended else 0


def _list_booked(volunteer_id: str, context: Context) -> list[SignUp]:
    since = context.clock() - LONGEST_SHIFT
    rows = context.store.own_sign_ups.list_since(volunteer_id, since, _MAX_SIGN_UPS)
    return [row for row in rows if row["status"] == "accepted"]


def _seconds_until(moment: datetime, now: datetime) -> int:
    return max(ceil((moment - now).total_seconds()), 0)
