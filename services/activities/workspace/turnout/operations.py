"""Keep the turnout series up to date.

An event only says which activity to count again, so duplicates and their order do not matter.
Check-ins and check-outs cause no work here.
"""

from collections.abc import Iterable
from functools import partial

from services.activities.context import Context
from services.activities.workspace.turnout.store import in_batches


def count_turnout(activity_ids: Iterable[str], *, context: Context) -> None:
    for batch in in_batches(sorted({*activity_ids})):
        context.store.transaction(partial(context.store.turnout.refresh, batch, context.zone))


def move_turnout(*, context: Context) -> None:
    """Count shifts where each year's tree now puts them. Safe to interrupt."""
    count_turnout(context.store.turnout.list_misplaced(), context=context)
