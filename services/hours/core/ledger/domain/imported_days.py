"""Count imported rows that have a day but no times, beside the attendances of that day.

Only the office knows whether such a row is the recorded service. If it says so, the day's recorded
minutes are the row's ``overlap``: a row of 3 hours counts 1 beside an attendance of 2. Until it
answers, the same minutes are *held*. A row that it calls other service counts in full.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from datetime import tzinfo

from services.hours.core.ledger.domain.imported import (
    ImportedJournal,
    claimed_minutes,
    is_timed,
    may_share_day,
)
from services.hours.core.ledger.domain.imported_overlaps import count_taken, minutes_in
from services.hours.core.ledger.domain.journal_types import Journal, Window

Day = tuple[str, str | None]
"""A volunteer's id and a local date, such as "2019-03-05"."""


def day_of_row(row: ImportedJournal) -> Day:
    return row["volunteer_id"], row["date"]


def day_of_attendance(journal: Journal, zone: tzinfo) -> Day:
    return journal["volunteer_id"], journal["check_in_at"].astimezone(zone).date().isoformat()


def group_windows(attendances: Iterable[Journal], zone: tzinfo) -> dict[Day, list[Window]]:
    """Return the times of these credits by volunteer and day."""
    windows: dict[Day, list[Window]] = {}
    for credit in attendances:
        windows.setdefault(day_of_attendance(credit, zone), []).append(credit["window"])
    return windows


def count_day_overlaps(
    rows: Iterable[ImportedJournal],
    attendances: Iterable[Journal],
    days: Container[Day],
    zone: tzinfo,
) -> dict[str, int]:
    """Return the overlap of the unreversed untimed rows of these days, by their journals' ids.

    The result leaves out the days on which no row has an overlap or can get one.
    """
    recorded = group_windows(attendances, zone)
    by_day: defaultdict[Day, list[ImportedJournal]] = defaultdict(list)
    shared_days = set(recorded)
    for row in rows:
        if (day := day_of_row(row)) in days:
            by_day[day].append(row)
            if "overlap" in row or "is_other_service" in row:
                shared_days.add(day)
    overlaps: dict[str, int] = {}
    for day in shared_days & by_day.keys():
        overlaps.update(_count_day(by_day[day], recorded.get(day, ())))
    return overlaps


def _count_day(
    rows: Sequence[ImportedJournal], windows: Sequence[Window]
) -> Iterator[tuple[str, int]]:
    """Share out one volunteer's recorded minutes of one day, which ``windows`` has."""
    recorded = minutes_in(windows)
    timed = [(row, minutes_in(row["windows"])) for row in rows if is_timed(row)]

    def rank(row: ImportedJournal) -> tuple[object, ...]:
        """Put the answered rows first, and of one file's the nearest in length."""
        distance = abs(claimed_minutes(row) - len(recorded))
        return "is_other_service" not in row, row["imported_at"], distance, row["_id"]

    earlier: list[tuple[ImportedJournal, int]] = []
    for row in sorted(filter(may_share_day, rows), key=rank):
        # The times that a row took outlast their attendance, and a timed row may have them too.
        unrecorded = minutes_in(row.get("windows", ())) - recorded
        elsewhere = len(recorded) + count_taken(unrecorded, timed)
        for other, overlap in earlier:
            if _are_one_service(row, other, windows):
                elsewhere += claimed_minutes(other) - overlap
            else:  # the parts of a day give up its recorded minutes once between them
                elsewhere -= overlap
        earlier.append((row, max(0, min(elsewhere, claimed_minutes(row)))))
    yield from ((row["_id"], overlap) for row, overlap in earlier)


def _are_one_service(
    first: ImportedJournal, second: ImportedJournal, recorded: Sequence[Window]
) -> bool:
    """Return whether two files repeat the same single attendance, each under its own title.

    Two rows of one file are two services. So are two of one title, because an upload leaves out
    those that are the same.
    """
    if first["import_id"] == second["import_id"] or first["title"] == second["title"]:
        return False
    own, other = (row.get("windows", recorded) for row in (first, second))
    return len(own) == len(other) == 1 and not minutes_in(own).isdisjoint(minutes_in(other))
