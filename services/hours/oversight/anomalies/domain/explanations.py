"""Chinese and English descriptions of each kind of anomaly."""

from collections.abc import Mapping
from typing import Any

from services.hours.core.held_hours.domain import OWN_APPROVAL
from services.hours.oversight.anomalies.domain.same_day_imports import SAME_DAY_IMPORT

_TEXTS = {
    "many_back_entries": (
        "{day}，同一人补录了{people}人的时长，共{minutes}分钟。请核对证明材料。",
        (
            "On {day} one person back-entered {minutes} minutes for {people} people. "
            "Check the evidence."
        ),
    ),
    "nobody_came": (
        (
            "活动“{title}”无人签到，{people}人共{minutes}分钟全部为补录，且无人提出异议。"
            "请核实活动是否举行。"
        ),
        (
            "Nobody checked in at “{title}”. All {minutes} minutes for {people} people "
            "were back-entered, with no objections. Check that the activity took place."
        ),
    ),
    "at_night": (
        (
            "活动“{title}”中，{people}人在夜间（{from}点至{until}点）共服务{minutes}分钟。"
            "请核实时间是否属实。"
        ),
        (
            "“{title}” has {minutes} minutes recorded at night, between {from}:00 and "
            "{until}:00 (volunteers: {people}). Check that the times are correct."
        ),
    ),
    "friends": (
        (
            "近{days}天内，同一负责人登记的时长有{share}%（{minutes}分钟）归于{people}人。"
            "请核实这些人是否到场。"
        ),
        (
            "In the last {days} days, {share}% of the time one organiser recorded "
            "({minutes} minutes) went to the same volunteers ({people} in total). Check "
            "that they attended."
        ),
    ),
    "shared_device": (
        "{day}，同一部手机为{people}人签到。请核实他们是否到场。",
        "On {day} one phone checked in {people} people. Check that they attended.",
    ),
    "too_far_apart": (
        "两次服务的地点相距{metres}米，中间只隔{between}分钟，不可能都到场。",
        "Two activities were {metres} m and only {between} min apart: too far to attend both.",
    ),
    "outside_place": (
        "活动“{title}”有{times}次定位签到在活动范围之外，最远{metres}米。",
        (
            "“{title}” had {times} location check-ins from outside the check-in area, "
            "up to {metres} m away."
        ),
    ),
    "often_outside": (
        "同一人有{times}次定位签到在活动范围之外，最远{metres}米。",
        (
            "One volunteer checked in by location {times} times from outside the "
            "check-in area, up to {metres} m away."
        ),
    ),
    SAME_DAY_IMPORT: (
        (
            "{day}，{people}人既有“{activities}”的服务记录，又有从“{source}”导入的“{title}”"
            "共{minutes}分钟。导入的时长没有起止时间，其中{held}分钟暂缓计入。是同一次服务吗？"
        ),
        (
            "“{title}” was imported from “{source}” for {day}, without times (volunteers: "
            "{people}; minutes: {minutes}, of which {held} are on hold). They also have recorded "
            "service at “{activities}” on that day. Is it the same service?"
        ),
    ),
}
KINDS = (*_TEXTS, OWN_APPROVAL)
KINDS_THAT_DECIDE_HOURS = (OWN_APPROVAL, SAME_DAY_IMPORT)
"""These cast doubt on nobody. Dismissing one lets its hours count, and declining it does not."""
UNDETECTED_KINDS = ("many_back_entries", "nobody_came")
"""No detector raises these, but a database may hold findings of them."""
_OWN_APPROVAL_SOURCES = {
    "back_entry": (
        "活动“{title}”补录的{minutes}分钟",
        "{minutes} minutes back-entered for “{title}”",
    ),
    "import": ("从“{title}”导入的{minutes}分钟", "{minutes} minutes imported from “{title}”"),
    "balance": (
        "从“{title}”结转的时间币{balance}分钟",
        "{balance} minutes of time credits carried over from “{title}”",
    ),
    "import_and_balance": (
        "从“{title}”导入的{minutes}分钟及结转的时间币{balance}分钟",
        "{minutes} minutes, and {balance} minutes of time credits, imported from “{title}”",
    ),
}


def describe_anomaly(kind: str, facts: Mapping[str, Any]) -> dict[str, str]:
    """Return {zh, en}: the figures and what to check, worded without accusation."""
    if kind == OWN_APPROVAL:
        zh, en = _OWN_APPROVAL_SOURCES[facts["source"]]
        zh = f"档案合并后发现，{zh}由志愿者本人审核通过，须经另一位妇联干部核实才能计入。"
        en = (
            f"A merge of profiles shows that the volunteer herself approved {en}. "
            "They count only if another coordinator confirms them."
        )
    else:
        zh, en = _TEXTS[kind]
    return {"zh": zh.format_map(facts), "en": en.format_map(facts)}
