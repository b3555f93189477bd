"""Roll-call entries and their outcomes, and the rules for undoing one recorded by mistake."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from services.activities.core.attendance.domain.check_in_rules import (
    CheckInRules,
    NotSignedUp,
    check_in_refusal,
)
from services.activities.core.attendance.domain.records import OFFLINE, CheckInView
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    may_check_out,
    revise_interval,
)
from services.activities.core.sign_ups.domain.records import Interval, SignUp
from shared.language import stored_texts
from shared.refusal import Conflict, NotFound, Refusal

# A walk-in came without signing up. OFFLINE is a roll call that a phone sent later.
ORGANISER_METHODS = ("roll_call", "walk_in", OFFLINE)
REASON = stored_texts.TAPPED_BY_MISTAKE


class NoSuchVolunteer(NotFound):
    zh = "没有编号为“{number}”的志愿者。"
    en = "There is no volunteer with the number “{number}”."


class VolunteerOutOfScope(NotFound):
    """Raised when a caller with an API key names an unknown volunteer or one outside its scope."""

    problem_type = NoSuchVolunteer.problem_type
    zh = "您管理的组织中没有这位志愿者。"
    en = "This volunteer is not in any organisation you manage."


class CalledTwice(Conflict):
    zh = "同一份名单中此人既签到又签退，请分两次提交。"
    en = "This roll call checks the same person both in and out. Submit the two separately."


@dataclass(frozen=True, slots=True)
class RollCallEntry:
    """A request to check one volunteer "in" or "out".

    The volunteer is identified by ``sign_up_id``, ``volunteer_id`` or ``number``. A ``walk_in`` is
    first signed up for ``role_id``, even beyond its capacity if ``over_places`` is set. ``came_at``
    is the arrival time when it is recorded later.
    """

    action: str
    sign_up_id: str | None = None
    volunteer_id: str | None = None
    number: str | None = None
    walk_in: bool = False
    role_id: str | None = None
    over_places: bool = False
    came_at: datetime | None = None

    @property
    def method(self) -> str:
        """Return the check-in method, one of CHECK_WAYS."""
        return "walk_in" if self.walk_in else "roll_call"


@dataclass(frozen=True, slots=True)
class Outcome:
    """An entry's result: "done", "repeated" (already recorded) or "refused" (see ``refusal``)."""

    status: str
    attendance: CheckInView | None = None
    refusal: Refusal | None = None


def refused_outcome(error: Refusal) -> Outcome:
    return Outcome("refused", refusal=error)


def duplicate_outcome(first: Outcome, same_action: bool) -> Outcome:
    """Return the outcome for a volunteer who is listed twice in one roll call."""
    if not same_action:
        return refused_outcome(CalledTwice())
    return first if first.status == "refused" else Outcome("repeated", first.attendance)


def needs_write(
    action: str,
    row: SignUp | None,
    recorder: str,
    now: datetime,
    rules: CheckInRules,
    pairs: int | None,
) -> bool:
    """Validate a check-in or check-out; return False if it is already recorded.

    ``pairs`` is the volunteer's check-in count today across the activity, or None to count only the
    sign-up ``row``. Raises NotSignedUp, OwnAttendance and the check-in and check-out errors.
    """
    if row is None:
        raise NotSignedUp()
    check_not_own_attendance(recorder, row["volunteer_id"])
    if action == "out":
        return may_check_out(row, now)
    if error := check_in_refusal(row, now, rules, pairs=pairs):
        raise error
    return not row["open"]


class NothingToUndo(Conflict):
    zh = (
        "只能撤销负责人在{minutes}分钟内点名的最后一次签到或签退。"
        "其他记录请到活动的报名名单中更正。"
    )
    en = (
        "You can only undo the last check-in or check-out made by an organiser, within "
        "{minutes} minutes. Correct the attendance record instead."
    )


def undoable_action(row: SignUp, now: datetime, minutes: int) -> str | None:
    """Return which action can be undone: "in", "out" or None.

    Only an organiser's action of the last ``minutes`` can be. A check-out must also be uncorrected
    (revision 1), and the shift must still accept check-outs (``closes_at``).
    """
    since = now - timedelta(minutes=minutes)
    if opened := row["open"]:
        return "in" if opened["by"] in ORGANISER_METHODS and opened["at"] >= since else None
    # An interval with "ending" was written by ending the shift, which has its own undo.
    if not row["intervals"] or now > row["closes_at"] or "ending" in row["intervals"][-1]:
        return None
    last = row["intervals"][-1]
    is_undoable = (
        last["checked_out_by"] in ORGANISER_METHODS and last["revision"] == 1 and not last["void"]
    )
    return "out" if is_undoable and last["check_out_at"] >= since else None


def void_interval(interval: Interval, by: str, now: datetime) -> Interval:
    """Return the next revision of the interval, marked void."""
    return revise_interval(interval, {**interval, "void": True}, by, REASON, now)
