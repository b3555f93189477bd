"""Update the fact rows from attendance events.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance.
"""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.domain.lines.presences import ROW_TYPE_BY_CREDIT, apply_attendance
from services.registers.operations.count import apply_events
from shared.contracts.envelope import Event
from shared.ids import id_from


def count_attendance(events: Sequence[Event], *, context: Context) -> None:
    """Count one row per volunteer and shift, or per learner and course.

    Roles that earn neither service nor training hours are skipped.
    """
    keyed_events = [
        (_row_id(event), event)
        for event in map(_for_origin, events)
        if _credit_type(event) in ROW_TYPE_BY_CREDIT
    ]
    apply_events(
        keyed_events,
        lambda line, event: apply_attendance(line, event, context.zone),
        context=context,
        attendances=True,
    )


def _for_origin(event: Event) -> Event:
    """Address a merged volunteer's corrected attendance to the row that first counted it."""
    origin = event["data"].get("merged_from")
    return {**event, "data": {**event["data"], "volunteer_id": origin}} if origin else event


def _credit_type(event: Event) -> str:
    return str(event["data"].get("gives", "service"))


def _row_id(event: Event) -> str:
    data = event["data"]
    parent_id = data["activity_id"] if _credit_type(event) == "training" else data["shift_id"]
    return id_from(parent_id, data["volunteer_id"])
