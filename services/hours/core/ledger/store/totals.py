"""Sum one volunteer's journals by month, activity or recording organisation.

A journal's first line has the volunteer's minutes, negative for a reversal, so a plain sum gives
the net hours. Each query names ``volume``, which leads the index.
"""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any, TypedDict

from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.ledger.domain.times import to_epoch_minute, volume_of
from services.hours.core.ledger.store.chains import RECORD
from shared.storage.mongo import Db, Document

_REACH = timedelta(days=2)  # maximum gap between a check-in and the start of its shift
_MINUTES: Document = {"$arrayElemAt": ["$lines.minutes", 0]}
_BACK_MINUTES: Document = {"$cond": [{"$eq": ["$checked_in_by", "back_entry"]}, _MINUTES, 0]}


class MonthTotal(TypedDict):
    """A volunteer's net minutes in one month."""

    _id: str  # "2026-05"
    minutes: int
    back_minutes: int  # the back-entered part


class ActivityKey(TypedDict):
    """An activity's id and kind."""

    activity: str
    kind: str


class ActivityTotal(TypedDict):
    """A volunteer's net minutes in one activity."""

    _id: ActivityKey
    minutes: int


class OrganisationTotal(TypedDict):
    """The net minutes that one organisation recorded for a volunteer."""

    _id: str  # the organisation's id
    minutes: int


class VolunteerTotals:
    """Per-volunteer aggregations. Each is one round trip on the ``volumes`` index."""

    def __init__(self, database: Db) -> None:
        self._rows = database[RECORD.journals]

    def months(
        self, volunteer_id: str, first: datetime, end: datetime, zone: str
    ) -> Iterator[MonthTotal]:
        """Yield the totals by local month of the shift's start.

        Covers shifts from ``first`` until before ``end``.
        """
        month = {"$dateToString": {"date": "$shift_start", "format": "%Y-%m", "timezone": zone}}
        sums: Document = {"minutes": {"$sum": _MINUTES}, "back_minutes": {"$sum": _BACK_MINUTES}}
        yield from self._aggregate(_of_shifts(volunteer_id, first, end), {"_id": month, **sums})

    def activities(
        self, volunteer_id: str, first: datetime, end: datetime
    ) -> Iterator[ActivityTotal]:
        """Yield each activity's total for shifts from ``first`` until before ``end``."""
        key = {"activity": "$activity_id", "kind": "$activity_kind"}
        group = {"_id": key, "minutes": {"$sum": _MINUTES}}
        yield from self._aggregate(_of_shifts(volunteer_id, first, end), group)

    def organisations(self, volunteer_id: str) -> Iterator[OrganisationTotal]:
        """Yield a total for each organisation that recorded hours."""
        query = {"volume": {"$gte": IMPORTED_VOLUME}, "volunteer_id": volunteer_id}
        yield from self._aggregate(
            query, {"_id": "$organisation_id", "minutes": {"$sum": _MINUTES}}
        )

    def _aggregate(self, query: Document, group: Document) -> Iterator[Any]:
        pipeline: list[Document] = [{"$match": query}, {"$group": group}]
        yield from self._rows.aggregate(pipeline, hint="volumes")


def _of_shifts(volunteer_id: str, first: datetime, end: datetime) -> Document:
    return {
        "volume": {"$gte": _volume(first - _REACH), "$lte": _volume(end + _REACH)},
        "volunteer_id": volunteer_id,
        "shift_start": {"$gte": first, "$lt": end},
    }


def _volume(moment: datetime) -> int:
    return volume_of(to_epoch_minute(moment))
