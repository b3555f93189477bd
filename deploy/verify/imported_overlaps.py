"""Check that imported rows leave out exactly the minutes that other service has (invariant I2).

A row with ``windows`` has its file's times. If its ``is_other_service`` is False, the file had only
a day, and the times are those of the attendances that the office says it repeats.
"""

import os
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta
from itertools import groupby
from operator import itemgetter
from zoneinfo import ZoneInfo

from deploy.verify.findings import check
from deploy.verify.imported import aggregate_journals, is_withheld
from deploy.verify.readers import IMPORTED, Databases, Document, active_credit, journals, merge_join
from shared.hour_counting import is_full_date
from shared.settings import DEFAULT_TIMEZONE

_MINUTE = timedelta(minutes=1)
_Expected = tuple[Document, int]
"""A row, and the minutes that it must leave out."""


@check("I2")
def check_imported_times(databases: Databases) -> Iterator[str]:
    """Check the rows of everyone who has one with times, an overlap or an answer."""
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)
    in_scope = IMPORTED | databases.scope.imported_journals
    marks = [{name: {"$exists": True}} for name in ("windows", "overlap", "is_other_service")]
    compared = {"$and": [in_scope, {"$or": marks}]}
    if not databases.hours["journals"].find_one(compared, ["_id"], session=databases.session):
        return  # without reading every attendance
    pipeline: list[Document] = [{"$match": in_scope}, {"$sort": {"volunteer_id": 1, "_id": 1}}]
    by_holder = groupby(aggregate_journals(databases, pipeline), itemgetter("volunteer_id"))
    holders = ((key, list(group)) for key, group in by_holder)
    for holder_id, own, chains in merge_join(holders, journals(databases)):
        if own is None:
            continue
        last = {journal["_id"].rpartition("-")[0]: journal for journal in own}
        rows = [row for row in last.values() if row["kind"] == "import" and not is_withheld(row)]
        credits_ = [
            credit
            for credit in map(active_credit, (chains or {}).values())
            if credit and not credit["short"] and _minutes_in([credit["window"]])
        ]
        for row, expected in _list_expected(rows, credits_, zone):
            if (overlap := row.get("overlap", 0)) != expected:
                yield (
                    f"{holder_id} has {expected} minutes of journal {row['_id']} from other "
                    f"service, but it leaves out {overlap}"
                )


def _list_expected(
    rows: Iterable[Document], credits_: Sequence[Document], zone: ZoneInfo
) -> Iterator[_Expected]:
    timed = []
    untimed: defaultdict[str, list[Document]] = defaultdict(list)
    for row in rows:
        if "windows" in row and "is_other_service" not in row:
            timed.append(row)
        elif row["honorary"] or row.get("is_other_service") or not is_full_date(row["date"]):
            yield row, 0
        else:
            untimed[row["date"]].append(row)
    if timed:
        yield from _expect_timed(timed, _minutes_in(credit["window"] for credit in credits_))
    windows: defaultdict[str, list[Document]] = defaultdict(list)
    for credit in credits_:
        windows[f"{credit['check_in_at'].astimezone(zone):%F}"].append(credit["window"])
    for day, own in untimed.items():
        # Rows that release 0.8 credited beside an attendance count until the office decides.
        if any("overlap" in row or "is_other_service" in row for row in own):
            others = [(row, _minutes_in(row["windows"])) for row in timed if row["date"] == day]
            yield from _expect_untimed(own, windows[day], others)


def _expect_timed(rows: Iterable[Document], recorded: set[int]) -> Iterator[_Expected]:
    """Compare each row with the attendances and the rows that were imported before it."""
    earlier: list[tuple[Document, set[int]]] = []
    for row in sorted(rows, key=itemgetter("imported_at", "check_in_at", "_id")):
        own = _minutes_in(row["windows"])
        elsewhere = len(own & recorded) + _count_taken(own - recorded, earlier)
        yield row, min(elsewhere, row["row_minutes"])
        earlier.append((row, own))


def _expect_untimed(
    rows: Iterable[Document],
    windows: Sequence[Document],
    timed: Sequence[tuple[Document, set[int]]],
) -> list[_Expected]:
    """Share out the minutes of a day's attendances, whose times are ``windows``."""
    recorded = _minutes_in(windows)

    def rank(row: Document) -> tuple[object, ...]:
        distance = abs(row["row_minutes"] - len(recorded))
        return "is_other_service" not in row, row["imported_at"], distance, row["_id"]

    expected: list[_Expected] = []
    for row in sorted(rows, key=rank):
        unrecorded = _minutes_in(row.get("windows", ())) - recorded
        elsewhere = len(recorded) + _count_taken(unrecorded, timed)
        for other, overlap in expected:
            elsewhere -= overlap
            if _repeat_one_attendance(row, other, windows):
                elsewhere += other["row_minutes"]
        expected.append((row, max(0, min(elsewhere, row["row_minutes"]))))
    return expected


def _repeat_one_attendance(first: Document, second: Document, windows: Sequence[Document]) -> bool:
    if any(first[name] == second[name] for name in ("import_id", "title")):
        return False
    own, other = (row.get("windows", windows) for row in (first, second))
    return len(own) == len(other) == 1 and bool(_minutes_in(own) & _minutes_in(other))


def _count_taken(minutes: set[int], rows: Sequence[tuple[Document, set[int]]]) -> int:
    """Count those of ``minutes`` that the rows have. None has more than its hours."""
    covered = minutes & set().union(*(own for _, own in rows))
    stated: int = sum(min(len(minutes & own), row["row_minutes"]) for row, own in rows)
    return min(len(covered), stated)


def _minutes_in(windows: Iterable[Document]) -> set[int]:
    return {
        int(window["start"].timestamp()) // 60 + minute
        for window in windows
        for minute in range((window["end"] - window["start"]) // _MINUTE)
    }
