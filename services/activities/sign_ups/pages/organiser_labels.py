"""Status labels and result messages for the organiser's pages."""

from collections.abc import Mapping
from typing import Any

from services.activities.sign_ups.domain.roster_rows import FLAG_LABELS
from shared.pages import Both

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


def summarise_bulk_action(verb: Both, number: int, refused: list[str]) -> tuple[str, str]:
    """Summarise a bulk action in Chinese and English, quoting the first three errors."""
    zh, en = f"{verb.zh}{number}人。", f"{number} {verb.en}."
    if refused:
        details = "；".join(refused[:3]) + ("……" if len(refused) > 3 else "")
        zh, en = f"{zh}未完成{len(refused)}人：{details}", f"{en} {len(refused)} failed: {details}"
    return zh, en
