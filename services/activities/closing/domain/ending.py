"""Rules for ending shifts by hand: which shifts end, when, and whether the activity closes.

An early ending moves the shift's end, so every rule that compares it with the clock applies. Shifts
that have not started are never touched.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from services.activities.programme.domain import lifecycle, validation
from services.activities.programme.domain.courses import get_course_terms
from services.activities.programme.domain.not_found import NoSuchShift
from services.activities.programme.domain.records import Activity, ActivityChanges, Ending, Shift
from shared.refusal import Conflict, Invalid

UNDO_HOURS = 24
UNDO_PERIOD = timedelta(hours=UNDO_HOURS)
MAX_PEOPLE = 10_000


class NotStarted(Conflict):
    """Raised when no shift to end has started."""

    zh = "活动或场次尚未开始，不能结束。如不再举办，请取消。"
    en = "This activity or shift has not started, so it cannot be ended. Cancel it instead."


class AlreadyEnded(Conflict):
    """Raised when somebody has ended these shifts already."""

    zh = "已经结束，无需重复操作。"
    en = "This has already been ended."


class EndOutsideShift(Invalid):
    """Raised when the given time of an ending is before the start or in the future."""

    zh = "结束时间须晚于开始时间，且不能晚于现在。"
    en = "The end must be after the start, and cannot be in the future."


class PreviewOutdated(Conflict):
    """Raised when attendance has changed since the preview that the caller saw."""

    zh = "考勤刚有变动，尚未结束。请核对最新的时长后再结束。"
    en = "Attendance has just changed, so nothing was ended. Check the latest hours and try again."


class TooManyToEnd(Conflict):
    """Raised when an ending would write more sign-ups than one transaction should."""

    zh = "超过{maximum}人次，不能一次结束。场次结束后系统会自动签退，届时可直接结项。"
    en = (
        "You cannot end more than {maximum} sign-ups at once. They are checked out automatically "
        "after their shift, and you can close the activity then."
    )


class NoEndingToUndo(Conflict):
    """Raised when the activity was not ended by hand, or too long ago."""

    zh = "只能在{hours}小时内撤销结束；此后请逐条更正考勤。"
    en = "You can only undo an ending within {hours} hours. After that, correct the attendance."


@dataclass(frozen=True, slots=True)
class Scope:
    """The extent of an ending.

    ``shifts`` are those whose attendance it completes, with their planned times. ``remaining`` are
    still running or ahead, and stay as they are.
    """

    shifts: list[Shift]
    remaining: list[Shift]
    at: datetime
    planned_ends: dict[str, datetime]  # of the shifts that nobody has ended yet
    closes: bool

    @property
    def planned_end(self) -> datetime:
        return max(shift["end"] for shift in self.shifts)


def select_shifts(
    activity: Activity, shift_id: str | None, now: datetime
) -> tuple[list[Shift], list[Shift]]:
    """Return the shifts that an ending covers, and those that remain.

    It covers the given shift, or else the running ones, or else the latest. If none remains, it
    covers them all. Raises NoSuchShift, NotStarted.
    """
    active = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    if shift_id and shift_id not in {shift["shift_id"] for shift in active}:
        raise NoSuchShift()
    started = [
        shift for shift in active if shift["start"] < now and shift_id in (None, shift["shift_id"])
    ]
    if not started:
        raise NotStarted()
    chosen = [shift for shift in started if shift["end"] > now]
    chosen = chosen or [max(started, key=lambda shift: shift["end"])]
    remaining = [shift for shift in active if shift["end"] > now and shift not in chosen]
    return chosen if remaining else active, remaining


def decide_scope(
    activity: Activity, shift_id: str | None, at: datetime | None, now: datetime, *, can_close: bool
) -> Scope:
    """Decide an ending. A time after the planned end means the planned end.

    A course that ends early stays open, so that no qualification rests on an ending that may be
    undone. Raises WrongStatus, NoSuchShift, NotStarted, EndOutsideShift, AlreadyEnded.
    """
    lifecycle.check_status(activity, "published", "ended")
    shifts, remaining = select_shifts(activity, shift_id, now)
    planned_ends = {
        shift["shift_id"]: shift["end"]
        for shift in shifts
        if lifecycle.find_ending(activity, shift["shift_id"]) is None
    }
    last_end = max(shift["end"] for shift in shifts)
    planned_end = max(lifecycle.get_planned_end(activity, shift) for shift in shifts)
    is_early_course = get_course_terms(activity) is not None and planned_end > now
    closes = can_close and not remaining and not is_early_course
    if not planned_ends and not closes:
        raise AlreadyEnded()
    if at and not max(shift["start"] for shift in shifts) < at <= now:
        raise EndOutsideShift(field="at")
    return Scope(shifts, remaining, min(at or now, last_end), planned_ends, closes)


def ending_changes(activity: Activity, scope: Scope, ending: Ending) -> ActivityChanges:
    """Return the activity's fields after its shifts have ended, before it is closed."""
    ends = {key: min(end, scope.at) for key, end in scope.planned_ends.items()}
    return {**_with_ends(activity, ends), "endings": [*activity.get("endings", ()), ending]}


def undo_changes(activity: Activity, ending: Ending, now: datetime) -> ActivityChanges:
    """Return the activity's fields as before its last ending. A shift edited since stays."""
    ends = {
        shift["shift_id"]: ending["planned_ends"][shift["shift_id"]]
        for shift in activity["shifts"]
        if shift["shift_id"] in ending["planned_ends"] and shift["end"] == ending["at"]
    }
    changes: ActivityChanges = {**_with_ends(activity, ends), "endings": activity["endings"][:-1]}
    ends_at = changes["ends_at"]
    if activity["status"] == "published" or (ends_at and ends_at > now):
        return {**changes, "status": "published", "ended_at": None}
    return {**changes, "status": "ended", "ended_at": ends_at, "reopened_at": now}


def _with_ends(activity: Activity, ends: Mapping[str, datetime]) -> ActivityChanges:
    shifts: list[Shift] = [
        {**shift, "end": ends.get(shift["shift_id"], shift["end"])} for shift in activity["shifts"]
    ]
    return {"shifts": shifts, **validation.span(shifts)}
