"""Status labels and result messages for the organiser's pages."""

from collections.abc import Mapping

from services.activities.core.sign_ups.domain.roster_rows import FLAG_LABELS
from shared.pages import Bilingual

SIGN_UPS: Mapping[str, Bilingual] = {
    "applied": Bilingual("待审核", "Pending"),
    "accepted": Bilingual("已通过", "Accepted"),
    "waitlisted": Bilingual("候补", "Waitlist"),
    "declined": Bilingual("未通过", "Declined"),
    "withdrawn": Bilingual("已取消报名", "Sign-up cancelled"),
    "cancelled": Bilingual("已取消", "Cancelled"),
    "no_show": Bilingual("缺席", "No-show"),
}
SIGN_UP_GROUPS: Mapping[str, Bilingual] = {
    **SIGN_UPS,
    "cancelled": Bilingual("已取消或无出勤记录", "Cancelled or no attendance"),
}
SIGN_UP_TONES: Mapping[str, str] = {
    "applied": "warning",
    "accepted": "success",
    "waitlisted": "info",
    "no_show": "danger",
}
MARKS: Mapping[str, Bilingual] = {mark: Bilingual(*label) for mark, label in FLAG_LABELS.items()}


def summarise_bulk_action(verb: Bilingual, number: int, refused: list[str]) -> tuple[str, str]:
    """Summarise a bulk action in Chinese and English, quoting the first three errors."""
    zh = f"{verb.zh}{number}人。"
    en = f"{number} {verb.en}."
    if refused:
        details = "；".join(refused[:3]) + ("……" if len(refused) > 3 else "")
        zh = f"{zh}未完成{len(refused)}人：{details}"
        details = " ".join(refused[:3]) + (" …" if len(refused) > 3 else "")
        en = f"{en} {len(refused)} failed: {details}"
    return zh, en
