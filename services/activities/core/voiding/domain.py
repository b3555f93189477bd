"""Rules for voiding an activity that was recorded twice or never held, and for restoring it.

A voided activity is a cancelled one of which not even the past shifts count. Nothing is deleted:
the activity and its sign-ups store their previous state in ``voided``, and each attendance gets a
new revision.
"""

from dataclasses import dataclass
from datetime import datetime

from services.activities.core.programme.domain.lifecycle import WrongStatus
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    VoidLogEntry,
    required,
)
from services.activities.core.sign_ups.domain.intervals import (
    close_interval_early,
    first_check_in_time,
    is_reversed,
    journal_number,
    key_used,
    revise_interval,
)
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Interval,
    SignUp,
    SignUpChanges,
    VoidedSignUp,
)
from services.activities.core.sign_ups.domain.witnesses import add_witness_to_all
from shared.refusal import Conflict, Forbidden

_ENDED_STATUSES = ("declined", "withdrawn", "cancelled")


class StillAhead(Conflict):
    zh = "活动尚未结束。请先取消活动，报名者才会收到通知。"
    en = "This activity is not over. Cancel it first, so that the people signed up are notified."


class NotVoided(Conflict):
    zh = "该活动没有作废，无需恢复。"
    en = "This activity is not voided, so there is nothing to restore."


class CoordinatorNeeded(Forbidden):
    """Raised when an organiser would change everyone's hours at once."""

    zh = "该活动已有考勤记录，作废或恢复会影响志愿者的时长，请由妇联干部办理。"
    en = "This activity has attendance records, so only a coordinator can void or restore it."


@dataclass(frozen=True, slots=True)
class SignUpUpdate:
    """New field values of a sign-up, and its first check-in that counts."""

    fields: SignUpChanges
    first_in_at: datetime | None = None


def void(activity: Activity, reason: str, by: str, now: datetime) -> ActivityChanges:
    """Return the fields that void an activity. Raises WrongStatus, StillAhead."""
    if activity["status"] == "draft" or activity.get("voided"):
        raise WrongStatus(activity)
    if activity["status"] == "published" and required(activity["ends_at"]) > now:
        raise StillAhead
    previous: ActivityChanges = {
        "status": activity["status"],
        "reason": activity.get("reason"),
        "cancelled_at": activity.get("cancelled_at"),
    }
    return {
        "status": "cancelled",
        "reason": reason,
        "cancelled_at": previous["cancelled_at"] if previous["status"] == "cancelled" else now,
        "voided": previous,
        "void_log": _append_log(activity, "voided", reason, by, now),
    }


def restore(
    activity: Activity, reason: str, by: str, now: datetime, *, is_alone: bool = False
) -> ActivityChanges:
    """Return the fields that undo ``void``. Raises NotVoided.

    If Wang voided the activity and Li restores it, its attendance counts on Li's word, so Li's own
    hours wait for a colleague. They do not if Li voided it herself, or ``is_alone`` in her office.
    """
    if not (previous := activity.get("voided")):
        raise NotVoided
    log = _append_log(activity, "restored", reason, by, now)
    if activity["void_log"][-1]["by"] != by and not is_alone:
        log[-1]["is_witness"] = True
    changes: ActivityChanges = {**previous, "voided": None, "void_log": log}
    # Undoing an import both voids its activities and hides ("folds") them in lists.
    if activity.get("import_undone"):
        changes |= {"import_undone": False, "is_folded": False}
    return changes


def _append_log(
    activity: Activity, action: str, reason: str, by: str, now: datetime
) -> list[VoidLogEntry]:
    entry: VoidLogEntry = {"action": action, "reason": reason, "by": by, "at": now}
    return [*activity.get("void_log", ()), entry]


