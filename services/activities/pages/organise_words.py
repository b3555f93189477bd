"""Status labels and result messages for the organiser's pages."""

from collections.abc import Mapping
from typing import Any

from services.activities.domain.roster_rows import FLAG_LABELS
from services.activities.operations.publishing.repeat_weekly import WeekOutcome
from shared.pages import Both, t
from shared.web.problems import language

Row = Mapping[str, Any]
STATUS: Mapping[str, tuple[Both, str]] = {
    "draft": (Both("草稿", "Draft"), "secondary"),
    "published": (Both("已发布", "Published"), "success"),
    "ended": (Both("待结项", "Ready to close"), "warning"),
    "closed": (Both("已结项", "Closed"), "secondary"),
    "voided": (Both("已作废", "Voided"), "danger"),
    "cancelled": (Both("已取消", "Cancelled"), "danger"),
}
SIGN_UPS: Mapping[str, Both] = {
    "applied": Both("待审核", "Pending"),
    "accepted": Both("已录取", "Accepted"),
    "waitlisted": Both("候补", "Waitlist"),
    "declined": Both("未录取", "Declined"),
    "withdrawn": Both("已取消报名", "Sign-up cancelled"),
    "cancelled": Both("已取消", "Cancelled"),
    "no_show": Both("缺席", "No-show"),
}
MARKS: Mapping[str, Both] = {mark: Both(*label) for mark, label in FLAG_LABELS.items()}
_WEEK_BADGES: Mapping[str, tuple[Both, str]] = {
    "done": (Both("已创建", "Created"), "success"),
    "repeated": (Both("已存在，未重复创建", "Already exists"), "secondary"),
    "refused": (Both("未完成", "Failed"), "danger"),
}


def outcome(one: WeekOutcome) -> dict[str, Any]:
    """Return the display values for ``one``, the result for one week of a weekly series."""
    label, kind = _WEEK_BADGES[one.status]
    if one.status == "done" and one.activity and one.activity["status"] == "published":
        label = STATUS["published"][0]
    reason = one.refusal.text(language()) if one.refusal else ""
    if one.refusal and one.activity:
        reason += t("（已存为草稿）", " (saved as a draft)")
    return {
        "starts_at": one.starts_at,
        "text": label,
        "kind": kind,
        "activity": one.activity,
        "reason": reason,
    }


def summarise_bulk_action(verb: Both, number: int, refused: list[str]) -> tuple[str, str]:
    """Summarise a bulk action in Chinese and English, quoting the first three errors."""
    zh, en = f"{verb.zh}{number}人。", f"{number} {verb.en}."
    if refused:
        details = "；".join(refused[:3]) + ("……" if len(refused) > 3 else "")
        zh, en = f"{zh}未完成{len(refused)}人：{details}", f"{en} {len(refused)} failed: {details}"
    return zh, en
