"""Update the fact rows from attendance events."""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.domain.lines.presences import LEAVES, attended
from services.registers.operations.count import count
from shared.contracts.envelope import Event
from shared.ids import id_from


def count_attendance(events: Sequence[Event], *, context: Context) -> None:
    """Count one row per volunteer and shift, or per learner and course.

    Roles that earn neither service nor training hours are skipped.
    """
    keyed_events = [(_line_of(event), event) for event in events if _gives(event) in LEAVES]
    count(keyed_events, lambda line, event: attended(line, event, context.zone), context=context)


def _gives(event: Event) -> str:
    return str(event["data"].get("gives", "service"))


def _line_of(event: Event) -> str:
    data = event["data"]
    parent_id = data["activity_id"] if _gives(event) == "training" else data["shift_id"]
    return id_from(parent_id, data["volunteer_id"])
