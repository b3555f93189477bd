"""Keep text out of the events of confidential cases.

Events outlive a case's key, in the outbox history, in dead letters and in messages.
"""

import re
from collections.abc import Iterator, Mapping

from shared.storage.outbox import OutboxEntry, unpack_events

_NOT_FREE_TEXT = re.compile(
    r"""
      [0-9a-f]{24}                          # an id
    | [a-z_]{0,30}                          # a state or a choice
    | /[a-z0-9/_-]*                         # an organisation path or a local URL
    | \d{4}-\d\d-\d\d(T[\d:.+Z-]+)?         # a date or a time
    | \D{1,4}\d{4}-\d{4,}                   # a case number
    """,
    re.VERBOSE,
)


def check_no_free_text(events: list[OutboxEntry]) -> None:
    """Raise ValueError if an event carries free text.

    This exposes a wrong hook in its first test. It judges by form, and not by comparing with the
    case's values, so that nothing a user types can make a correct hook fail.
    """
    for event in unpack_events(events):
        for name, value in event["data"].items():
            if not all(map(_NOT_FREE_TEXT.fullmatch, _strings(value))):
                raise ValueError(f"a confidential case cannot publish {event['type']}.{name}")


def _strings(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, Mapping):
        for item in value.values():
            yield from _strings(item)
    elif isinstance(value, list):
        for item in value:
            yield from _strings(item)
