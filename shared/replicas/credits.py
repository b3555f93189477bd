"""Read the ledger's events for a service's copy of credited hours."""

from collections.abc import Iterable, Iterator

from shared.contracts.event import Event
from shared.contracts.hours import HoursCorrected, HoursCredited


def is_reversal(event: Event) -> bool:
    """Return whether an attendance's event is about a reversal, which has an odd journal number."""
    return int(event["data"]["journal_id"].rpartition("-")[2]) % 2 == 1


def is_passed_on(event: Event) -> bool:
    """Return whether a profile merge reversed this credit only to give it to another profile.

    A replica that keeps each attendance's latest journal can skip it. The new credit's event may
    come a batch later, and the attendance would look reversed meanwhile.
    """
    return bool(event["data"].get("merged_ids")) and is_reversal(event)


def pair_replacements(events: Iterable[Event]) -> Iterator[Event]:
    """Yield the events, with the reversal of a replaced back-entry directly before its successor.

    Correcting three hours to two reverses one back-entry and credits another, for the same
    volunteer and shift. The reversal's own event may come a batch earlier, and would leave her
    without hours meanwhile. So it is skipped, and rebuilt from what the successor says about it.
    """
    for event in events:
        data = event["data"]
        if event["type"] == HoursCorrected.type and "successor_id" in data:
            continue
        if event["type"] == HoursCredited.type and "back_entry" in data.get("replaces", {}):
            yield _rebuild_reversal(event)
        yield event


def _rebuild_reversal(successor: Event) -> Event:
    data = dict(successor["data"])
    replaces = data.pop("replaces")
    data |= {
        "minutes": 0,
        "minutes_before": replaces["minutes_before"],
        "reason": replaces["reason"],
        "explanation": None,
        "has_overtime": False,
        **replaces["back_entry"],  # its ids and times
    }
    return {**successor, "type": HoursCorrected.type, "data": data}
