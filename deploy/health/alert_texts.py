"""The messages that administrators get about the system's health."""

from collections.abc import Sequence

from deploy.health.alert_policy import Occasion
from services.notifications.messages.domain.builders import Text
from shared.health.checks import Check
from shared.pages import Bilingual

_TITLES: dict[Occasion, Bilingual] = {
    "fault": Bilingual("爱心计时出现故障", "Kindhours has a fault"),
    "reminder": Bilingual("爱心计时的故障仍未排除", "Kindhours still has a fault"),
    "all_clear": Bilingual("爱心计时已恢复正常", "Kindhours is working again"),
}
_SEE_STATUS = Bilingual(
    "请系统管理员查看“系统状态”。", "Administrators: please open System status."
)
_ALL_CLEAR = Bilingual("故障已排除，无需再处理。", "The fault has cleared. There is nothing to do.")


def build_texts(occasion: Occasion, faults: Sequence[Check], url: str) -> dict[str, Text]:
    """Return the message by language. ``url`` is the site's address, or empty if unknown."""
    texts = {}
    for language, colon in (("zh", "："), ("en", ": ")):
        paragraphs = [
            f"{getattr(check.title, language)}{colon}{getattr(check.text, language)}"
            for check in faults
        ]
        paragraphs.append(getattr(_ALL_CLEAR if occasion == "all_clear" else _SEE_STATUS, language))
        if url:
            paragraphs.append(f"{url.rstrip('/')}/office/health")
        texts[language] = Text(getattr(_TITLES[occasion], language), "\n\n".join(paragraphs))
    return texts
