"""Clean the texts that an event quotes, before any channel words a message."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from shared.contracts.event import Event
from shared.people.text_cleaner import list_texts, rewrite_texts

# The service that sends a ``message`` has cleaned it, and has shown its writer the result.
_QUOTED_FIELDS = (
    *("activity_title", "address", "bring", "overlaps", "title", "titles", "team_name"),
    *("reason", "finding", "explanation", "unit", "source", "place"),
    *("qualification", "missing_qualifications", "next_course"),
)


def _list_fields(event: Event) -> tuple[str, ...]:
    """Name the typed fields. ``role`` is typed in an activity, and otherwise a code."""
    return (*_QUOTED_FIELDS, "role") if "activity_title" in event["data"] else _QUOTED_FIELDS


def clean_event(event: Event, clean: Callable[[str], str]) -> Event:
    """Return a copy of an event with each quoted text cleaned."""
    return {**event, "data": rewrite_texts(event["data"], clean, _list_fields(event))}


def list_quoted_texts(events: Iterable[Event]) -> set[str]:
    """Return the texts that ``clean_event`` cleans."""
    return {text for event in events for text in list_texts(event["data"], _list_fields(event))}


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
