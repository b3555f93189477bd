"""Count imported rows that have a day but no times, beside the attendances of that day.

Only the office knows whether such a row is recorded service, and each answer is about one shift.
The minutes of the shifts that the row repeats are its ``overlap``: a row of 3 hours counts 1 beside
an attendance of 2. What remains is *held* as far as the shifts without an answer have minutes.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from datetime import tzinfo
from typing import NamedTuple

from services.hours.core.ledger.domain.imported import (
    Answer,
    ImportedJournal,
    claimed_minutes,
    is_timed,
    may_share_day,
)
from services.hours.core.ledger.domain.imported_overlaps import minutes_in
from services.hours.core.ledger.domain.journal_types import Journal, Window
from shared.hour_counting import RowTimes, count_taken

Day = tuple[str, str | None]
"""A volunteer's id and a local date, such as "2019-03-05"."""


class Overlap(NamedTuple):
    """The minutes that a row leaves out, and those of them that wait for an answer."""

    minutes: int
    held: int = 0


class _Claim(NamedTuple):
    """Up to ``limit`` of a row's minutes may be among the day's recorded ``minutes``."""

    row: ImportedJournal
    minutes: set[int]
    limit: int
    windows: Sequence[Window]  # of the attendances that the row would repeat


def day_of_row(row: ImportedJournal) -> Day:
    return row["volunteer_id"], row["date"]


def day_of_attendance(journal: Journal, zone: tzinfo) -> Day:
    return journal["volunteer_id"], journal["check_in_at"].astimezone(zone).date().isoformat()


def group_by_day(attendances: Iterable[Journal], zone: tzinfo) -> dict[Day, list[Journal]]:
    """Return these credits by volunteer and day."""
    by_day: dict[Day, list[Journal]] = {}
    for credit in attendances:
        by_day.setdefault(day_of_attendance(credit, zone), []).append(credit)
    return by_day


def build_answers(
    shift_ids: Iterable[str], attendances: Sequence[Journal], *, is_same: bool, is_from_upload: bool
) -> list[Answer]:
    """Build one answer for each shift. ``attendances`` are the volunteer's on the row's day."""
    return [
        {
            "shift_id": key,
            "is_same": is_same,
            "windows": [credit["window"] for credit in attendances if credit["shift_id"] == key],
            "is_from_upload": is_from_upload,
        }
        for key in sorted(set(shift_ids))
    ]


def list_unanswered(row: ImportedJournal, attendances: Iterable[Journal]) -> list[Journal]:
    """Return those of its day's attendances that the office has not compared with the row."""
    answered_ids = {answer["shift_id"] for answer in row.get("answers", ())}
    return [credit for credit in attendances if credit["shift_id"] not in answered_ids]


def count_day_overlaps(
    rows: Iterable[ImportedJournal],
    attendances: Iterable[Journal],
    days: Container[Day],
    zone: tzinfo,
) -> dict[str, Overlap]:
    """Return the overlap of the unreversed untimed rows of these days, by their journals' ids.

    The result leaves out the days on which no row has an overlap or can get one.
    """
    recorded = group_by_day(attendances, zone)
    by_day: defaultdict[Day, list[ImportedJournal]] = defaultdict(list)
    shared_days = set(recorded)
    for row in rows:
        if (day := day_of_row(row)) in days:
            by_day[day].append(row)
            if "overlap" in row or "answers" in row:
                shared_days.add(day)
    overlaps: dict[str, Overlap] = {}
    for day in shared_days & by_day.keys():
        overlaps.update(_count_day(by_day[day], recorded.get(day, ())))
    return overlaps


def _count_day(
    rows: Sequence[ImportedJournal], attendances: Sequence[Journal]
) -> Iterator[tuple[str, Overlap]]:
    """Share out one volunteer's recorded minutes of one day: first by the answers, then on hold."""
    timed = [(claimed_minutes(row), minutes_in(row["windows"])) for row in rows if is_timed(row)]
    repeats = [_claim_repeated(row, attendances, timed) for row in rows if may_share_day(row)]
    shares = _Shares()
    settled = shares.allot(repeats)
    doubts = []
    for row, _, limit, windows in repeats:
        unanswered = [credit["window"] for credit in list_unanswered(row, attendances)]
        rest = limit - settled[row["_id"]]
        doubts.append(_Claim(row, minutes_in(unanswered), rest, [*windows, *unanswered]))
    for key, held in shares.allot(doubt for doubt in doubts if doubt.minutes).items():
        yield key, Overlap(settled.pop(key) + held, held)
    yield from ((key, Overlap(minutes)) for key, minutes in settled.items())


def _claim_repeated(
    row: ImportedJournal,
    attendances: Sequence[Journal],
    timed: Sequence[RowTimes],
) -> _Claim:
    same = [answer for answer in row.get("answers", ()) if answer["is_same"]]
    shift_ids = {answer["shift_id"] for answer in same}
    minutes = minutes_in(item["window"] for item in attendances if item["shift_id"] in shift_ids)
    # The times of an answer outlast their attendance, and a timed row may have them too.
    windows = [window for answer in same for window in answer["windows"]]
    unrecorded = minutes_in(windows) - minutes_in(item["window"] for item in attendances)
    covered = sorted(unrecorded & set().union(*(own for _, own in timed)))
    minutes.update(covered[: count_taken(unrecorded, timed)])
    return _Claim(row, minutes, claimed_minutes(row), windows)


class _Shares:
    """Gives each recorded minute of a day to one row, or to each row of one service."""

    def __init__(self) -> None:
        self._earlier: list[tuple[_Claim, list[int], int]] = []  # with its minutes and overlap

    def allot(self, claims: Iterable[_Claim]) -> dict[str, int]:
        """Return the minutes that each claim's row leaves out, by its journal's id."""
        overlaps = {}
        for claim in sorted(claims, key=_rank):
            free = claim.minutes.copy()
            counted = 0  # by the other rows of its service
            for other, taken, overlap in self._earlier:
                if _are_one_service(claim, other):
                    counted += other.limit - overlap
                else:
                    free.difference_update(taken)
            overlap = overlaps[claim.row["_id"]] = min(len(free) + counted, claim.limit)
            self._earlier.append((claim, sorted(free)[:overlap], overlap))
        return overlaps


def _rank(claim: _Claim) -> tuple[object, ...]:
    """Put the rows with the least choice first, and of one file's the nearest in length."""
    distance = abs(claim.limit - len(claim.minutes))
    return len(claim.minutes), claim.row["imported_at"], distance, claim.row["_id"]


def _are_one_service(first: _Claim, second: _Claim) -> bool:
    """Return whether two files repeat the same single attendance, each under its own title.

    Two rows of one file are two services. So are two of one title, because an upload leaves out
    those that are the same.
    """
    one = first.row
    other = second.row
    if one["import_id"] == other["import_id"] or one["title"] == other["title"]:
        return False
    is_single = len(first.windows) == len(second.windows) == 1
    return is_single and not minutes_in(first.windows).isdisjoint(minutes_in(second.windows))
