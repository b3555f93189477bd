"""Labels, badge colours and confirmation messages for sign-ups and check-in methods."""

from collections.abc import Mapping
from datetime import datetime

from services.activities.core.sign_ups.domain.arrivals import arrival_state
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import is_struck_out
from services.activities.core.sign_ups.domain.terminations import SUSPENSION, ended_by, was_removed
from shared.pages import Bilingual

Badge = tuple[Bilingual, str]

_STATUS_BADGES: Mapping[str, Badge] = {
    "applied": (Bilingual("待审核", "Pending approval"), "warning"),
    "accepted": (Bilingual("已通过", "Accepted"), "success"),
    "waitlisted": (Bilingual("候补中", "On the waitlist"), "warning"),
    "declined": (Bilingual("未通过", "Declined"), "secondary"),
    "withdrawn": (Bilingual("已取消报名", "Sign-up cancelled"), "secondary"),
    "cancelled": (Bilingual("已取消", "Cancelled"), "danger"),
    "no_show": (Bilingual("缺席", "No-show"), "danger"),
}
_CHECKED_IN: Badge = (Bilingual("已签到", "Checked in"), "success")
_ATTENDED: Badge = (Bilingual("已参加", "Attended"), "success")
_AT_DOOR: Badge = (Bilingual("已到场，等待同意", "Arrived, not yet accepted"), "warning")

_REMOVED: Badge = (Bilingual("已移出名单", "Removed"), "secondary")
_STRUCK_OUT: Badge = (Bilingual("无出勤记录", "No attendance"), "secondary")
_HANDED_OVER: Badge = (Bilingual("已由他人替班", "Replaced by a stand-in"), "secondary")
_REVOKED: Badge = (Bilingual("报名已撤销", "Sign-up revoked"), "secondary")

CONFIRMATIONS: Mapping[str, Bilingual] = {
    "accepted": Bilingual(
        "报名成功，名额已为您保留。", "You are signed up and your place is confirmed."
    ),
    "waitlisted": Bilingual(
        "名额已满，您已进入候补。有人取消报名时会自动递补并通知您。",
        "This shift is full, so you are on the waitlist. If a place becomes available, "
        "you will be accepted and notified.",
    ),
    "applied": Bilingual(
        "申请已提交，负责人确认后会通知您。",
        "Application submitted. You will be notified of the decision.",
    ),
}

METHOD_LABELS: Mapping[str, Bilingual] = {
    "qr": Bilingual("扫码", "by QR code"),
    "code": Bilingual("签到码", "by check-in code"),
    "location": Bilingual("定位", "by location"),
    "roll_call": Bilingual("负责人点名", "by roll call"),
    "walk_in": Bilingual("现场报名", "as a walk-in"),
    "offline": Bilingual("负责人离线点名", "by offline roll call"),
    "correction": Bilingual("更正", "by correction"),
    "back_entry": Bilingual("补录", "by back-entry"),
    "system": Bilingual("系统自动", "automatically"),
}


def state(row: SignUp) -> Badge:
    """Return the label and badge colour for a sign-up's status or attendance."""
    if row["open"]:
        return _CHECKED_IN
    if has_attended(row):
        return _ATTENDED
    if arrival_state(row) == "waiting":
        return _AT_DOOR
    if row["status"] == "withdrawn" and (ended := row.get("ended")) and ended.get("handed_over"):
        return _HANDED_OVER
    if is_struck_out(row):
        return _STRUCK_OUT
    if was_removed(row):
        return _REMOVED
    if row["status"] == "withdrawn" and ended_by(row) == SUSPENSION:
        return _REVOKED
    return _STATUS_BADGES[row["status"]]


def has_attended(row: SignUp) -> bool:
    """Return whether the volunteer has checked out of the shift at least once."""
    return any(not interval["void"] for interval in row["intervals"])


def can_check_in_or_out(row: SignUp, now: datetime) -> bool:
    """Return whether to prompt for a check-in or check-out now.

    A volunteer who has checked out is not prompted again, but may return through the check-in tab.
    """
    is_expected = now < row["end"] and not has_attended(row)
    open_now = bool(row["opens_at"] <= now <= row["closes_at"])
    return row["status"] == "accepted" and open_now and (bool(row["open"]) or is_expected)
