"""Check that imported rows leave out exactly the minutes that other service has (invariant I2).

A row with ``windows`` has its file's times. One with only a day may have ``answers``, each of which
says whether it repeats her service in one shift. Beside other shifts, its minutes are ``held``.
"""

import os
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple
from zoneinfo import ZoneInfo

from deploy.verify.findings import check
from deploy.verify.imported import aggregate_journals, is_withheld
from deploy.verify.readers import IMPORTED, Databases, Document, active_credit, journals, merge_join
from shared.hour_counting import is_full_date
from shared.settings import DEFAULT_TIMEZONE

_MINUTE = timedelta(minutes=1)
_Expected = tuple[Document, int, int]
"""A row, the minutes that it must leave out, and those of them that must be held."""


class _Claim(NamedTuple):
    """Up to ``limit`` of a row's minutes may be among ``minutes``, if it repeats ``windows``."""

    row: Document
    minutes: set[int]
    limit: int
    windows: Sequence[Document]


@check("I2")
def check_imported_times(databases: Databases) -> Iterator[str]:
    """Check the rows of everyone who has one with times, an overlap or an answer."""
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)
    in_scope = IMPORTED | databases.scope.imported_journals
    marks = [{name: {"$exists": True}} for name in ("windows", "overlap", "answers")]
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
        for row, expected, held in _list_expected(rows, credits_, zone):
            if (overlap := row.get("overlap", 0)) != expected:
                yield (
                    f"{holder_id} has {expected} minutes of journal {row['_id']} from other "
                    f"service, but it leaves out {overlap}"
                )
            elif row.get("held", 0) != held:
                yield f"journal {row['_id']} must hold {held} minutes, not {row.get('held', 0)}"


def _list_expected(
    rows: Iterable[Document], credits_: Sequence[Document], zone: ZoneInfo
) -> Iterator[_Expected]:
    timed = []
    untimed: defaultdict[str, list[Document]] = defaultdict(list)
    for row in rows:
        if "windows" in row:
            timed.append(row)
        elif row["honorary"] or not is_full_date(row["date"]):
            yield row, 0, 0
        else:
            untimed[row["date"]].append(row)
    if timed:
        yield from _expect_timed(timed, _minutes_in(credit["window"] for credit in credits_))
    recorded: defaultdict[str, list[Document]] = defaultdict(list)
    for credit in credits_:
        recorded[f"{credit['check_in_at'].astimezone(zone):%F}"].append(credit)
    for day, own in untimed.items():
        # Rows that release 0.8 credited beside an attendance count until the office decides.
        if any("overlap" in row or "answers" in row for row in own):
            others = [(row, _minutes_in(row["windows"])) for row in timed if row["date"] == day]
            yield from _expect_untimed(own, recorded[day], others)


def _expect_timed(rows: Iterable[Document], recorded: set[int]) -> Iterator[_Expected]:
    """Compare each row with the attendances and the rows that were imported before it."""
    earlier: list[tuple[Document, set[int]]] = []
    for row in sorted(rows, key=itemgetter("imported_at", "check_in_at", "_id")):
        own = _minutes_in(row["windows"])
        elsewhere = len(own & recorded) + _count_taken(own - recorded, earlier)
        yield row, min(elsewhere, row["row_minutes"]), 0
        earlier.append((row, own))


def _expect_untimed(
    rows: Sequence[Document],
    credits_: Sequence[Document],
    timed: Sequence[tuple[Document, set[int]]],
) -> Iterator[_Expected]:
    """Share out the minutes of a day's attendances: first by the answers, then on hold."""
    recorded = _minutes_in(credit["window"] for credit in credits_)
    in_timed_rows = set().union(*(own for _, own in timed))
    repeats = []
    unanswered = {}
    for row in rows:
        answers = row.get("answers", ())
        is_same = {answer["shift_id"]: answer["is_same"] for answer in answers}
        windows = [window for item in answers if item["is_same"] for window in item["windows"]]
        unrecorded = _minutes_in(windows) - recorded
        minutes = _minutes_in(item["window"] for item in credits_ if is_same.get(item["shift_id"]))
        minutes.update(sorted(unrecorded & in_timed_rows)[: _count_taken(unrecorded, timed)])
        repeats.append(_Claim(row, minutes, row["row_minutes"], windows))
        unanswered[row["_id"]] = [
            credit["window"] for credit in credits_ if credit["shift_id"] not in is_same
        ]
    shares: list[tuple[_Claim, list[int], int]] = []
    settled = _allot(repeats, shares)
    doubts = [
        _Claim(row, _minutes_in(others), limit - settled[row["_id"]], [*windows, *others])
        for row, _, limit, windows in repeats
        if (others := unanswered[row["_id"]])
    ]
    held = _allot(doubts, shares)
    for row in rows:
        yield row, settled[row["_id"]] + held.get(row["_id"], 0), held.get(row["_id"], 0)


def _allot(claims: Iterable[_Claim], shares: list[tuple[_Claim, list[int], int]]) -> dict[str, int]:
    """Return each row's overlap, and add it to ``shares`` with the minutes that the row took."""

    def rank(claim: _Claim) -> tuple[object, ...]:
        distance = abs(claim.limit - len(claim.minutes))
        return len(claim.minutes), claim.row["imported_at"], distance, claim.row["_id"]

    overlaps = {}
    for claim in sorted(claims, key=rank):
        free = claim.minutes.copy()
        counted = 0
        for other, taken, overlap in shares:
            if _repeat_one_attendance(claim, other):
                counted += other.limit - overlap
            else:
                free.difference_update(taken)
        overlap = overlaps[claim.row["_id"]] = min(len(free) + counted, claim.limit)
        shares.append((claim, sorted(free)[:overlap], overlap))
    return overlaps


def _repeat_one_attendance(first: _Claim, second: _Claim) -> bool:
    if any(first.row[name] == second.row[name] for name in ("import_id", "title")):
        return False
    own = first.windows
    other = second.windows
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
