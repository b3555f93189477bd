"""What a group is told of activities, as one message in one language."""

from collections.abc import Mapping
from datetime import datetime, tzinfo
from typing import Any

from services.notifications.domain.messages import Message, Text
from services.notifications.domain.phrases import LANGUAGES, field_names, span

_TITLES = {
    "activity_published": ("新活动：{title}", "New: {title}"),
    "activity_changed": ("活动有变更（{changes}）：{title}", "Changed ({changes}): {title}"),
    "activity_cancelled": ("活动取消：{title}", "Cancelled: {title}"),
}
_GOES_ON = ("照常举行：{title}", "On again after all: {title}")
_WORTH_TELLING = {"status", "shifts", "address"}
_MOST_SHIFTS = 5
_MORE = ("……共{count}场", "… {count} shifts in all")


def group_message_of(event: Mapping[str, Any], zone: tzinfo, url: str) -> Message | None:
    """The message, or None where there is nothing to come to or to stay away from: a change of
    other things, an activity that is over."""
    kind, data = event["type"].split(".", 1)[-1], event["data"]
    if "voided" in data:  # a correction of the records
        return None
    at, changes = datetime.fromisoformat(event["time"]), data.get("changes", [])
    ends = [datetime.fromisoformat(one["end"]) for one in data["shifts"]]
    if max(ends, default=at) <= at or (changes and not _WORTH_TELLING & set(changes)):
        return None
    titles = _GOES_ON if "status" in changes else _TITLES[kind]
    texts = {}
    for number, language in enumerate(LANGUAGES):
        named = {"title": data["title"], "changes": field_names(changes, language)}
        title = " ".join(titles[number].format_map(named).split())
        texts[language] = Text(title, _body(data, language, zone, url))
    about = {"activity_id": data["activity_id"]}
    return Message(event["id"], "", kind, at, about, texts, to="group")


def _body(data: Mapping[str, Any], language: str, zone: tzinfo, url: str) -> str:
    """When, where, and the public page."""
    times = sorted((one["start"], one["end"]) for one in data["shifts"])
    lines = [
        span(datetime.fromisoformat(start), datetime.fromisoformat(end), language, zone)
        for start, end in times[:_MOST_SHIFTS]
    ]
    if len(times) > _MOST_SHIFTS:
        lines.append(_MORE[LANGUAGES.index(language)].format(count=len(times)))
    return "\n".join(
        (*lines, " ".join(data["address"].split()), f"{url}/activities/{data['activity_id']}")
    )
