"""Word the question that a volunteer is asked when a check-in scan has several meanings.

For example, a scan at 11:55 between two shifts asks "Are you staying on?". scans.py works out the
meanings ("readings"). Bystanders can read a kiosk, so the question names no activity and no time.
"""

from collections.abc import Sequence
from datetime import datetime

from services.activities.core.attendance.domain.scan_readings import MARGIN, ScanChoice, ScanReading

CHOICE_LABELS: dict[ScanChoice, dict[str, str]] = {
    "in": {"zh": "我来参加服务", "en": "I am here to volunteer"},
    "next": {"zh": "我只参加下一场", "en": "I am only here for the next shift"},
    "continue": {"zh": "我继续服务", "en": "I am staying on"},
    "stayed": {"zh": "我一直在，继续服务", "en": "I was here all along and am staying"},
    "stayed_out": {"zh": "我一直在，现在离开", "en": "I was here all along and am leaving"},
    "out": {"zh": "我现在离开", "en": "I am leaving now"},
}
_RUNNING = {"zh": "我参加正在进行的这一场", "en": "I am here for the current shift"}
_NOT_ALL_ALONG: dict[ScanChoice, dict[str, str]] = {
    "in": {"zh": "不是，刚到。{}", "en": "No, I just got here. {}"},
    "next": {"zh": "不是，刚到。{}", "en": "No, I just got here. {}"},
    "out": {"zh": "不是，后一场没参加。{}", "en": "No, I missed the later shift. {}"},
}
UNFINISHED_NOTICE = {
    "zh": "签到或签退还没有完成。请回答问题，否则可能少计时长。",
    "en": "Not finished yet. Answer the question to check in or out, or you may lose hours.",
}
BACK_ENTRY_NOTICE = {
    "zh": "您中间参加的场次已过签退时间，请找负责人补录那一场的时长。",
    "en": "Check-out has closed for a shift in between. Ask the organiser to add its hours.",
}
_STAYING_ON = {"zh": "您还继续服务吗？", "en": "Are you staying on?"}
_ALL_ALONG = {"zh": "您一直在这里服务吗？", "en": "Have you been here all along?"}
_WHICH_WAY = {"zh": "您是来服务，还是要离开？", "en": "Are you arriving or leaving?"}
_WHICH_SHIFT = {"zh": "您现在参加哪一场？", "en": "Which shift are you here for?"}


def word_question(choices: Sequence[ScanChoice], language: str) -> str:
    if "continue" in choices:
        return _STAYING_ON[language]
    if "stayed_out" in choices:
        return _ALL_ALONG[language]
    return (_WHICH_WAY if "out" in choices else _WHICH_SHIFT)[language]


def word_answers(choices: Sequence[ScanChoice], language: str) -> dict[ScanChoice, str]:
    """Label the choices so that each answers the question and excludes the others."""
    labels = {choice: CHOICE_LABELS[choice][language] for choice in choices}
    if "in" in choices and "next" in choices:
        labels["in"] = _RUNNING[language]
    if "stayed_out" in choices:
        for choice in labels.keys() & _NOT_ALL_ALONG.keys():
            labels[choice] = _NOT_ALL_ALONG[choice][language].format(labels[choice])
    return labels


def find_rescan_choice(offered: Sequence[ScanReading], now: datetime) -> ScanChoice | None:
    """Return the answer that scanning again gives at a kiosk without keys.

    It is "continue" if that is offered. "stayed_out" adds past hours, so it is chosen only if every
    offered shift is over or nearly so: otherwise the volunteer may have just arrived, and scanned
    twice to be sure. None means that the second scan is no answer.
    """
    for reading in offered:
        if reading.choice == "continue":
            return reading.choice
    is_over = all(reading.row["end"] - now <= MARGIN for reading in offered)
    has_stayed = any(reading.choice == "stayed_out" for reading in offered)
    return "stayed_out" if is_over and has_stayed else None
