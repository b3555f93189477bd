"""Read the ledger's events for a service's copy of credited hours."""

from collections.abc import Iterable, Iterator

from shared.contracts.event import Event
from shared.contracts.hours import HoursCorrected, HoursCredited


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
