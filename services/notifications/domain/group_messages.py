"""WeCom group messages about published, changed and cancelled activities."""

from collections.abc import Mapping
from datetime import datetime, tzinfo
from typing import Any

from services.notifications.domain.formatting import LANGUAGES, field_names, format_time_range
from services.notifications.domain.messages import Message, Text
from shared.contracts.event import Event

_TITLES = {
    "activity_published": ("新活动：{title}", "New: {title}"),
    "activity_changed": ("活动有变更（{changes}）：{title}", "Changed ({changes}): {title}"),
    "activity_cancelled": ("活动取消：{title}", "Cancelled: {title}"),
}
_REINSTATED_TITLES = ("照常举行：{title}", "No longer cancelled: {title}")
_ANNOUNCED_CHANGES = {"status", "shifts", "address"}
_MAX_SHIFTS = 5
_MORE_SHIFTS = ("……共{count}场", "… {count} shifts in total")


def build_group_message(event: Event, zone: tzinfo, url: str) -> Message | None:
    """Build the group message for an activity event.

    Returns None if the activity has ended, or if a change leaves status, shifts and address alone.
    """
    kind, data = event["type"].split(".", 1)[-1], event["data"]
    if "voided" in data:  # only a correction to the records
        return None
    at, changes = datetime.fromisoformat(event["time"]), data.get("changes", [])
    ends = [datetime.fromisoformat(shift["end"]) for shift in data["shifts"]]
    if max(ends, default=at) <= at or (changes and not _ANNOUNCED_CHANGES & set(changes)):
        return None
    titles = _REINSTATED_TITLES if "status" in changes else _TITLES[kind]
    texts = {}
    for number, language in enumerate(LANGUAGES):
        placeholders = {"title": data["title"], "changes": field_names(changes, language)}
        title = " ".join(titles[number].format_map(placeholders).split())
        texts[language] = Text(title, _body(data, language, zone, url))
    about = {"activity_id": data["activity_id"]}
    return Message(event["id"], "", kind, at, about, texts, to="group")


def _body(data: Mapping[str, Any], language: str, zone: tzinfo, url: str) -> str:
    """Format the shift times, the address and the link to the public page."""
    times = sorted((shift["start"], shift["end"]) for shift in data["shifts"])
    lines = [
        format_time_range(
            datetime.fromisoformat(start), datetime.fromisoformat(end), language, zone
        )
        for start, end in times[:_MAX_SHIFTS]
    ]
    if len(times) > _MAX_SHIFTS:
        lines.append(_MORE_SHIFTS[LANGUAGES.index(language)].format(count=len(times)))
    return "\n".join(
        (*lines, " ".join(data["address"].split()), f"{url}/activities/{data['activity_id']}")
    )
