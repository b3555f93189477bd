"""Clean the texts that an event quotes from an activity, before any channel words a message."""

from collections.abc import Mapping
from typing import Any

from shared.contracts.envelope import Event
from shared.people.text_filter import TextFilter

_QUOTED_FIELDS = ("activity_title", "address", "role", "reason", "next_course", "overlaps")


def clean_event(event: Event, text_filter: TextFilter) -> Event:
    """Return a copy of an event about an activity without the filter's names and phones."""
    if "activity_title" not in event["data"]:
        return event
    return {**event, "data": _clean_fields(event["data"], text_filter)}


def _clean_fields(data: Mapping[str, Any], text_filter: TextFilter) -> dict[str, Any]:
    cleaned = dict(data)
    for name, value in data.items():
        if name in _QUOTED_FIELDS and isinstance(value, str):
            cleaned[name] = text_filter.for_participants(value)
        elif isinstance(value, list):  # each of a duty's shifts may have its own address
            cleaned[name] = [
                _clean_fields(row, text_filter) if isinstance(row, dict) else row for row in value
            ]
    return cleaned
