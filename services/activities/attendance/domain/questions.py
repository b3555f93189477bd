"""Word the question about a scan. Others can read a kiosk, so it names no activity and no time."""

from collections.abc import Sequence
from datetime import datetime

from services.activities.attendance.domain.scans import MARGIN, Choice, Reading

CHOICE_LABELS: dict[Choice, dict[str, str]] = {
    "in": {"zh": "我刚到，现在开始服务", "en": "I just got here and am starting"},
    "next": {"zh": "我只参加下一场", "en": "I am only here for the next shift"},
    "continue": {"zh": "我继续服务", "en": "I am staying on"},
    "stayed": {"zh": "我一直在，继续服务", "en": "I was here all along and am staying"},
    "stayed_out": {"zh": "我一直在，现在离开", "en": "I was here all along and am leaving"},
    "out": {"zh": "我不再继续服务", "en": "I am not staying"},
}
BACK_ENTRY_NOTICE = {
    "zh": "中间有场次已过签退时间，请找负责人补录。",
    "en": "Check-out has closed for a shift in between. Ask the organiser for a back-entry.",
}
_STAYING_ON = {"zh": "您还继续服务吗？", "en": "Are you staying on?"}
_ALL_ALONG = {"zh": "您一直在这里服务吗？", "en": "Have you been here all along?"}
_WHICH = {"zh": "您是哪种情况？", "en": "Which of these applies to you?"}


def word_question(choices: Sequence[Choice], language: str) -> str:
    if "continue" in choices:
        return _STAYING_ON[language]
    return (_ALL_ALONG if "stayed_out" in choices else _WHICH)[language]


def find_rescan_choice(offered: Sequence[Reading], now: datetime) -> Choice | None:
    """Return the answer that scanning again gives at a kiosk without keys.

    It never claims past time for someone who may be arriving, and scanning twice to be sure.
    """
    for reading in offered:
        if reading.choice == "continue":
            return reading.choice
    is_over = all(reading.row["end"] - now <= MARGIN for reading in offered)
    has_stayed = any(reading.choice == "stayed_out" for reading in offered)
    return "stayed_out" if is_over and has_stayed else None