def void_sign_up(row: SignUp, activity: Activity, now: datetime) -> SignUpUpdate:
    """Cancel a sign-up and void its attendances. The hours service reverses back-entries."""
    decision = activity["void_log"][-1]
    intervals = list(row["intervals"])
    if unfinished := close_interval_early(row, now, decision["reason"]):
        intervals.append(unfinished)
    to_void = [
        interval
        for interval in intervals
        if not interval["void"] and interval["checked_in_by"] != BACK_ENTRY
    ]
    # A sign-up is voided again if attendance arrives after the first time. Keep the state that was
    # saved then, or a restore would bring back "cancelled".
    previous: VoidedSignUp = row.get("voided") or {
        "status": row["status"],
        "reason": row.get("reason"),
        "first_in_at": row.get("first_in_at"),
        "attendance_ids": [],
    }
    # A restore must not bring back an attendance whose credit was already reversed.
    restorable = [interval["attendance_id"] for interval in to_void if not is_reversed(interval)]
    changed = [_with_void(interval, True, decision, now) for interval in to_void]
    fields: SignUpChanges = {
        "voided": {**previous, "attendance_ids": [*previous["attendance_ids"], *restorable]},
        "open": None,
        "intervals": _replace_intervals(intervals, changed),
    }
    if row["status"] not in _ENDED_STATUSES:
        fields |= {"status": "cancelled", "reason": decision["reason"]}
    # Leaving out ``first_in_at`` makes the caller remove it from the sign-up.
    return SignUpUpdate(fields)


def restore_sign_up(row: SignUp, activity: Activity, now: datetime) -> SignUpUpdate:
    """Undo ``void_sign_up``. Attendance that was struck out for another reason stays void."""
    previous = required(row["voided"])
    changed = [
        _with_void(interval, False, activity["void_log"][-1], now)
        for interval in row["intervals"]
        if interval["attendance_id"] in previous["attendance_ids"]
    ]
    intervals = _replace_intervals(row["intervals"], changed)
    fields: SignUpChanges = {
        "voided": None,
        "status": previous["status"],
        "reason": previous["reason"],
        "intervals": intervals,
    }
    if any(not item["void"] and item["checked_in_by"] == BACK_ENTRY for item in intervals):
        fields["status"] = "accepted"  # a back-entry was credited again before this restore
    first_in_at = first_check_in_time(row, intervals)
    # A back-entry sets the time when it is credited again, which a reversed batch's never is.
    if not any(item["checked_in_by"] == BACK_ENTRY for item in intervals):
        first_in_at = first_in_at or previous["first_in_at"]
    return SignUpUpdate(fields, first_in_at)


def as_restored(row: SignUp) -> SignUp:
    """Return the sign-up with the status and attendance that restoring its activity would give.

    Work out a change that arrives during a voiding from this, and store it with ``defer_status``.
    """
    if not (previous := row.get("voided")):
        return row
    intervals: list[Interval] = [
        {**interval, "void": False}
        if interval["attendance_id"] in previous["attendance_ids"]
        else interval
        for interval in row["intervals"]
    ]
    return {**row, "status": previous["status"], "intervals": intervals}


def defer_status(row: SignUp, fields: SignUpChanges) -> SignUpChanges:
    """Return the fields, with a voided sign-up's new status kept for the restoring."""
    previous = row.get("voided")
    if not previous or "status" not in fields:
        return fields
    deferred = fields.copy()
    deferred["voided"] = {**previous, "status": deferred.pop("status")}
    return deferred


def _with_void(
    interval: Interval, is_void: bool, decision: VoidLogEntry, now: datetime
) -> Interval:
    """Revise an attendance, keeping its times and who recorded them."""
    revised = revise_interval(
        interval, {**interval, "void": is_void}, interval["recorded_by"], decision["reason"], now
    )
    if decision.get("is_witness"):
        revised = add_witness_to_all(revised, decision["by"])
    # ``ending`` records what ending the activity did to this attendance, for undoing that.
    trace = interval.get("ending")
    if trace and trace["revision"] == interval["revision"]:
        # Voiding changes no times. Keep the revisions equal, so that the ending can still be undone
        # after a restore.
        revised["ending"] = {**trace, "revision": revised["revision"]}
        if decision.get("is_witness"):  # undoing the ending brings back these witnesses
            revised["ending"]["before"] = add_witness_to_all(trace["before"], decision["by"])
        if is_void and not is_reversed(interval):
            # The number of the ledger's reversal that this voiding will cause.
            revised["ending"]["voiding_journal"] = journal_number(interval) + 1
    # Keep the name of the API key that recorded the attendance, if one did.
    return {**revised, **key_used(interval.get("api_key"))}


def _replace_intervals(intervals: list[Interval], changed: list[Interval]) -> list[Interval]:
    """Replace each interval by the changed one with the same id, keeping the order."""
    return list({interval["attendance_id"]: interval for interval in intervals + changed}.values())
