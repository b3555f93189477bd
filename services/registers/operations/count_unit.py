"""Update the fact rows from organisation and team events."""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.domain.lines.units import founded
from services.registers.operations.count import count
from shared.contracts.envelope import Event


def count_unit(events: Sequence[Event], what: str, *, context: Context) -> None:
    """Apply change events; ``what`` is "organisation" or "team"."""
    keyed_events = [(event["data"][f"{what}_id"], event) for event in events]
    count(
        keyed_events, lambda line, event: founded(line, event, what, context.zone), context=context
    )
