"""Find imported hours without times on days that also have recorded service.

The ledger cannot tell whether they are the same service, so it holds the doubtful minutes until the
office decides (ledger/domain/imported_days.py). One anomaly covers the rows of one import, day and
activity. An answer that the upload was given is listed as a decided anomaly, where it can be
changed.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import tzinfo
from typing import NamedTuple

from services.hours.core.ledger.domain.imported import (
    Answer,
    ImportedJournal,
    claimed_minutes,
    entry_id_of_journal,
    held_minutes,
    may_repeat_attendance,
)
from services.hours.core.ledger.domain.imported_days import (
    day_of_row,
    group_by_day,
    list_unanswered,
)
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.oversight.anomalies.domain.evidence import MAX_EVIDENCE, Anomaly

SAME_DAY_IMPORT = "same_day_import"
_MAX_NAMED_ACTIVITIES = 3


class Pair(NamedTuple):
    """A volunteer's imported row, and the attendances on its day that one question is about."""

    row: ImportedJournal
    attendances: Sequence[Journal]
    answers: Sequence[Answer] = ()  # if the upload asked the question


def find_pairs(
    rows: Iterable[ImportedJournal], attendances: Iterable[Journal], zone: tzinfo
) -> Iterator[Pair]:
    """Yield the pairs that the office has not decided, and those that it decided at the upload."""
    recorded = group_by_day(attendances, zone)
    for row in rows:
        own = recorded.get(day_of_row(row), ())
        if may_repeat_attendance(row) and (unanswered := list_unanswered(row, own)):
            yield Pair(row, unanswered)
        answers = [answer for answer in row.get("answers", ()) if answer["is_from_upload"]]
        shift_ids = {answer["shift_id"] for answer in answers}
        if answered := [credit for credit in own if credit["shift_id"] in shift_ids]:
            yield Pair(row, answered, answers)


def _subject_of(pair: Pair) -> tuple[str, ...]:
    """Return what an anomaly's rows share. For an upload's answer, it never changes."""
    row = pair.row
    subject = row["import_id"], row["date"] or "", row["title"] or ""
    return (*subject, row["imported_at"].isoformat()) if pair.answers else subject


def _list_shift_ids(pair: Pair) -> list[str]:
    answered_ids = {answer["shift_id"] for answer in pair.answers}
    return sorted(answered_ids | {credit["shift_id"] for credit in pair.attendances})


def build_anomalies(pairs: Iterable[Pair]) -> Iterator[Anomaly]:
    """Group the pairs. A question is about exactly its rows and shifts; others make a new one."""
    groups: defaultdict[tuple[str, ...], list[Pair]] = defaultdict(list)
    for pair in pairs:
        groups[_subject_of(pair)].append(pair)
    for subject, group in groups.items():
        first, _, answers = group[0]
        shift_ids = {entry_id_of_journal(pair.row): _list_shift_ids(pair) for pair in group}
        compared = sorted(":".join((key, *ids)) for key, ids in shift_ids.items())
        by_person = {pair.row["volunteer_id"]: pair.attendances for pair in group}
        attendances = [credit for own in by_person.values() for credit in own]
        activities = sorted({credit["activity_title"] for credit in attendances})
        facts: dict[str, object] = {
            "shift_ids": shift_ids,
            "day": first["date"],
            "title": first["title"] or "—",
            "source": first["source"],
            "activities": " / ".join(activities[:_MAX_NAMED_ACTIVITIES]),
            "people": len(by_person),
            "minutes": sum(claimed_minutes(pair.row) for pair in group),
            "held": 0 if answers else sum(held_minutes(pair.row) for pair in group),
        }
        if answers:
            facts["upload"] = {
                "status": "declined" if answers[0]["is_same"] else "dismissed",
                "by": first["submitted_by"],
                "at": first["imported_at"],
            }
        yield Anomaly(
            kind=SAME_DAY_IMPORT,
            about=subject if answers else tuple(compared),
            organisation_path=first["organisation_path"],
            people=sorted(by_person),
            recorders=[],
            evidence=[credit["_id"] for credit in attendances[:MAX_EVIDENCE]],
            size=len(attendances),
            latest=max(credit["check_in_at"] for credit in attendances),
            facts=facts,
            api_keys={},
        )
