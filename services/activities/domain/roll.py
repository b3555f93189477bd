"""Roll-call entries, their outcomes and their validation.

In a roll call, an organiser checks volunteers in or out on their behalf. A walk-in is a volunteer
who arrives without an accepted sign-up.
"""

from dataclasses import dataclass
from datetime import datetime

from services.activities.domain.attendance import check_not_own_attendance, may_check_out
from services.activities.domain.check_in_rules import (
    CheckInRules,
    NotSignedUp,
    check_in_refusal,
)
from services.activities.domain.records import CheckInView, SignUp
from shared.refusal import Conflict, NotFound, Refusal


class NoSuchVolunteer(NotFound):
    """Raised for an unknown volunteer number or id."""

    zh = "没有编号为“{number}”的志愿者。"
    en = "There is no volunteer with the number “{number}”."


class CalledTwice(Conflict):
    """Raised when one roll call checks the same person both in and out."""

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

    ``pairs`` is as in check_in_refusal. Raises NotSignedUp, OwnAttendance and the check-in and
    check-out errors.
    """
    if row is None:
        raise NotSignedUp()
    check_not_own_attendance(recorder, row["volunteer_id"])
    if action == "out":
        return may_check_out(row, now)
    if error := check_in_refusal(row, now, rules, pairs=pairs):
        raise error
    return not row["open"]
