"""Add credited minutes to the attendance fact rows.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. A back-entry credits hours after the fact, without a check-in.
"""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.domain.lines.earlier_hours import apply_imported_entry
from services.registers.domain.lines.presences import apply_credit
from services.registers.operations.count import apply_events
from shared.contracts.envelope import Event
from shared.ids import id_from

_BATCH_SIZE = 1_000


def count_hours(events: Sequence[Event], *, context: Context) -> None:
    """Apply hours events. A back-entry has no attendance event, so this creates its row."""
    keyed_events = [
        (id_from(event["data"]["shift_id"], event["data"]["volunteer_id"]), event)
        for event in events
        if "entries" not in event["data"]
    ]
    apply_events(
        keyed_events,
        lambda line, event: apply_credit(line, event, context.zone),
        context=context,
        attendances=True,
    )
    imported: list[tuple[str, Event]] = [
        (entry["journal_id"].rpartition("-")[0], {**event, "data": event["data"] | entry})
        for event in events
        for entry in event["data"].get("entries", ())
    ]
    for start in range(0, len(imported), _BATCH_SIZE):
        apply_events(imported[start : start + _BATCH_SIZE], apply_imported_entry, context=context)
