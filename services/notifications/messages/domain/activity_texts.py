"""Clean the texts that an event quotes from an activity, before any channel words a message."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from shared.contracts.event import Event

_QUOTED_FIELDS = ("activity_title", "address", "role", "reason", "next_course", "overlaps")


def clean_event(event: Event, clean: Callable[[str], str]) -> Event:
    """Return a copy of an event about an activity with each quoted text cleaned."""
    if "activity_title" not in event["data"]:
        return event
    return {**event, "data": _clean_fields(event["data"], clean)}


def _clean_fields(data: Mapping[str, Any], clean: Callable[[str], str]) -> dict[str, Any]:
    cleaned = dict(data)
    for name, value in data.items():
        if name in _QUOTED_FIELDS and isinstance(value, str):
            cleaned[name] = clean(value)
        elif isinstance(value, list):  # each of a duty's shifts may have its own address
            cleaned[name] = [
                _clean_fields(row, clean) if isinstance(row, dict) else row for row in value
            ]
    return cleaned


def list_quoted_texts(events: Iterable[Event]) -> set[str]:
    """Return the texts that ``clean_event`` cleans."""
    texts: set[str] = set()

    def collect(text: str) -> str:
        texts.add(text)
        return text

    for event in events:
        clean_event(event, collect)
    return texts
