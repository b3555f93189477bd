"""Find the minutes that other imports' rows go on counting once an import is reversed.

A row of 9:00 to 11:00 takes an hour from a later row of 10:00 to 13:00, so its reversal costs the
volunteer only the other hour. This service does not know the times of attendances. Where one
overlaps the row as well, she may therefore lose less than is worked out here, but never more.
The page then has the hours service's figure too.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from pymongo.client_session import ClientSession

from services.volunteers.imports.earlier_hours.domain import Spans
from services.volunteers.imports.earlier_hours.store import EarlierHours, StoredRow
from shared.hour_counting import DAY, count_taken


class OverlappedRows:
    """One volunteer's timed rows in other imports, and the minutes that they leave out."""

    def __init__(self, rows: Iterable[StoredRow], overlaps: Mapping[str, int]) -> None:
        timed = [row for row in rows if row.is_approved and row.spans]
        self._claims = [(row.minutes, _minutes_in(row.period, row.spans)) for row in timed]
        self._left_out = sum(overlaps.get(row.entry_id, 0) for row in timed)

    def regain(self, day: str, spans: Spans, stated: int, credited: int) -> int:
        """Return how many of a reversed row's ``credited`` minutes these rows count instead."""
        uncovered = max(0, stated - count_taken(_minutes_in(day, spans), self._claims))
        regained = min(max(0, credited - uncovered), self._left_out)
        self._left_out -= regained
        return regained


def find_overlapped_rows(
    import_id: str,
    profile_ids: Mapping[str, Sequence[str]],
    repository: EarlierHours,
    session: ClientSession,
) -> dict[str, OverlappedRows]:
    """Return the other imports' rows of each kept profile for which they leave minutes out."""
    volunteer_ids = [key for ids in profile_ids.values() for key in ids]
    entries = repository.list_overlapped_elsewhere(import_id, volunteer_ids, session)
    overlaps = {entry["_id"]: entry["overlap"]["minutes"] for entry in entries}
    overlapped_ids = {entry["volunteer_id"] for entry in entries}
    affected = {key: ids for key, ids in profile_ids.items() if overlapped_ids.intersection(ids)}
    stored = repository.stored_rows(affected, import_id, session)
    return {holder_id: OverlappedRows(rows, overlaps) for holder_id, rows in stored.items()}


def _minutes_in(day: str, spans: Spans) -> set[int]:
    midnight = date.fromisoformat(day).toordinal() * DAY
    return {midnight + minute for start, end in spans for minute in range(start, end)}
