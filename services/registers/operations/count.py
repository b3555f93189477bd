"""Apply a batch of events to the fact rows: read, rewrite, save.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance.

Each batch is one transaction. Batches run one at a time, because attendance and hours events arrive
together and touch the same rows and rollups. If two workers conflict, the later one retries.
"""

from collections.abc import Callable, Iterable
from threading import Lock

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.domain.lines import Line
from shared.contracts.envelope import Event

Rewrite = Callable[[Line | None, Event], Line]
_LOCK = Lock()


def apply_events(
    events: Iterable[tuple[str, Event]],
    rewrite: Rewrite,
    *,
    context: Context,
    attendances: bool = False,
) -> None:
    """Apply ``rewrite`` to each (row id, event) pair and save the rows.

    ``attendances`` marks presence and learner rows, whose totals are derived on saving.
    """
    lines = context.store.lines
    save = lines.put_attendances if attendances else lines.put
    keyed_events = list(events)

    def work(session: ClientSession) -> None:
        before = lines.get_many({key for key, _ in keyed_events}, session)
        after: dict[str, Line] = {}
        for key, event in keyed_events:
            after[key] = {**rewrite(after.get(key, before.get(key)), event), "_id": key}
        save(before, after, session)

    if keyed_events:
        with _LOCK:
            context.store.transaction(work)
