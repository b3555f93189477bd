"""Rules for an activity's status changes, and for undoing its last edit or cancellation.

An activity is published, then cancelled or ended, then closed. An undo has a time limit.

Staff can end shifts by hand, as at 10:30 instead of the planned 11:00. Such an ending can also
close the activity, and has its own undo. An edit's undo uses the old values, which the activity
stores in ``before``.

An ending has ``at`` (the actual end), ``planned_ends`` (by shift id), ``undo_until`` and ``closed``
(it also closed the activity). A shift's ``cancelled`` is the reason, or None. ``closes_at`` is the
sign-up deadline. "voided" is no stored status: such an activity was annulled afterwards, and has
the key ``voided``.
"""

from collections.abc import Collection
from datetime import datetime, timedelta

from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    Ending,
    Record,
    Shift,
    required,
    select_fields,
)
from shared.language import stored_texts
from shared.refusal import Conflict, Invalid

REQUIRED_FIELDS = ("title", "kind", "description", "risks", "address")

ARCHIVE_GRACE = timedelta(days=30)
"""How long a summary and photos can still be added after an ending has closed the activity."""

_STATUS_LABELS = {
    "draft": ("草稿", "a draft"),
    "published": ("已发布", "published"),
    "cancelled": ("已取消", "cancelled"),
    "voided": ("已作废", "voided"),
    "ended": ("已结束", "over"),
    "closed": ("已结项", "closed"),
}


_FIELD_LABELS = {
    "title": ("活动名称", "a title"),
    "kind": ("活动类别", "a category"),
    "description": ("活动内容", "a description"),
    "risks": ("风险提示（没有风险也请写明）", "the risks (or state that there are none)"),
    "address": ("活动地点", "a location"),
}

_ADDED_SHIFT_REASON = stored_texts.SHIFT_ADDED_BY_MISTAKE


class WrongStatus(Conflict):
    zh = "活动当前状态为“{status_zh}”，不能进行此操作。"
    en = "You cannot do this because the activity is {status_en}."

    def __init__(self, activity: Activity) -> None:
        zh, en = _STATUS_LABELS["voided" if activity.get("voided") else activity["status"]]
        super().__init__(status=activity["status"], status_zh=zh, status_en=en)


class WindowOver(Conflict):
    zh = "报名截止时间已过，不能发布。请先修改“报名截止”时间。"
    en = "The sign-up deadline has passed. Change it before you publish."


class NotComplete(Invalid):
    """Raised when publishing with a required field blank.

    Recruitment notices must state the risks (Regulations, article 12), and service records need a
    location and description (Measures, article 7).
    """

    zh = "发布前请填写：{field_zh}。"
    en = "Before publishing, enter {field_en}."


class InsuranceMissing(Invalid):
    """Raised when publishing hazardous work without insurance (Regulations, article 17)."""

    zh = "有人身危险的活动须先为志愿者购买人身意外伤害保险，请填写保险信息。"
    en = "Activities with a risk of injury need accident insurance. Enter the insurance details."


class AlreadyOver(Conflict):
    zh = "活动或场次已经结束，不能取消。"
    en = "This activity or shift has ended and cannot be cancelled."


class NotOver(Conflict):
    zh = "活动尚未结束，不能结项。"
    en = "You cannot close the activity until it has ended."


class NotBegun(Conflict):
    zh = "活动尚未开始，开始后才能填写总结和上传照片。"
    en = "You can add a summary and photos once the activity has started."


class NoShifts(Invalid):
    zh = "发布前至少需要一个场次，每个场次至少一个岗位。"
    en = "Before publishing, add at least one shift, with at least one role in each."


class InThePast(Conflict):
    zh = (
        "场次的开始时间已过，请改为将来的时间。已经举办的活动，请用“补录活动”；"
        "已结束场次的时间，请在活动页更正。"
    )
    en = (
        "This shift's start time has passed. Choose a future time, or use Log a past activity. "
        "A shift that is over is corrected on the activity's page."
    )


def check_publishable(activity: Activity, now: datetime) -> None:
    """Check that the activity is a complete draft whose deadline and shifts lie ahead.

    Raises WrongStatus, NotComplete, InsuranceMissing, NoShifts, InThePast, WindowOver.
    """
    check_status(activity, "draft")
    check_complete(activity)
    if activity["closes_at"] is not None and activity["closes_at"] <= now:
        raise WindowOver(field="closes_at")
    for index, shift in enumerate(activity["shifts"]):
        if shift["start"] <= now:
            raise InThePast(field=f"shifts.{index}.start")


def check_complete(activity: Activity) -> None:
    """Check the fields required to publish. Raises NotComplete, InsuranceMissing, NoShifts."""
    for error in missing_field_errors(activity):
        raise error
    if activity.get("bodily_risk") and not activity.get("insurance"):
        raise InsuranceMissing(field="insurance")
    if activity["starts_at"] is None or not all(shift["roles"] for shift in activity["shifts"]):
        raise NoShifts(field="shifts")


def missing_field_errors(activity: Record) -> list[NotComplete]:
    """Return an error for each required field that is blank."""
    blank = [name for name in REQUIRED_FIELDS if not activity.get(name)]
    labels = {name: _FIELD_LABELS[name] for name in blank}
    return [NotComplete(field=n, field_zh=zh, field_en=en) for n, (zh, en) in labels.items()]


def check_status(activity: Activity, *allowed: str) -> None:
    """Raise WrongStatus unless the activity's status is one of ``allowed``."""
    if activity["status"] not in allowed:
        raise WrongStatus(activity)


def check_cancellable(activity: Activity, now: datetime) -> None:
    """Check that the activity is published and has not ended. Raises WrongStatus, AlreadyOver."""
    check_status(activity, "published")
    if required(activity["ends_at"]) <= now:
        raise AlreadyOver()


