"""Find imported hours without times on days that also have recorded service.

The ledger cannot tell whether they are the same service, so both count until the office decides.
One anomaly covers the rows of one import, day and activity.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from datetime import tzinfo
from typing import NamedTuple

from services.hours.core.ledger.domain.imported import (
    ImportedJournal,
    entry_id_of_journal,
    imported_minutes,
    may_repeat_attendance,
)
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.oversight.anomalies.domain.evidence import MAX_EVIDENCE, Anomaly, local_day

SAME_DAY_IMPORT = "same_day_import"
_MAX_NAMED_ACTIVITIES = 3


class Pair(NamedTuple):
    """A volunteer's imported row, and her attendances on its day."""

    row: ImportedJournal
    attendances: Sequence[Journal]


def find_pairs(
    rows: Iterable[ImportedJournal],
    attendances: Iterable[Journal],
    decided_ids: Container[str],
    zone: tzinfo,
) -> Iterator[Pair]:
    """Yield the undecided pairs. Of a volunteer's equal rows, the nearest in length is taken."""
    recorded: defaultdict[tuple[str, str | None], list[Journal]] = defaultdict(list)
    for credit in attendances:
        day = local_day(credit["check_in_at"], zone).isoformat()
        recorded[credit["volunteer_id"], day].append(credit)
    equal_rows: defaultdict[tuple[object, ...], list[ImportedJournal]] = defaultdict(list)
    for row in rows:
        if (row["volunteer_id"], row["date"]) in recorded:
            equal_rows[row["volunteer_id"], *_subject_of(row)].append(row)
    for group in equal_rows.values():
        doubtful = list(filter(may_repeat_attendance, group))
        if doubtful and not any(entry_id_of_journal(row) in decided_ids for row in group):
            own = recorded[group[0]["volunteer_id"], group[0]["date"]]
            minutes = sum(map(minutes_of, own))
            distances = [abs(imported_minutes(row) - minutes) for row in doubtful]
            yield Pair(doubtful[distances.index(min(distances))], own)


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
        attendances = [credit for pair in group for credit in pair.attendances]
        activities = sorted({credit["activity_title"] for credit in attendances})
        facts = {
            "entry_ids": entry_ids,
            "day": first["date"],
            "title": first["title"] or "—",
            "source": first["source"],
            "activities": " / ".join(activities[:_MAX_NAMED_ACTIVITIES]),
            "people": len(group),
            "minutes": sum(imported_minutes(pair.row) for pair in group),
        }
        yield Anomaly(
            kind=SAME_DAY_IMPORT,
            about=tuple(entry_ids),
            organisation_path=first["organisation_path"],
            people=sorted(pair.row["volunteer_id"] for pair in group),
            recorders=[],
            evidence=[credit["_id"] for credit in attendances[:MAX_EVIDENCE]],
            size=len(attendances),
            latest=max(credit["check_in_at"] for credit in attendances),
            facts=facts,
            api_keys={},
        )
