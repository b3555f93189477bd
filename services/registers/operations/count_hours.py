"""Add credited minutes to the attendance fact rows."""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.domain.lines.presences import apply_credit
from services.registers.operations.count import apply_events
from shared.contracts.envelope import Event
from shared.ids import id_from


def count_hours(events: Sequence[Event], *, context: Context) -> None:
    """Apply hours events. A back-entry has no attendance event, so this creates its row."""
    keyed_events = [
        (id_from(event["data"]["shift_id"], event["data"]["volunteer_id"]), event)
        for event in events
    ]
    apply_events(
        keyed_events, lambda line, event: apply_credit(line, event, context.zone), context=context
    )
