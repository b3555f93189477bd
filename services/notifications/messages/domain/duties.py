"""Word the single message that summarises a volunteer's changed shifts in a duty or series.

A duty's (值班) event lists shifts under their effect on the volunteer, such as ``added`` or
``removed``, and each effect becomes one sentence. A series' event lists further shifts under
``other_dates``. Pairs of texts are (Chinese, English).
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, tzinfo
from operator import itemgetter
from typing import Any

from services.notifications.messages.domain.formatting import MessageTemplate, format_time_range
from shared.language.stored_texts import localise_address

DUTY_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "duty_roster_changed": {
        "zh": MessageTemplate("{subject}：{activity}", "「{activity}」{shifts}{because}{advice}"),
        "en": MessageTemplate("{subject}: {activity}", "“{activity}”.{shifts}{because}{advice}"),
    },
}
_MAX_LISTED = 10
_SUBJECTS: dict[tuple[str, ...], tuple[str, str]] = {
    ("added",): ("值班安排", "Your duty"),
    ("removed",): ("值班取消", "Duty cancelled"),
}
_ANY_SUBJECT = ("值班有变", "Duty changed")
_SENTENCES = {
    "added": ("为您安排了：{}。", " You are on duty: {}."),
    "removed": ("已取消，不必到场：{}。", " Cancelled, so you need not come: {}."),
    "changed": (
        "有变更，现为：{}。如您曾为这些班次找人替班，需要重新发起。",
        (
            " These have changed, and are now: {}. If you had asked for a stand-in for them, ask "
            "again."
        ),
    ),
    "clashing": ("与您的其他报名时间重叠：{}。", " These clash with another of your shifts: {}."),
    "ineligible": ("您目前不符合条件：{}。", " You no longer meet the requirements for: {}."),
}
_MORE = ("{}等{}次", "{} ({} shifts in all)")
_OTHER_DATES = ("本通知同时适用于：{}。", " This also applies to: {}.")
_LOCATION = ("地点：{}。", " Location: {}.")
_AT = ("{}（{}）", "{} at {}")
_ADVICE = (
    "如不能参加，请在“我的报名”中取消或找人替班。",
    " If you cannot come, decline or find a stand-in under My shifts.",
)


def duty_placeholders(data: Mapping[str, Any], language: str, zone: tzinfo) -> dict[str, str]:
    """Return the ``subject``, a sentence per kind of change, and ``advice`` if a shift remains."""
    index = int(language != "zh")
    sentences = []
    for effect, sentence in _SENTENCES.items():
        if shifts := data.get(effect):
            sentences.append(sentence[index].format(_format_shifts(shifts, language, zone)))
    going = [row for effect in _SENTENCES if effect != "removed" for row in data.get(effect, ())]
    advice = _ADVICE[index] if going else ""
    if going and not any("address" in row for row in going):
        advice = _LOCATION[index].format(localise_address(data["address"], language)) + advice
    effects = tuple(effect for effect in _SENTENCES if data.get(effect))
    subject = _SUBJECTS.get(effects, _ANY_SUBJECT)[index]
    return {"subject": subject, "shifts": "".join(sentences), "advice": advice}


def other_dates_sentence(data: Mapping[str, Any], language: str, zone: tzinfo) -> str:
    """Return the sentence that extends a message to further dates of a series, or ""."""
    if not (shifts := data.get("other_dates")):
        return ""
    return _OTHER_DATES[language != "zh"].format(_format_shifts(shifts, language, zone))


def _format_shifts(shifts: Sequence[Mapping[str, str]], language: str, zone: tzinfo) -> str:
    index = int(language != "zh")
    times = []
    for row in sorted(shifts, key=itemgetter("start", "end")):
        start = datetime.fromisoformat(row["start"])
        end = datetime.fromisoformat(row["end"])
        text = format_time_range(start, end, language, zone)
        if "address" in row:
            text = _AT[index].format(text, localise_address(row["address"], language))
        times.append(text)
    listed = ("、", "; ")[index].join(times[:_MAX_LISTED])
    return _MORE[index].format(listed, len(times)) if len(times) > _MAX_LISTED else listed


def list_superseded(data: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the sign-ups whose earlier messages a duty's or series' change has made untrue."""
    if "duty_id" not in data:
        # ``was`` is the status before a sign-up ended.
        is_ended_or_changed = "was" in data or "changes" in data
        return tuple(
            row["sign_up_id"] for row in data.get("other_dates", ()) if is_ended_or_changed
        )
    shifts = (*data.get("removed", ()), *data.get("changed", ()))
    return tuple(row["sign_up_id"] for row in shifts if "sign_up_id" in row)
