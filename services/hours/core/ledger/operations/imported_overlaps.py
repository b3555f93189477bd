"""Recount the timed imported rows that a posting affects, in its transaction.

Every posting writes its volunteer's account, so of a concurrent import and attendance one is
retried and then sees the other.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.imported import (
    ImportedJournal,
    active_imports,
    claimed_minutes,
    with_overlap,
)
from services.hours.core.ledger.domain.imported_overlaps import (
    build_recount,
    count_overlaps,
    list_counting,
)
from services.hours.core.ledger.domain.journal_types import Journal, Window
from services.hours.store import Store

_LONGEST = timedelta(days=2)
"""No row or attendance ends later than this after its start."""


class Recount(NamedTuple):
    """The imported journals that a posting must write."""

    posted: list[ImportedJournal]
    """The posting's own, each new credit less its overlap."""
    caused: list[ImportedJournal]
    """A reversal and a new credit for each stored row whose overlap changes."""


def recount_imports(
    attendances: Sequence[Journal],
    imports: Sequence[ImportedJournal],
    store: Store,
    session: ClientSession,
    at: datetime,
) -> Recount:
    """Work out the overlaps as they will be once these journals are written. Up to two reads."""
    timed = [journal for journal in imports if "windows" in journal]
    changed = [journal["window"] for journal in attendances]
    changed += [window for journal in timed for window in journal["windows"]]
    if not changed:
        return Recount([*imports], [])
    period = Window(
        start=min(window["start"] for window in changed),
        end=max(window["end"] for window in changed),
    )
    people = {journal["volunteer_id"] for journal in attendances}
    people |= {journal["volunteer_id"] for journal in timed}
    # The rows within the period may change, and each depends on whatever overlaps it.
    first = period["start"] - 2 * _LONGEST
    last = period["end"] + _LONGEST
    stored = store.imported.list_timed(people, first, last, session)
    rows = list(filter(claimed_minutes, active_imports([*stored, *timed])))
    if not rows:
        return Recount([*imports], [])
    holders = {row["volunteer_id"] for row in rows}
    recorded = [*store.journals.list_between(holders, first, last, session), *attendances]
    overlaps = count_overlaps(rows, list_counting(recorded))

    posted_ids = {journal["_id"] for journal in timed}
    merged_ids = {journal["volunteer_id"] for journal in attendances if "merged_ids" in journal}
    merged_ids |= {journal["volunteer_id"] for journal in timed if "merged_ids" in journal}
    caused = []
    for row in rows:
        overlap = overlaps[row["_id"]]
        is_stored = row["_id"] not in posted_ids
        if is_stored and overlap != row.get("overlap", 0) and _is_within(row, period):
            journals = build_recount(row, overlap, at)
            caused += _mark_as_merged(journals) if row["volunteer_id"] in merged_ids else journals
    posted = [
        with_overlap(journal, overlaps[journal["_id"]]) if overlaps.get(journal["_id"]) else journal
        for journal in imports
    ]
    return Recount(posted, caused)


def _is_within(row: ImportedJournal, period: Window) -> bool:
    return any(
        window["start"] < period["end"] and period["start"] < window["end"]
        for window in row["windows"]
    )


def _mark_as_merged(journals: Sequence[ImportedJournal]) -> list[ImportedJournal]:
    """Keep certificates valid and send no message, as for all that a merge of profiles recounts."""
    credit = journals[-1]
    ids = credit.get("merged_ids", [credit["volunteer_id"]])
    return [{**journal, "merged_ids": ids} for journal in journals]
