"""The one message about all of a volunteer's changed shifts in a duty or series."""

from collections.abc import Mapping, Sequence
from datetime import datetime, tzinfo
from typing import Any

from services.notifications.messages.domain.formatting import MessageTemplate, format_time_range

DUTY_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "duty_roster_changed": {
        "zh": MessageTemplate("值班安排：{activity}", "「{activity}」{shifts}{advice}"),
        "en": MessageTemplate("Your duty: {activity}", "“{activity}”.{shifts}{advice}"),
    },
}
_MAX_LISTED = 10
_SENTENCES = {
    "added": ("为您安排了：{}。", " You are on duty: {}."),
    "removed": ("已取消，不必到场：{}。", " Cancelled, so you need not come: {}."),
    "changed": ("有变更，现为：{}。", " Changed, and now: {}."),
    "clashing": ("与您的其他报名时间重叠：{}。", " These clash with another of your shifts: {}."),
    "ineligible": ("您目前不符合条件：{}。", " You no longer meet the requirements for: {}."),
}
_MORE = ("{}等{}次", "{} ({} shifts in all)")
_OTHER_DATES = ("本通知同时适用于：{}。", " This also applies to: {}.")
_ADVICE = (
    "地点：{}。如不能参加，请在“我的报名”中取消或找人替班。",
    " Location: {}. If you cannot come, decline or find a stand-in under My shifts.",
)


def duty_placeholders(data: Mapping[str, Any], language: str, zone: tzinfo) -> dict[str, str]:
    """Return ``shifts``, a sentence per kind of change, and ``advice`` if she has one to go to."""
    index, sentences = int(language != "zh"), []
    for effect, sentence in _SENTENCES.items():
        if shifts := data.get(effect):
            sentences.append(sentence[index].format(_format_shifts(shifts, language, zone)))
    has_shifts = any(data.get(effect) for effect in _SENTENCES if effect != "removed")
    advice = _ADVICE[index].format(data["address"]) if has_shifts else ""
    return {"shifts": "".join(sentences), "advice": advice}


def other_dates_sentence(data: Mapping[str, Any], language: str, zone: tzinfo) -> str:
    """Return the sentence that extends a message to further dates of a series, or ""."""
    if not (shifts := data.get("other_dates")):
        return ""
    return _OTHER_DATES[language != "zh"].format(_format_shifts(shifts, language, zone))


def _format_shifts(shifts: Sequence[Mapping[str, str]], language: str, zone: tzinfo) -> str:
    times = [
        format_time_range(
            datetime.fromisoformat(start), datetime.fromisoformat(end), language, zone
        )
        for start, end in sorted((row["start"], row["end"]) for row in shifts)
    ]
    index = int(language != "zh")
    listed = ("、", "; ")[index].join(times[:_MAX_LISTED])
    return _MORE[index].format(listed, len(times)) if len(times) > _MAX_LISTED else listed


def list_superseded(data: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the sign-ups whose earlier messages a duty's or series' change has made untrue."""
    if "duty_id" not in data:
        is_ended_or_changed = "was" in data or "changes" in data
        return tuple(
            row["sign_up_id"] for row in data.get("other_dates", ()) if is_ended_or_changed
        )
    shifts = (*data.get("removed", ()), *data.get("changed", ()))
    return tuple(row["sign_up_id"] for row in shifts if "sign_up_id" in row)
