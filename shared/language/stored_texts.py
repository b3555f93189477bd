"""Texts that the system stores where a user's name or reason would be, and their translations."""

import re

from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.contracts.volunteer_fields import ERASED_NAME

MERGED = "重复的志愿者资料已合并 / duplicate volunteer profiles were merged"
UNMERGED = "资料合并已撤销 / the merge of volunteer profiles was undone"
RELEASED = "暂缓的时长已计入 / the hours on hold were credited"
CLAIMED = "本人认领了以往记录 / the volunteer claimed the earlier record"
OVERLAP_REASON = (
    "与另一次服务重叠的时间重新计算 / time shared with another service was counted anew"
)
DAILY_LIMIT_REASON = "按每日时长上限重新计算 / the day was recounted against the daily limit"
MINIMUM_REASON = (
    "按本场次最短在场时间重新计算 / the shift was recounted against its minimum attendance"
)
TRAVEL_REASON = "本场次的路途时间重新计算 / the shift's travel time was recounted"
REVERSED_REASON = "记录已冲销 / the entry was reversed"
CORRECTED_REASON = "考勤已更正 / the attendance was corrected"
CORRECTION_UNDONE = "更正已撤销 / the correction was undone"
ACTIVITY_ENDED = "负责人结束了活动 / the organiser ended the activity"
CHECKED_AT_ENDING = "结束活动时核对 / checked when the activity was ended"
CHECKED_WITH_BATCH = "已随整批补录核对 / checked with its batch of back-entries"
FROM_PAPER_SHEET = "据纸质签到表补录 / recorded from a paper sign-in sheet"
FROM_ACTIVITY_PHOTOS = "以活动照片为凭证 / the photos of the activity are the proof"
ENDING_UNDONE = "已撤销结束活动 / ending the activity was undone"
CANCELLATION_UNDONE = "已撤销取消活动 / cancelling the shift was undone"
VISIT_TITLE = "关爱服务（走访）"
VISIT_WITHDRAWN = "走访已作废或时长被驳回 / the visit was voided or its hours were rejected"

TAPPED_BY_MISTAKE = "误点撤销 · tapped by mistake"
NOT_ON_SITE = "已记为不在现场，如有误请找负责人 · Marked as not here. If wrong, tell the organiser."
NEVER_ACCEPTED = (
    "活动已结项，负责人没有确认您到场。如果您参加了服务，请找负责人补录时长"
    " · The activity was closed before anybody confirmed your arrival."
    " If you served, ask the organiser to record your hours."
)
CANCELLED_WHILE_WAITING = (
    "场次已取消，负责人没有确认您到场。如果您在取消前参加了服务，请联系负责人"
    " · The shift was cancelled, and nobody confirmed your arrival."
    " If you served until then, tell the organiser."
)
CAME_WITH_ACCOUNT = "本人已用自己的账号签到 · she checked in with her own account"
OFFLINE_CHECK_OUT = "离线点名签退 · checked out by offline roll call"
AFTER_DEATH = "签到日期在去世之后 · checked in after the date of death"
SHIFT_ADDED_BY_MISTAKE = "增加的场次已撤回 · the shift was added by mistake"
ORGANISATION_CLOSED = "主办单位已停用 · the organisation was closed"
POSTPONED = "活动改期 · the shift was postponed"
MOVED = "调到其他场次 · moved to another shift"
TOO_FEW_LESSONS = "考勤更正后未达到到课比例 · too few lessons after a correction"
NOT_COLLECTED = "逾期未领取 · not fetched in time"
DUTY_ROTA = "值班表 · duty rota"
DUTY_CHANGED = "值班安排有调整 · the duty's schedule has changed"
DUTY_CLOSED = "暂停值班 · the duty is closed"
DUTY_HOLIDAY = "节假日不值班 · there is no duty on holidays"
IMPORT_UNDONE = "导入已撤销 · the import was undone"
REMARK = "备注 · Remark"

_SEPARATOR = re.compile(" [/·] ")
_BILINGUAL = (
    MERGED,
    UNMERGED,
    RELEASED,
    CLAIMED,
    OVERLAP_REASON,
    DAILY_LIMIT_REASON,
    MINIMUM_REASON,
    TRAVEL_REASON,
    REVERSED_REASON,
    CORRECTED_REASON,
    CORRECTION_UNDONE,
    ACTIVITY_ENDED,
    CHECKED_AT_ENDING,
    CHECKED_WITH_BATCH,
    FROM_PAPER_SHEET,
    FROM_ACTIVITY_PHOTOS,
    ENDING_UNDONE,
    CANCELLATION_UNDONE,
    VISIT_WITHDRAWN,
    TAPPED_BY_MISTAKE,
    NOT_ON_SITE,
    CAME_WITH_ACCOUNT,
    NEVER_ACCEPTED,
    CANCELLED_WHILE_WAITING,
    OFFLINE_CHECK_OUT,
    AFTER_DEATH,
    SHIFT_ADDED_BY_MISTAKE,
    ORGANISATION_CLOSED,
    POSTPONED,
    MOVED,
    TOO_FEW_LESSONS,
    NOT_COLLECTED,
    DUTY_ROTA,
    DUTY_CHANGED,
    DUTY_CLOSED,
    DUTY_HOLIDAY,
    IMPORT_UNDONE,
    REMARK,
)
TRANSLATIONS = {
    VISIT_TITLE: ["关爱服务", "Care service"],
    ERASED_NAME: [ERASED_NAME, "Deleted volunteer"],
    **{text: _SEPARATOR.split(text) for text in _BILINGUAL},
}


def localise(text: str, language: str) -> str:
    """Return one of these texts in the language, and any other text unchanged."""
    zh, en = TRANSLATIONS.get(text, (text, text))
    return zh if language == "zh" else en


def localise_address(address: str, language: str) -> str:
    """Return an address for a message. A shelter's is withheld in the reader's language.

    Pages leave that text as it is stored, because their forms send it back.
    """
    if address != WITHHELD_ADDRESS:
        return address
    zh, en = _SEPARATOR.split(address)
    return zh if language == "zh" else en
