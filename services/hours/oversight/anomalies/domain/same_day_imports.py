"""Find imported hours without times on days that also have recorded service.

The ledger cannot tell whether they are the same service, so it holds the doubtful minutes until the
office decides (ledger/domain/imported_days.py). One anomaly covers the rows of one import, day and
activity.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import tzinfo
from typing import NamedTuple

from services.hours.core.ledger.domain.imported import (
    ImportedJournal,
    claimed_minutes,
    entry_id_of_journal,
    held_minutes,
    may_repeat_attendance,
)
from services.hours.core.ledger.domain.imported_days import Day, day_of_attendance, day_of_row
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.oversight.anomalies.domain.evidence import MAX_EVIDENCE, Anomaly

SAME_DAY_IMPORT = "same_day_import"
_MAX_NAMED_ACTIVITIES = 3


class Pair(NamedTuple):
    """A volunteer's imported row, and her attendances on its day."""

    row: ImportedJournal
    attendances: Sequence[Journal]


def find_pairs(
    rows: Iterable[ImportedJournal], attendances: Iterable[Journal], zone: tzinfo
) -> Iterator[Pair]:
    """Yield the pairs that the office has not decided."""
    recorded: defaultdict[Day, list[Journal]] = defaultdict(list)
    for credit in attendances:
        recorded[day_of_attendance(credit, zone)].append(credit)
    for row in filter(may_repeat_attendance, rows):
        if own := recorded.get(day_of_row(row)):
            yield Pair(row, own)


def _subject_of(row: ImportedJournal) -> tuple[str, str, str]:
    return row["import_id"], row["date"] or "", row["title"] or ""


def build_anomalies(pairs: Iterable[Pair]) -> Iterator[Anomaly]:
    """Group the pairs. An anomaly is about exactly its rows, so other rows make another one."""
    groups: defaultdict[tuple[str, ...], list[Pair]] = defaultdict(list)
    for pair in pairs:
        groups[_subject_of(pair.row)].append(pair)
    for group in groups.values():
        first = group[0].row
        entry_ids = sorted(entry_id_of_journal(pair.row) for pair in group)
        by_person = {pair.row["volunteer_id"]: pair.attendances for pair in group}
        attendances = [credit for own in by_person.values() for credit in own]
        activities = sorted({credit["activity_title"] for credit in attendances})
        facts = {
            "entry_ids": entry_ids,
            "day": first["date"],
            "title": first["title"] or "—",
            "source": first["source"],
            "activities": " / ".join(activities[:_MAX_NAMED_ACTIVITIES]),
            "people": len(by_person),
            "minutes": sum(claimed_minutes(pair.row) for pair in group),
            "held": sum(held_minutes(pair.row) for pair in group),
        }
        yield Anomaly(
            kind=SAME_DAY_IMPORT,
            about=tuple(entry_ids),
            organisation_path=first["organisation_path"],
            people=sorted(by_person),
            recorders=[],
            evidence=[credit["_id"] for credit in attendances[:MAX_EVIDENCE]],
            size=len(attendances),
            latest=max(credit["check_in_at"] for credit in attendances),
            facts=facts,
            api_keys={},
        )
