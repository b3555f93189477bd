"""Recount the imported rows that a posting affects, in its transaction.

Every posting writes its volunteer's account, so of a concurrent import and attendance one is
retried and then sees the other.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta, tzinfo
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.imported import (
    ImportedJournal,
    active_imports,
    claimed_minutes,
    held_minutes,
    is_timed,
    may_share_day,
    with_overlap,
)
from services.hours.core.ledger.domain.imported_days import (
    Overlap,
    count_day_overlaps,
    day_of_attendance,
    day_of_row,
)
from services.hours.core.ledger.domain.imported_overlaps import (
    build_recount,
    count_overlaps,
    list_counting,
)
from services.hours.core.ledger.domain.journal_types import Journal, Window
from services.hours.store import Store
from shared.hour_counting import is_full_date

_LONGEST = timedelta(days=2)
"""No row or attendance ends later than this after the start of its day."""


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
    zone: tzinfo,
) -> Recount:
    """Work out the overlaps as they will be once these journals are written. Up to two reads."""
    dated = [journal for journal in imports if is_full_date(journal["date"])]
    days = {*map(day_of_row, dated), *(day_of_attendance(item, zone) for item in attendances)}
    if not days:
        return Recount([*imports], [])
    dates = {date for _, date in days if date}
    period = Window(
        start=datetime.fromisoformat(min(dates)).replace(tzinfo=zone),
        end=datetime.fromisoformat(max(dates)).replace(tzinfo=zone) + _LONGEST,
    )
    # The rows within the period may change, and each depends on whatever overlaps it.
    first = period["start"] - 2 * _LONGEST
    last = period["end"] + _LONGEST
    people = {person for person, _ in days}
    stored = store.imported.list_dated(people, f"{first:%F}", f"{last:%F}", session)
    rows = [
        row
        for row in active_imports([*stored, *dated])
        if claimed_minutes(row) and (is_timed(row) or may_share_day(row))
    ]
    if not rows:
        return Recount([*imports], [])
    holders = {row["volunteer_id"] for row in rows}
    recorded = [*store.journals.list_between(holders, first, last, session), *attendances]
    counting = list_counting(recorded)
    timed = count_overlaps(filter(is_timed, rows), counting)
    overlaps = {key: Overlap(minutes) for key, minutes in timed.items()}
    overlaps |= count_day_overlaps(rows, counting, days, zone)

    posted_ids = {journal["_id"] for journal in dated}
    merged_ids = {journal["volunteer_id"] for journal in attendances if "merged_ids" in journal}
    merged_ids |= {journal["volunteer_id"] for journal in dated if "merged_ids" in journal}
    caused = []
    for row in rows:
        if row["_id"] in posted_ids or (is_timed(row) and not _is_within(row, period)):
            continue
        overlap = overlaps.get(row["_id"])  # None for an untimed row that is unaffected
        before = Overlap(row.get("overlap", 0), held_minutes(row))
        if overlap is not None and overlap != before:
            journals = build_recount(row, overlap.minutes, at, overlap.held)
            is_kept = row["volunteer_id"] in merged_ids or overlap.minutes == before.minutes
            caused += keep_certificates(journals) if is_kept else journals
    deducted = {key: overlap for key, overlap in overlaps.items() if overlap.minutes}
    posted = [
        with_overlap(journal, *deducted[journal["_id"]]) if journal["_id"] in deducted else journal
        for journal in imports
    ]
    return Recount(posted, caused)


def _is_within(row: ImportedJournal, period: Window) -> bool:
    return any(
        window["start"] < period["end"] and period["start"] < window["end"]
        for window in row["windows"]
    )


def keep_certificates(journals: Sequence[ImportedJournal]) -> list[ImportedJournal]:
    """Keep certificates valid and send no message, as for all that a merge of profiles recounts."""
    credit = journals[-1]
    ids = credit.get("merged_ids", [credit["volunteer_id"]])
    return [{**journal, "merged_ids": ids} for journal in journals]
