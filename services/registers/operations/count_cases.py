"""Rebuild the fact rows of reported figures, venues, expenses and awards from their cases.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. A case is an office record with a form and a status workflow, such as a plan item,
project or venue; its ``CaseType`` declares the fields and transitions.
"""

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.domain.lines.awards import award_rows
from services.registers.domain.lines.cases import Lines, expense_rows, place_rows, reported_rows
from services.registers.store.awards import NOMINATIONS
from services.registers.store.cases import EXPENSES, PLACES, REPORTED

_BATCH = 200
_ROW_BUILDERS = {
    REPORTED: reported_rows,
    PLACES: place_rows,
    EXPENSES: expense_rows,
    NOMINATIONS: award_rows,
}


def count_cases(*, context: Context) -> None:
    """Rewrite all case fact rows in batches; correct rows are unchanged."""
    for collection in _ROW_BUILDERS:
        last: str | None = ""
        while last is not None:
            last = _count_batch(collection, last, context)


def _count_batch(collection: str, after: str, context: Context) -> str | None:
    """Process one batch and return its last id, or None when finished."""
    store = context.store

    def work(session: ClientSession) -> str | None:
        rows = store.cases.batch_after(collection, after, _BATCH, session)
        lines: Lines = {}
        for row in rows:
            lines |= _ROW_BUILDERS[collection](row)
        store.lines.put(store.lines.get_many(lines, session), lines, session)
        return str(rows[-1]["_id"]) if rows else None

    return store.transaction(work)
