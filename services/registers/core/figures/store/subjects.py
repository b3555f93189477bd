"""Replicas of what fact rows do not hold: the ``activities`` and ``honours`` collections.

_id = activity_id, title, nature, status, shifts [{shift_id, start, end}], revision,
address and summary_excerpt (if an event carried them), co_hosts (if it has any),
head_counts [{start, count}] and held_in (imported activities only),
series_id (of a duty's day or a weekly repeat),
belongings: ids of the linked plan items, projects, venue, teams and duty, and any reserved link

_id = honour_id, title, unit (the awarding body), date (if an event carried it)
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any

from pymongo import ASCENDING, IndexModel, ReplaceOne
from pymongo.client_session import ClientSession

from shared.contracts.envelope import format_instant
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable

COLLECTION = "activities"
INDEXES = {COLLECTION: [IndexModel([("belongings", ASCENDING)], name="belongings")]}
_REPLICATED_FIELDS = ("title", "nature", "status", "shifts", "revision")
_OPTIONAL_FIELDS = (
    "head_counts",
    "held_in",
    "address",
    "summary_excerpt",
    "co_hosts",
    "series_id",
)


def next_shift(activity: Mapping[str, Any], moment: str) -> Mapping[str, Any]:
    """Return the earliest shift that has not ended. There must be one."""
    return min((shift for shift in activity["shifts"] if shift["end"] > moment), key=_start)


def _start(shift: Mapping[str, Any]) -> str:
    return str(shift["start"])


class Activities:
    """The activity replica. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def get_many(
        self, keys: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, Document]:
        if not (wanted := [*keys]):
            return {}
        rows = self._rows.find({"_id": {"$in": wanted}}, session=session)
        return {row["_id"]: row for row in rows}

    def put(
        self, states: Iterable[tuple[Mapping[str, Any], list[str]]], session: ClientSession
    ) -> None:
        """Store activities with their linked ids, overwriting any existing revision."""
        writes = []
        for state, belongings in states:
            row = {
                "_id": state["activity_id"],
                **{name: state[name] for name in _REPLICATED_FIELDS},
            }
            row |= {name: state[name] for name in _OPTIONAL_FIELDS if name in state}
            writes.append(ReplaceOne({"_id": row["_id"]}, {**row, "belongings": belongings}, True))
        if writes:
            self._rows.bulk_write(writes, ordered=False, session=session)

    def natures(self, keys: Iterable[str]) -> dict[str, str | None]:
        """Return the activities' natures by id."""
        wanted = [*keys]
        rows = self._rows.find({"_id": {"$in": wanted}}, ["nature"], batch_size=len(wanted) + 1)
        return {row["_id"]: row.get("nature") for row in rows}

    def upcoming_at(self, venue_id: str, now: datetime) -> list[Document]:
        """List a venue's current and upcoming published activities, soonest first."""
        moment = format_instant(now)
        query = {
            "belongings": venue_id,
            "status": "published",
            "shifts.end": {"$gt": moment},
        }
        rows = self._rows.find(query)
        return sorted(rows, key=lambda row: next_shift(row, moment)["start"])

    @cacheable
    def ids_linked_to(
        self, keys: Sequence[str], *, among: set[str] | None = None
    ) -> dict[str, list[str]]:
        """Map each plan item, project, venue or team id to its activities' ids."""
        activity_ids: dict[str, list[str]] = {}
        query: Document = {} if among is None else {"_id": {"$in": [*among]}}
        for row in self._rows.find(query | {"belongings": {"$in": keys}}, {"belongings": 1}):
            for key in row["belongings"]:
                activity_ids.setdefault(key, []).append(row["_id"])
        return activity_ids


class Honours:
    """Honour titles and awarding bodies. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database["honours"]

    def save_many(self, awarded: Iterable[Mapping[str, str]]) -> None:
        """Store the honours from event data. These fields never change."""
        writes = [
            ReplaceOne(
                {"_id": honour["honour_id"]},
                {name: honour[name] for name in ("title", "unit", "date")},
                upsert=True,
            )
            for honour in awarded
        ]
        if writes:
            self._rows.bulk_write(writes, ordered=False)

    def get_many(self, keys: Iterable[str]) -> dict[str, Document]:
        return {row["_id"]: row for row in self._rows.find({"_id": {"$in": [*keys]}})}
