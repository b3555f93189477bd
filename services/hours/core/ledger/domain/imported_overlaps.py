"""Count imported rows that have times of day, so that no minute counts twice.

A row's ``overlap`` is the part of its minutes that something else has. An attendance comes first,
because it has a witness. Of two rows, the one that was imported first comes first. A row of 9:00 to
12:00 therefore counts 60 minutes beside an attendance of 9:00 to 11:00, whichever arrived first,
and 180 once that attendance is reversed.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from operator import itemgetter
from typing import NamedTuple

from services.hours.core.ledger.domain.imported import (
    ImportedJournal,
    build_import_reversal,
    build_successor,
    claimed_minutes,
    with_overlap,
)
from services.hours.core.ledger.domain.journal_types import Journal, Window
from services.hours.core.ledger.domain.times import to_epoch_minute
from shared.hour_counting import RowTimes, count_taken
from shared.language.stored_texts import OVERLAP_REASON


class _Claim(NamedTuple):
    """The times of an imported row or, without a ``row``, of an attendance."""

    windows: Sequence[Window]
    row: ImportedJournal | None = None

    @property
    def start(self) -> datetime:
        return self.windows[0]["start"]


def minutes_in(windows: Iterable[Window]) -> set[int]:
    """Return the minutes since 1970 that these times cover."""
    return {
        minute
        for window in windows
        for minute in range(to_epoch_minute(window["start"]), to_epoch_minute(window["end"]))
    }


def list_counting(journals: Iterable[Journal]) -> list[Journal]:
    """Return the unreversed credits of attendances that take their minutes from imported rows."""
    journals = list(journals)
    reversed_ids = {journal.get("reverses") for journal in journals}
    return [
        journal
        for journal in journals
        if journal["kind"] == "credit"
        and journal["_id"] not in reversed_ids
        and not journal["short"]
        and journal["window"]["start"] < journal["window"]["end"]
    ]


def count_overlaps(
    rows: Iterable[ImportedJournal], attendances: Iterable[Journal]
) -> dict[str, int]:
    """Return the overlap of each of these unreversed timed rows, by its journal's id."""
    claims: defaultdict[str, list[_Claim]] = defaultdict(list)
    for row in rows:
        claims[row["volunteer_id"]].append(_Claim(row["windows"], row))
    for credit in attendances:
        claims[credit["volunteer_id"]].append(_Claim([credit["window"]]))
    return {
        key: overlap
        for own_claims in claims.values()
        for run in _split_into_runs(own_claims)
        for key, overlap in _count_run(run)
    }


def _split_into_runs(claims: Iterable[_Claim]) -> Iterator[list[_Claim]]:
    """Yield groups of claims, of which none shares a minute with another."""
    run: list[_Claim] = []
    reached = None
    for claim in sorted(claims, key=lambda claim: claim.start):
        if reached and claim.start >= reached:
            yield run
            run = []
        run.append(claim)
        end = max(window["end"] for window in claim.windows)
        reached = max(reached or end, end)
    yield run


def _count_run(run: Sequence[_Claim]) -> Iterator[tuple[str, int]]:
    rows = [claim.row for claim in run if claim.row]
    if len(run) == 1 or not rows:
        yield from ((row["_id"], 0) for row in rows)
        return
    recorded = minutes_in(window for claim in run if not claim.row for window in claim.windows)
    earlier: list[RowTimes] = []
    for row in sorted(rows, key=itemgetter("imported_at", "check_in_at", "_id")):
        own = minutes_in(row["windows"])
        overlap = len(own & recorded) + count_taken(own - recorded, earlier)
        yield row["_id"], min(overlap, claimed_minutes(row))
        earlier.append((claimed_minutes(row), own))


def build_recount(
    credit: ImportedJournal, overlap: int, at: datetime, held: int = 0
) -> list[ImportedJournal]:
    """Build the reversal of a row's credit, and its successor with another overlap."""
    reversal = build_import_reversal(credit, OVERLAP_REASON, at)
    successor = build_successor(credit, reversal)
    if "earning_id" in successor:
        successor["earning_id"] = successor["_id"]
    return [reversal, with_overlap(successor, overlap, held)]
