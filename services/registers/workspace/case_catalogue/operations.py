"""Rebuild the cases' fact rows, and update stored paths after an organisation moves in the tree."""

from functools import partial

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.store.collections import EXPENSES, REPORTED, VENUES
from services.registers.core.figures.domain.entries import reported_rows
from services.registers.core.figures.domain.office_rows import (
    Lines,
    award_rows,
    expense_rows,
    venue_rows,
)
from services.registers.core.figures.operations import move_series
from services.registers.core.figures.store import rows
from services.registers.records.awards.store import NOMINATIONS
from services.registers.store.inventory import INVENTORY
from shared.replicas import moves
from shared.storage.inventory import Located

_COUNT_BATCH = 200
_ROW_BUILDERS = {
    REPORTED: reported_rows,
    VENUES: venue_rows,
    EXPENSES: expense_rows,
    NOMINATIONS: award_rows,
}

_MOVE_BATCH = 2_000
_FACT_ROWS = Located(rows.COLLECTION, "custom", path="path")
"""Fact rows move in transactions, together with their monthly totals."""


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
        rows = store.cases.batch_after(collection, after, _COUNT_BATCH, session)
        lines: Lines = {}
        for row in rows:
            lines |= _ROW_BUILDERS[collection](row)
        store.lines.put(store.lines.get_many(lines, session), lines, session)
        return str(rows[-1]["_id"]) if rows else None

    return store.transaction(work)


def follow_moves(*, context: Context) -> int:
    """Update outdated paths and return the number of changed records. Safe to interrupt."""
    store = context.store
    changed = moves.follow_moves(store.database, INVENTORY)
    for outdated in moves.outdated_paths(store.database, [_FACT_ROWS]):
        move_batch = partial(store.lines.move_batch, outdated.stored, _MOVE_BATCH)
        while moved := store.transaction(move_batch):
            changed += moved
    return changed + move_series(context=context)
