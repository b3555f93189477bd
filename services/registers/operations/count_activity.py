"""Update the session and course fact rows from activity events.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance.
"""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.domain.lines import Line
from services.registers.domain.lines.activities import activity_rows, linked_ids
from shared.contracts.envelope import Event


def count_activity(events: Sequence[Event], *, context: Context) -> None:
    """Rebuild each activity's rows from its latest revision, deleting those of removed shifts."""
    newest = {
        event["data"]["activity_id"]: event
        for event in sorted(events, key=lambda event: int(event["data"]["revision"]))
    }

    def work(session: ClientSession) -> None:
        stored = context.store.activities.get_many(newest, session)
        fresh = {
            key: event
            for key, event in newest.items()
            if key not in stored or stored[key]["revision"] <= event["data"]["revision"]
        }
        after: dict[str, Line | None] = {}
        for key, event in fresh.items():
            shifts = stored[key]["shifts"] if key in stored else []
            after |= dict.fromkeys([key, *(shift["shift_id"] for shift in shifts)])
            after |= {
                line["_id"]: line
                for line in activity_rows(event["data"], event["time"], context.zone)
            }
        states = [event["data"] for event in fresh.values()]
        context.store.activities.put([(state, linked_ids(state)) for state in states], session)
        before = context.store.lines.get_many(after, session)
        context.store.lines.put(before, after, session)
        rows = (*before.values(), *after.values())
        courses = {row["_id"] for row in rows if row and row["what"] == "course"}
        context.store.lines.redate_learners([*courses], session)

    context.store.transaction(work)
