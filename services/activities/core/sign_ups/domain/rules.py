"""Rules for sign-up statuses, schedule clashes and cancellation deadlines.

first come          → accepted | waitlisted → accepted (promoted)
organiser chooses   → applied → accepted | declined
from any of them    → withdrawn (by the volunteer) | cancelled (with the activity or shift)

To *release* a sign-up is to end it and free its place.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta, tzinfo

from services.activities.core.programme.domain.records import Activity, Record
from services.activities.core.replicas.domain import BusyTime
from services.activities.core.sign_ups.domain.eligibility import format_local_time
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.terminations import is_restorable
from shared.refusal import Conflict

ACTIVE_STATUSES = ("applied", "accepted", "waitlisted")


class AlreadySignedUp(Conflict):
    zh = "您已报名该场次。"
    en = "You have already signed up for this shift."
    for_staff = (
        "该志愿者已报名该场次。",
        "This volunteer has already signed up for this shift.",
    )


class WasDeclined(Conflict):
    zh = "您在该场次的报名未通过，不能再次报名。如有变化，负责人可以重新审核。"
    en = (
        "The organiser declined your sign-up for this shift, so you cannot sign up "
        "again. They can still accept you later."
    )


class ShiftFull(Conflict):
    zh = "岗位“{role}”已满员。"
    en = "There are no places left for “{role}”."


class NotLive(Conflict):
    zh = "此报名已取消、未通过或已记为缺席，不能再操作。"
    en = "This sign-up is no longer active: it was cancelled, declined or marked as a no-show."


class HasAttendance(Conflict):
    zh = "已经签到，不能取消报名。如需提前离开，请签退。"
    en = "A sign-up cannot be cancelled after check-in. Check out instead."


class TooLateToWithdraw(Conflict):
    """Raised after the cancellation deadline (Regulations, article 22, requires timely notice)."""

    zh = "取消报名截止时间（{deadline:date}）已过。如不能参加，请尽快联系负责人{name}：{phone}。"
    en = (
        "The cancellation deadline was {deadline:date}. If you cannot attend, call {name}: {phone}."
    )


class NotAnApplication(Conflict):
    zh = "此报名已处理，无需再审核。"
    en = "This sign-up has already been decided."


class TimesOverlap(Conflict):
    """Raised when the volunteer is accepted for an overlapping shift. Back-to-back is allowed."""

    zh = "时间与已报名的“{title}”（{period_zh}）重叠。"
    en = "This shift clashes with an existing sign-up for “{title}” ({period_en})."


class NotFree(TimesOverlap):
    """Raised instead of TimesOverlap for a caller who may not see the other shift."""

    problem_type = TimesOverlap.problem_type
    zh = "该志愿者同一时间已报名其他场次。"
    en = "This volunteer has another shift at the same time."


def find_clash(busy: Sequence[BusyTime], row: SignUp) -> BusyTime | None:
    """Return another sign-up's busy time that overlaps this one's [start, end), or None."""
    for entry in busy:
        is_other = entry["sign_up_id"] != row["_id"]
        if is_other and entry["start"] < row["end"] and row["start"] < entry["end"]:
            return entry
    return None


def reserve_busy_time(
    busy: Sequence[BusyTime], row: SignUp, now: datetime, zone: tzinfo
) -> list[BusyTime]:
    """Return the busy times with this sign-up added. Raises TimesOverlap."""
    if other := find_clash(busy, row):
        zh, en = _word_period(other["start"].astimezone(zone), other["end"].astimezone(zone))
        raise TimesOverlap(title=other["title"], period_zh=zh, period_en=en)
    return add_busy_time(busy, row, now)


def _word_period(start: datetime, end: datetime) -> tuple[str, str]:
    """Word local times as pages do: 1月2日 周六 09:00–11:00 and Sat 2 Jan 09:00–11:00."""
    start_zh, start_en = _word_time(start)
    if end - start > timedelta(days=1):
        end_zh, end_en = _word_time(end)
        return f"{start_zh}–{end_zh}", f"{start_en}–{end_en}"
    return f"{start_zh}–{end:%H:%M}", f"{start_en}–{end:%H:%M}"


def _word_time(at: datetime) -> tuple[str, str]:
    weekday = "一二三四五六日"[at.weekday()]
    return f"{at.month}月{at.day}日 周{weekday} {at:%H:%M}", f"{at:%a} {at.day} {at:%b %H:%M}"


def has_left(row: SignUp) -> bool:
    """Return whether the volunteer has checked out of this shift and has not come back."""
    return not row["open"] and has_attendance(row)


def add_busy_time(busy: Sequence[BusyTime], row: SignUp, now: datetime) -> list[BusyTime]:
    """Add this sign-up to the busy times without checking for clashes, and drop past entries."""
    return [
        *(entry for entry in remove_busy_time(busy, row) if entry["end"] > now),
        busy_entry(row),
    ]


def busy_entry(row: SignUp) -> BusyTime:
    """Build the entry for a sign-up in a volunteer's busy times."""
    return {
        "sign_up_id": row["_id"],
        "shift_id": row["shift_id"],
        "start": row["start"],
        "end": row["end"],
        "title": row["activity_title"],
    }


