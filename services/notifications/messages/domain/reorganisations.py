"""Templates that tell an organisation's coordinators of its move, merger or closure."""

from services.notifications.messages.domain.formatting import MessageTemplate


def _templates(zh: str, en: str) -> dict[str, MessageTemplate]:
    return {
        "zh": MessageTemplate(
            f"{{organisation}}{zh}",
            f"{{organisation}}{zh}。本级和下级的家庭档案、求助记录，经第二人确认或等待期"
            "（最长7天）满后，交给接手的组织。在任干部可在“今日”页面查看和确认。"
            "如果您不知道这次调整，请立即向上级妇联反映。",
        ),
        "en": MessageTemplate(
            f"{{organisation}} {en}",
            f"{{organisation}} {en}. Families and help requests at and below it pass to those who "
            "take over once a second person confirms, or within 7 days. Serving coordinators can "
            "confirm on Today. If you know nothing of this change, tell the federation above.",
        ),
    }


REORGANISATION_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "organisation_reorganised": _templates("已合并到其他组织", "was merged into another"),
    "organisation_reorganised.moved": _templates("的上级已调整", "has a new parent"),
    "organisation_reorganised.closed": _templates("已停用", "was closed"),
    "organisation_reorganised.restored": _templates("的合并已撤销", "had its merger revoked"),
}
