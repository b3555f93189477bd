"""Clean the texts that an event quotes, before any channel words a message."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from shared.contracts.event import Event

_QUOTED_FIELDS = ("activity_title", "address", "role", "reason", "next_course", "overlaps")
# The events that quote no activity, by the field that they have and the text that they quote.
_OTHER_TEXTS = {"team_name": "team_name", "honour_id": "title", "training_id": "title"}


def clean_event(event: Event, clean: Callable[[str], str]) -> Event:
    """Return a copy of an event with each quoted text cleaned."""
    data = event["data"]
    if "activity_title" in data:
        return {**event, "data": _clean_fields(data, clean)}
    names = {name for key, name in _OTHER_TEXTS.items() if key in data and data.get(name)}
    return {**event, "data": {**data, **{name: clean(data[name]) for name in names}}}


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


def list_addresses(events: Iterable[Event]) -> set[str]:
    """Return the addresses among the quoted texts."""
    return {address for event in events for address in _find_addresses(event["data"])}


def _find_addresses(data: Mapping[str, Any]) -> Iterator[str]:
    for name, value in data.items():
        if name == "address" and isinstance(value, str):
            yield value
        elif isinstance(value, list):
            for row in value:
                if isinstance(row, dict):
                    yield from _find_addresses(row)
