"""Update the fact rows from honour events.

An honour is an award given to a volunteer. A fact row (``Line``) is one countable record behind the
statistics, such as a session held or an attendance.
"""

from collections.abc import Sequence

from services.registers.context import Context
from services.registers.domain.lines import Line
from services.registers.domain.lines.honours import apply_honour
from services.registers.operations.count import apply_events
from shared.contracts.envelope import Event
from shared.messaging.outcomes import Hold


def count_honour(events: Sequence[Event], *, context: Context) -> None:
    """Store and count honours.

    Raises Hold if an older event has no organisation path and its volunteer is not replicated yet.
    """
    context.store.honours.save_many(event["data"] for event in events)
    people = context.store.copies.people({event["data"]["volunteer_id"] for event in events})

    def rewrite(line: Line | None, event: Event) -> Line:
        data = event["data"]
        path = data.get("organisation_path")
        if path is None and data["volunteer_id"] not in people:
            raise Hold(f"volunteer {data['volunteer_id']} is not known yet")
        return apply_honour(line, event, path or people[data["volunteer_id"]]["organisation_path"])

    apply_events(
        [(event["data"]["honour_id"], event) for event in events], rewrite, context=context
    )
