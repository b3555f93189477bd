"""Rules for ending shifts by hand: which shifts end, when, and whether the activity closes.

An early ending moves the shift's end, so every rule that compares it with the clock applies. Shifts
that have not started are never touched.

An activity goes from "published" to "ended" (its shifts are over) to "closed" (its results are
filed). Its ``endings`` list each ending by hand, oldest first. An ``Ending`` has the check-out time
``at``, and ``planned_ends``: the ends that an undo restores, by shift id. To void an activity is to
annul it afterwards.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from services.activities.core.programme.domain import lifecycle, validation
from services.activities.core.programme.domain.courses import get_course_terms
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    Ending,
    Shift,
)
from shared.refusal import Conflict, Invalid, NotYet

UNDO_HOURS = 24
UNDO_PERIOD = timedelta(hours=UNDO_HOURS)
MAX_PEOPLE = 10_000


class NotStarted(Conflict):
    zh = "活动或场次尚未开始，不能结束。如不再举办，请取消。"
    en = "This activity or shift has not started, so it cannot be ended. Cancel it instead."


class AlreadyEnded(Conflict):
    zh = "活动或场次已经结束，无需重复操作。"
    en = "This activity or shift has already been ended."


class EndOutsideShift(Invalid):
    zh = "结束时间须晚于开始时间，且不能晚于现在。"
    en = "The end must be after the start, and cannot be in the future."


class PreviewOutdated(Conflict):
    zh = "考勤刚有变动，因此活动尚未结束。请核对最新的时长，再点一次“结束并记录时长”。"
    en = "Attendance has just changed, so nothing was ended. Check the latest hours and try again."


class TooManyToEnd(Conflict):
    """Raised when an ending would write more sign-ups than one transaction should."""

    zh = "名单超过{maximum}人次，不能手动结束。场次结束后系统会自动签退，届时直接结项即可。"
    en = (
        "You cannot end more than {maximum} sign-ups at once. They are checked out automatically "
        "after their shift, and you can close the activity then."
    )


class NoEndingToUndo(Conflict):
    """Raised when the ending was too long ago. Its subclasses have the same problem type."""

    zh = "结束活动后{hours}小时内才能撤销。如有错误，请逐条更正考勤。"
    en = (
        "You can undo ending an activity only within {hours} hours. Correct the attendance "
        "records instead."
    )


class NotEndedByHand(NoEndingToUndo):
    problem_type = NoEndingToUndo.problem_type
    zh = "无需撤销：没有人手动结束过该活动，或已经撤销过。"
    en = "Nobody ended this activity by hand, or the ending has already been undone."


class VoidSinceEnding(NoEndingToUndo):
    problem_type = NoEndingToUndo.problem_type
    zh = "该活动已作废。请先恢复活动，再撤销结束。"
    en = "This activity is void. Restore it before you undo the ending."


class CancelledSinceEnding(NoEndingToUndo):
    problem_type = NoEndingToUndo.problem_type
    zh = "该活动已取消，不能撤销结束。"
    en = "This activity has been cancelled, so its ending cannot be undone."


class ClosedSinceEnding(NoEndingToUndo):
    problem_type = NoEndingToUndo.problem_type
    zh = "该活动已另行结项。请先撤销结项，再撤销结束。"
    en = "This activity has been closed since. Reopen it before you undo the ending."


class StillRestoring(NotYet):
    zh = "正在恢复该活动的考勤，请稍后重试。"
    en = "This activity's attendance is still being restored. Try again in a moment."


def require_undoable_ending(activity: Activity, now: datetime) -> Ending:
    """Return the last ending. Raises the NoEndingToUndo that names the obstacle."""
    if ending := lifecycle.undoable_ending(activity, now):
        return ending
    if not activity.get("endings"):
        raise NotEndedByHand()
    if now > activity["endings"][-1]["undo_until"]:
        raise NoEndingToUndo(hours=UNDO_HOURS)
    if activity.get("voided"):
        raise VoidSinceEnding()
    raise CancelledSinceEnding() if activity["status"] == "cancelled" else ClosedSinceEnding()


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
    # ``last_end`` reflects earlier endings by hand, while ``planned_end`` is the end before them.
    last_end = max(shift["end"] for shift in shifts)
    planned_end = max(lifecycle.get_planned_end(activity, shift) for shift in shifts)
    is_early_course = get_course_terms(activity) is not None and planned_end > now
    closes = can_close and not remaining and not is_early_course
    # Shifts that are all ended can still be "ended" again, in order to close the activity.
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
    # The planned end has passed too, so the activity is no longer closed, but stays ended.
    return {**changes, "status": "ended", "ended_at": ends_at, "reopened_at": now}


def _with_ends(activity: Activity, ends: Mapping[str, datetime]) -> ActivityChanges:
    shifts: list[Shift] = [
        {**shift, "end": ends.get(shift["shift_id"], shift["end"])} for shift in activity["shifts"]
    ]
    return {"shifts": shifts, **validation.span(shifts)}
