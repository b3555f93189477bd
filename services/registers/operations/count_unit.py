"""Update the fact rows from organisation and team events.

"Unit" means an organisation or a team. A fact row (``Line``) is one countable record behind the
statistics, such as a session held or an attendance.
"""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.domain.lines.units import apply_unit_change
from services.registers.operations.count import apply_events
from shared.contracts.envelope import Event


def count_unit(events: Sequence[Event], what: str, *, context: Context) -> None:
    """Apply change events; ``what`` is "organisation" or "team"."""
    keyed_events = [(event["data"][f"{what}_id"], event) for event in events]
    apply_events(
        keyed_events,
        lambda line, event: apply_unit_change(line, event, what, context.zone),
        context=context,
    )
