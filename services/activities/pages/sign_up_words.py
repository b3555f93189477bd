"""Labels, badge colours and confirmation messages for sign-ups and check-in methods."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from services.activities.domain.ending import SUSPENSION, was_removed
from shared.pages import Both

Row = Mapping[str, Any]
Word = tuple[Both, str]

_WORDS: Mapping[str, Word] = {
    "applied": (Both("待审核", "Pending approval"), "warning"),
    "accepted": (Both("已录取", "Accepted"), "success"),
    "waitlisted": (Both("候补中", "On the waitlist"), "warning"),
    "declined": (Both("未录取", "Declined"), "secondary"),
    "withdrawn": (Both("已取消报名", "Sign-up cancelled"), "secondary"),
    "cancelled": (Both("已取消", "Cancelled"), "danger"),
    "no_show": (Both("缺席", "No-show"), "danger"),
}
_IN: Word = (Both("已签到", "Checked in"), "success")
_CAME: Word = (Both("已参加", "Attended"), "success")

_REMOVED: Word = (Both("已移出名单", "Removed"), "secondary")
_TAKEN_BACK: Word = (Both("报名已撤销", "Sign-up revoked"), "secondary")

RECEIVED: Mapping[str, Both] = {
    "accepted": Both(
        "报名成功，名额已为您保留。", "You are signed up and your place is confirmed."
    ),
    "waitlisted": Both(
        "名额已满，您已进入候补。有人取消报名时会自动递补并通知您。",
        "This shift is full, so you are on the waitlist. If a place becomes available, "
        "you will be accepted and notified.",
    ),
    "applied": Both(
        "申请已提交，负责人确认后会通知您。",
        "Application submitted. You will be notified of the decision.",
    ),
}

WAYS: Mapping[str, Both] = {
    "qr": Both("扫码", "by QR code"),
    "code": Both("签到码", "by check-in code"),
    "location": Both("定位", "by location"),
    "roll_call": Both("负责人点名", "by roll call"),
    "walk_in": Both("现场报名", "as a walk-in"),
    "offline": Both("负责人离线点名", "by offline roll call"),
    "correction": Both("更正", "by correction"),
    "back_entry": Both("补录", "by back-entry"),
    "system": Both("系统自动", "automatically"),
}


def state(row: Row) -> Word:
    """Return the label and badge colour for a sign-up's status or attendance."""
    if row["open"]:
        return _IN
    if any(not interval["void"] for interval in row["intervals"]):
        return _CAME
    if was_removed(row):
        return _REMOVED
    if row["status"] == "withdrawn" and (row.get("ended") or {}).get("by") == SUSPENSION:
        return _TAKEN_BACK
    return _WORDS[row["status"]]


def check_in_time(row: Row, now: datetime) -> bool:
    """Return whether to show a check-in or check-out button for the sign-up now."""
    open_now = bool(row["opens_at"] <= now <= row["closes_at"])
    return row["status"] == "accepted" and open_now and (bool(row["open"]) or now < row["end"])
