"""Rebuild the fact rows of reported figures, venues and expenses from their cases."""

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.domain.lines.cases import Lines, of_expense, of_place, of_reported
from services.registers.store.cases import EXPENSES, PLACES, REPORTED

_BATCH = 200
_LEFT_BY = {REPORTED: of_reported, PLACES: of_place, EXPENSES: of_expense}


def count_cases(*, context: Context) -> None:
    """Rewrite all case fact rows in batches; correct rows are unchanged."""
    for collection in _LEFT_BY:
        last: str | None = ""
        while last is not None:
            last = _count_some(collection, last, context)


def _count_some(collection: str, after: str, context: Context) -> str | None:
    """Process one batch and return its last id, or None when finished."""
    store = context.store

    def work(session: ClientSession) -> str | None:
        rows = store.cases.some(collection, after, _BATCH, session)
        lines: Lines = {}
        for row in rows:
            lines |= _LEFT_BY[collection](row)
        store.lines.put(store.lines.those(lines, session), lines, session)
        return str(rows[-1]["_id"]) if rows else None

    return store.transaction(work)