def remove_busy_time(busy: Sequence[BusyTime], row: SignUp) -> list[BusyTime]:
    """Return the busy times without this sign-up."""
    return [entry for entry in busy if entry["sign_up_id"] != row["_id"]]


def check_can_sign_up_again(row: SignUp | None, *, walk_in: bool = False) -> None:
    """Check that an existing sign-up does not prevent a new one.

    A walk-in may replace a pending, waitlisted or declined one. Raises AlreadySignedUp,
    WasDeclined.
    """
    replaceable = {"withdrawn", "cancelled"}
    if walk_in:
        replaceable |= {"declined", "waitlisted", "applied"}
    if row is None or row["status"] in replaceable:
        return
    if row["status"] != "declined":
        raise AlreadySignedUp()
    ended = row.get("ended")
    # ``again`` means that the organiser who declined her allowed another sign-up.
    if not (ended and ended.get("again")):
        raise WasDeclined()


def check_releasable(row: SignUp) -> None:
    """Check that the sign-up is active and has no attendance. Raises NotLive, HasAttendance."""
    if row["status"] not in ACTIVE_STATUSES:
        raise NotLive()
    if not may_be_released(row):
        raise HasAttendance()


def may_be_released(row: SignUp) -> bool:
    """Return whether the sign-up is active and has no attendance."""
    return row["status"] in ACTIVE_STATUSES and not has_attendance(row)


def has_attendance(row: SignUp) -> bool:
    """Return whether the volunteer is or was checked in.

    Void intervals and those from before a postponement are ignored.
    """
    # ``opens_at`` is when check-in opens, and moves with the shift. An interval that ended before
    # it therefore belongs to the shift's old time.
    opens = row.get("opens_at")
    return row["open"] is not None or any(
        not interval["void"] and (opens is None or interval["check_out_at"] >= opens)
        for interval in row["intervals"]
    )


def check_application(row: SignUp) -> None:
    """Raise NotAnApplication unless the sign-up is pending, or declined and not given up.

    A declined sign-up is given up once the volunteer or her family withdraws, or she leaves.
    """
    if row["status"] != "applied" and not (row["status"] == "declined" and is_restorable(row)):
        raise NotAnApplication()


def was_added_by_organiser(row: SignUp) -> bool:
    """Return whether an organiser, not the volunteer or her guardian, put her on this shift."""
    # ``signed_up_by`` keeps its id when profiles are merged, so earlier ids count too:
    # ``guardian_origin`` for the guardian, ``merged_from`` and ``originals`` for the volunteer.
    family = (row.get("guardian_id"), row.get("guardian_origin"), row.get("answered_by"))
    merged = (original["origin"] for original in row.get("originals", ()))
    own = (row.get("volunteer_id"), row.get("merged_from"), *merged)
    return "signed_up_by" in row and row["signed_up_by"] not in (*own, *family)


def withdraw_until(
    activity: Activity, row: SignUp, grace: timedelta, busy: Sequence[BusyTime] = ()
) -> datetime | None:
    """Return the sign-up's cancellation deadline, or None if it cannot be cancelled.

    Pending, waitlisted and clashing sign-ups can be cancelled until the shift starts. So can one
    that an organiser made, or until the shift ends if it had started by then. A volunteer who was
    accepted or rescheduled late has ``grace`` to cancel, up to the start.
    """
    if not may_be_released(row):
        return None
    start: datetime = row["start"]
    if was_added_by_organiser(row):
        return start if row["signed_up_at"] < start else row["end"]
    if row["status"] != "accepted" or find_clash(busy, row):
        return start
    minutes = row.get("withdrawal_minutes", activity["withdrawal_minutes"])
    deadline = start - timedelta(minutes=minutes)
    since = row.get("bound_at")  # when she got the place, or was last notified of a change
    return max(deadline, min(since + grace, start)) if since else deadline


def check_withdrawal(
    row: SignUp, until: datetime | None, in_charge: Record, now: datetime, zone: tzinfo
) -> None:
    """Check that the volunteer may still cancel; ``in_charge`` is the contact named if not.

    Raises NotLive, HasAttendance, TooLateToWithdraw.
    """
    check_releasable(row)
    if until is not None and now > until:
        raise TooLateToWithdraw(
            deadline=format_local_time(until, zone),
            name=in_charge["name"],
            phone=in_charge["phone"],
        )


def counter_field(row: SignUp) -> str:
    """Return the capacity counter's field that counts this active sign-up."""
    return {"accepted": "taken", "waitlisted": "waiting", "applied": "applied"}[row["status"]]


def count_active_sign_ups(counter: Record) -> int:
    """Count a role's accepted, waitlisted and pending sign-ups."""
    return int(counter["taken"] + counter["waiting"] + counter["applied"])