def check_closable(activity: Activity, now: datetime) -> None:
    """Check that the end time has passed, even if the status is not yet "ended".

    Raises WrongStatus, NotOver.
    """
    check_status(activity, "published", "ended")
    if required(activity["ends_at"]) > now:
        raise NotOver()


def find_ending(activity: Activity, shift_id: str) -> Ending | None:
    """Return the ending of a shift that was ended by hand."""
    endings = activity.get("endings", ())
    return next((ending for ending in endings if shift_id in ending["planned_ends"]), None)


def get_planned_end(activity: Activity, shift: Shift) -> datetime:
    """Return the end that the shift had before it was ended by hand, unless it was edited since."""
    ending = find_ending(activity, shift["shift_id"])
    if ending and shift["end"] == ending["at"]:
        return ending["planned_ends"][shift["shift_id"]]
    return shift["end"]


def undoable_ending(activity: Activity, now: datetime) -> Ending | None:
    """Return the last ending, unless its undo has expired or the activity has moved on."""
    if not (endings := activity.get("endings")):
        return None
    last = endings[-1]
    statuses = ("published", "ended", "closed") if last["closed"] else ("published", "ended")
    return last if now <= last["undo_until"] and activity["status"] in statuses else None


def is_archive_editable(activity: Activity, now: datetime) -> bool:
    """Return whether the status allows changes to the summary and photos."""
    if activity["status"] == "closed" and (endings := activity.get("endings")):
        return endings[-1]["closed"] and now <= endings[-1]["undo_until"] + ARCHIVE_GRACE
    return activity["status"] in ("published", "ended")


def check_archive_editable(activity: Activity, now: datetime) -> None:
    """Allow a summary and photos from the start until closing. Raises WrongStatus, NotBegun."""
    if not is_archive_editable(activity, now):
        raise WrongStatus(activity)
    if activity["starts_at"] is None or activity["starts_at"] > now:
        raise NotBegun()


def with_shift_cancelled(
    activity: Activity, shift_id: str, reason: str, now: datetime
) -> list[Shift]:
    """Return the shifts with the given one cancelled. Raises WrongStatus, AlreadyOver."""
    check_status(activity, "published")
    shift = find_shift(activity, shift_id)
    if shift["end"] <= now or shift["cancelled"] is not None:
        raise AlreadyOver()
    return [
        {**candidate, "cancelled": reason, "cancelled_at": now}
        if candidate["shift_id"] == shift_id
        else candidate.copy()
        for candidate in activity["shifts"]
    ]


def find_shift(activity: Activity, shift_id: str) -> Shift:
    """Return the shift with this id, which must exist."""
    return next(s for s in activity["shifts"] if s["shift_id"] == shift_id)


class NothingToTakeBack(Conflict):
    zh = "没有可以撤销的修改：只能撤销{minutes}分钟内的最后一次修改或取消，且活动尚未结束。"
    en = (
        "There is nothing to undo. You can only undo the last edit or cancellation, "
        "within {minutes} minutes and before the activity ends."
    )


def undo_snapshot(
    old: Activity, changes: ActivityChanges, now: datetime, minutes: int
) -> ActivityChanges:
    """Return the undo snapshot to store with ``changes``: the old values and their expiry.

    ``revision`` is the one that this edit produces, so any later change makes the snapshot invalid.
    """
    before = select_fields(old, changes)
    until = now + timedelta(minutes=minutes)
    return {"before": {"fields": before, "revision": old["revision"] + 1, "until": until}}


def undo_deadline(activity: Activity, now: datetime) -> datetime | None:
    """Return the deadline for undoing the last edit, or None if it cannot be undone."""
    before = activity.get("before")
    if not before or before["revision"] != activity["revision"] or before["until"] < now:
        return None
    # The end that the undo would restore must still lie ahead.
    ends_at = before["fields"].get("ends_at", activity["ends_at"])
    until: datetime = before["until"]
    return until if ends_at and ends_at > now else None


def is_over(activity: Activity, now: datetime) -> bool:
    """Return whether the last shift has ended and no undo could restore a later one."""
    ends_at = activity["ends_at"]
    ending = undoable_ending(activity, now)
    # An ending that closed the activity counts as final here, although it can be undone.
    if ending and not ending["closed"] and any(e > now for e in ending["planned_ends"].values()):
        return False
    return bool(ends_at and ends_at <= now) and undo_deadline(activity, now) is None


def fields_before(activity: Activity, now: datetime, minutes: int) -> ActivityChanges:
    """Return the field values from before the last edit. Raises NothingToTakeBack.

    ``minutes`` is only for the error's text. The deadline is stored in the snapshot.
    """
    if undo_deadline(activity, now) is None:
        raise NothingToTakeBack(minutes=minutes)
    return required(activity["before"])["fields"].copy()


def cancel_added_shifts(
    before: ActivityChanges, activity: Activity, booked_shift_ids: Collection[str], now: datetime
) -> ActivityChanges:
    """Return the fields to restore, keeping newly added shifts as cancelled if they have sign-ups.

    Cancelling rather than deleting them ensures that their volunteers are notified.
    """
    if "shifts" not in before:
        return before.copy()
    old_shift_ids = {shift["shift_id"] for shift in before["shifts"]}
    cancelled_shifts: list[Shift] = [
        {**shift, "cancelled": _ADDED_SHIFT_REASON, "cancelled_at": now}
        for shift in activity["shifts"]
        if shift["shift_id"] not in old_shift_ids and shift["shift_id"] in booked_shift_ids
    ]
    shifts = sorted(
        [*before["shifts"], *cancelled_shifts],
        key=lambda shift: (shift["start"], shift["shift_id"]),
    )
    return {**before, "shifts": shifts}
