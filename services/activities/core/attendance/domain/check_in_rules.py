"""Check-in rules, evaluated so that the most helpful error comes first.

The store enforces the same rules in the filter of one conditional write; these functions explain
why that write was refused. A test keeps the two consistent.

A "pair" is one check-in with its check-out; their number per day is limited.

The store's filter is ``CheckInUpdate.filter`` in attendance/store/updates.py.

An error's ``for_staff`` is its (Chinese, English) text when an organiser acts for the volunteer.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from services.activities.core.programme.domain.records import Shift
from services.activities.core.sign_ups.domain.eligibility import format_local_time
from services.activities.core.sign_ups.domain.records import SignUp
from shared.refusal import Conflict, Forbidden, Refusal, TooMany


class NotSignedUp(Conflict):
    zh = "您没有报名这个场次，请先报名，或请现场负责人登记。"
    en = "You have not signed up for this shift. Sign up first, or ask the organiser on site."
    for_staff = (
        "该志愿者没有报名这个场次。",
        "This volunteer has not signed up for this shift.",
    )


class NotAccepted(Conflict):
    """Raised when the sign-up is pending, waitlisted, withdrawn or declined."""

    zh = "您的报名目前是“{status_zh}”，只有已通过的报名才能签到。"
    en = "Your sign-up status is “{status}”. You can only check in if you have been accepted."
    for_staff = (
        "该志愿者的报名目前是“{status_zh}”，只有已通过的报名才能签到。",
        "This sign-up's status is “{status}”. Only accepted volunteers can be checked in.",
    )


class ShiftCancelled(Conflict):
    zh = "这个场次已取消。"
    en = "This shift was cancelled."


class TooEarly(Conflict):
    zh = "签到将于{opens:date}开始，请届时再来。"
    en = "Check-in opens on {opens:date}. Please come back then."


class TooLate(Conflict):
    zh = "这个场次已于{end:date}结束，不能再签到。"
    en = "This shift ended on {end:date}. Check-in has closed."


class PairsUsed(Conflict):
    zh = "您今天在本活动已签到{limit}次，达到每天上限。"
    en = "You have reached today's check-in limit for this activity ({limit})."
    for_staff = (
        "该志愿者今天在本活动已签到{limit}次，达到每天上限。",
        "This volunteer has reached today's check-in limit for this activity ({limit}).",
    )


class OwnCode(Forbidden):
    zh = "您打开过本场次的签到码页面，不能自己扫码签到。请另一位负责人为您点名。"
    en = (
        "You displayed this shift's check-in code, so you cannot use it yourself. Ask "
        "another organiser to check you in by roll call."
    )


class TooManyTries(TooMany):
    zh = "签到码输错次数过多，请{seconds}秒后再试，或直接扫描二维码。"
    en = "Too many incorrect codes. Try again in {seconds} s, or scan the QR code instead."


@dataclass(frozen=True, slots=True)
class CheckInRules:
    """The installation's check-in settings.

    ``pairs_a_day`` is the daily check-in limit. ``tries`` is the number of wrong codes allowed
    within ``tries_window``.
    """

    zone: ZoneInfo
    pairs_a_day: int
    tries: int
    tries_window: timedelta

    def day(self, at: datetime) -> str:
        """Return the local date of a check-in, such as "2025-11-22"."""
        return at.astimezone(self.zone).date().isoformat()


_STATUS_LABELS = {
    "applied": ("待审核", "awaiting approval"),
    "waitlisted": ("候补中", "on the waitlist"),
    "declined": ("未通过", "declined"),
    "withdrawn": ("已取消报名", "cancelled"),
    "no_show": ("缺席", "no-show"),
}


def check_in_refusal(
    row: SignUp | None, now: datetime, rules: CheckInRules, *, pairs: int | None = None
) -> Refusal | None:
    """Return the error that prevents check-in, or None if it is allowed or already done.

    ``pairs`` is today's check-in count across the whole activity; it defaults to this sign-up's
    count. The rules apply to every check-in method, including roll call.
    """
    if row is None:
        return NotSignedUp()
    status = row["status"]
    # "cancelled" means that the shift was called off. A volunteer who cancels is "withdrawn".
    if status == "cancelled":
        return ShiftCancelled()
    # A no-show is recorded only once the shift is over.
    if status == "no_show" or (status == "accepted" and now >= row["end"] and not row["open"]):
        return TooLate(end=format_local_time(row["end"], rules.zone))
    if status != "accepted":
        zh, en = _STATUS_LABELS[status]
        return NotAccepted(status=en, status_zh=zh)
    if row["open"]:
        return None
    if now < row["opens_at"]:
        return TooEarly(opens=format_local_time(row["opens_at"], rules.zone))
    if (count_check_ins(row, rules.day(now)) if pairs is None else pairs) >= rules.pairs_a_day:
        return PairsUsed(limit=rules.pairs_a_day)
    return None


def own_code_refusal(row: SignUp) -> Refusal | None:
    """Return OwnCode if this volunteer has displayed the shift's check-in code.

    She can see that code from anywhere, so it does not prove that she is on site.
    """
    return OwnCode() if row.get("shows_code") else None


def lockout_refusal(row: SignUp, now: datetime, rules: CheckInRules) -> Refusal | None:
    """Return TooManyTries while the volunteer is locked out of this shift for guessing codes."""
    tries = row.get("tries")
    if not tries or tries["count"] < rules.tries:
        return None
    remaining = tries["since"] + rules.tries_window - now
    return (
        TooManyTries(seconds=max(1, round(remaining.total_seconds())))
        if remaining > timedelta()
        else None
    )


def count_check_ins(row: SignUp, day: str) -> int:
    """Count the sign-up's check-ins on a local date."""
    return int(row.get("pairs", {}).get(day, 0))


def shares_a_day(
    shift_id: str, shifts: Iterable[Shift], early: timedelta, rules: CheckInRules
) -> bool:
    """Return whether another shift accepts check-ins on the same local date as this one.

    ``early`` is how long before a shift starts its check-in opens.
    """
    days = {
        shift["shift_id"]: (rules.day(shift["start"] - early), rules.day(shift["end"]))
        for shift in shifts
    }
    first, last = days[shift_id]
    return any(
        begin <= last and first <= end for other, (begin, end) in days.items() if other != shift_id
    )
