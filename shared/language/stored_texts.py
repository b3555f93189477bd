"""Texts that the system stores where a user's name or reason would be, and their translations."""

from shared.contracts.volunteer_fields import ERASED_NAME

MERGED = "重复的志愿者资料已合并 / duplicate volunteer profiles were merged"
UNMERGED = "资料合并已撤销 / the merge of volunteer profiles was undone"
CLAIMED = "本人认领了以往记录 / the volunteer claimed the earlier record"
OVERLAP_REASON = (
    "与另一次服务重叠的时间重新计算 / time shared with another service was counted anew"
)
CORRECTED_REASON = "考勤已更正 / the attendance was corrected"
ACTIVITY_ENDED = "负责人结束了活动 / the organiser ended the activity"
CHECKED_AT_ENDING = "结束活动时核对 / checked when the activity was ended"
ENDING_UNDONE = "已撤销结束活动 / ending the activity was undone"
VISIT_TITLE = "关爱服务（走访）"
VISIT_WITHDRAWN = "走访已作废或时长被驳回 / the visit was voided or its hours were rejected"

TRANSLATIONS = {
    VISIT_TITLE: ["关爱服务", "Care service"],
    ERASED_NAME: [ERASED_NAME, "Deleted volunteer"],
    **{
        text: text.split(" / ")
        for text in (MERGED, UNMERGED, CLAIMED, OVERLAP_REASON, CORRECTED_REASON, VISIT_WITHDRAWN)
    },
    **{text: text.split(" / ") for text in (ACTIVITY_ENDED, CHECKED_AT_ENDING, ENDING_UNDONE)},
}


def localise(text: str, language: str) -> str:
    """Return one of these texts in the language, and any other text unchanged."""
    zh, en = TRANSLATIONS.get(text, (text, text))
    return zh if language == "zh" else en
