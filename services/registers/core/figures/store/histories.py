"""The ``service_histories`` collection, which is written with the fact rows and the series.

_id = the volunteer; days (see domain/histories.py); places, her locations in order, for the index

Two transactions about one volunteer conflict on her history, so she is never counted twice.
A change reads only the years that it can affect, and writes only the locations that differ.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby, islice
from operator import itemgetter

from pymongo import ASCENDING, DeleteOne, IndexModel, InsertOne, ReplaceOne, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.histories import (
    HISTORY_FIELDS,
    History,
    add_change,
    with_rows,
)
from services.registers.core.figures.domain.rows import Line, organisation_id_of
from shared.office.overview.series import (
    Tally,
)
from shared.office.overview.store import StoredSeries, find_outdated, locator
from shared.replicas.volunteers import Replicas
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.rows import days_within

HISTORIES = "service_histories"
INDEXES = {HISTORIES: [IndexModel([("places", ASCENDING)], name="places")]}
SUBTREE = "subtree"
_WRITE_BATCH = 1_000
Write = DeleteOne | InsertOne[Document] | ReplaceOne[Document] | UpdateOne


class Histories:
    """Keeps the histories and the series equal to the presence rows."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._histories = database[HISTORIES]
        self._series = StoredSeries(database)

    def record(
        self,
        before: Iterable[Line | None],
        after: Iterable[Line | None],
        session: ClientSession | None = None,
    ) -> None:
        """Follow a change of fact rows, with one write for each volunteer and each series."""
        changes: dict[str, list[tuple[int, Line]]] = defaultdict(list)
        for sign, rows in ((-1, before), (1, after)):
            for row in rows:
                if row and row.get("what") == "presence":
                    changes[row["who"]].append((sign, row))
        if not changes:
            return
        since = min(int(row["day"][:4]) for signed in changes.values() for _, row in signed)
        fields = {"days": _select_days(since)}
        found = self._histories.find({"_id": {"$in": [*changes]}}, fields, session=session)
        stored = {row["_id"]: row["days"] for row in found}
        tally = Tally()
        writes: list[Write] = []
        locate = locator(self._database)
        for who, signed in changes.items():
            old = stored.get(who, {})
            if (new := with_rows(old, signed, locate)) != old:
                add_change(tally, old, new)
                writes += _build_writes(who, old, new)
        self._save(writes, tally, session)

    def of_people(self, volunteer_ids: Iterable[str]) -> dict[str, History]:
        return self._find({"_id": {"$in": [*volunteer_ids]}})

    def list_served_ids(self, volunteer_ids: Iterable[str]) -> list[str]:
        return self._histories.distinct("_id", {"_id": {"$in": [*volunteer_ids]}})

    def at_locations(self, locations: Iterable[str]) -> dict[str, History]:
        """Return the whole history of everyone who served at one of these locations."""
        return self._find({"places": {"$in": [*locations]}})

    def read_for_counting(self, locations: Sequence[str]) -> dict[str, History]:
        """Return as much of those histories as ``count_at`` needs for these locations.

        Somebody who began in 2019 has only her days at the locations of 2025 and 2026, and an
        empty location of 2019, which shows that she is no newcomer. A newcomer's history is whole.
        """
        fields = {"places": {"$slice": 1}, **{f"days.{location}": 1 for location in locations}}
        rows = self._histories.find({"places": {"$in": [*locations]}}, fields)
        histories = {row["_id"]: {row["places"][0]: {}} | row["days"] for row in rows}
        years = {location[:4] for location in locations}
        newcomer_ids = [key for key, history in histories.items() if min(history)[:4] in years]
        return histories | self.of_people(newcomer_ids) if newcomer_ids else histories

    def count_by_children(self, path: str, periods: Sequence[Period]) -> list[Counter[str]]:
        """Count each period's volunteers in a subtree, and under each of its children by id.

        "" is the organisation's own count, and SUBTREE that of everyone. Only the days of a
        period's first and last year are read, because its other years lie wholly within it.
        """
        replicas = Replicas(self._database)
        locate = locator(self._database)
        bounds = {int(day[:4]) for period in periods for day in period}
        prefixes = [locate(f"{year}{path}") for year in range(min(bounds), max(bounds) + 1)]
        fields = {
            f"days.{year}{row['year_path']}": 1
            for year in bounds
            for row in replicas.within_year([path], year)
        }
        root = f"/{organisation_id_of(path)}/"
        child_ids = [_select_child_ids(_select_locations(period), root) for period in periods]
        pipeline: list[Document] = [
            {"$match": {"places": {"$in": [re.compile(f"^{prefix}") for prefix in prefixes]}}},
            {"$project": {"places": 1, **fields}},
            {"$set": {"days": {"$objectToArray": "$days"}}},
            {"$group": {"_id": child_ids, "people": {"$sum": 1}}},
        ]
        counts = [Counter[str]() for _ in periods]
        for group in aggregate_in_memory(self._histories, pipeline):
            for count, keys in zip(counts, group["_id"], strict=True):
                if keys:
                    count.update(dict.fromkeys((SUBTREE, *keys), group["people"]))
        return counts

    def _find(self, query: Document) -> dict[str, History]:
        return {row["_id"]: row["days"] for row in self._histories.find(query, ["days"])}

    def outdated_places(self) -> dict[str, str]:
        """Map each stored location that differs from its year's tree to the right one."""
        return find_outdated(self._database, self._histories.distinct("places"))

    def move_batch(self, places: Mapping[str, str], limit: int, session: ClientSession) -> int:
        """Replace outdated locations in some histories, and return how many."""
        query = {"places": {"$in": [*places]}}
        tally = Tally()
        writes: list[Write] = []
        rows = list(self._histories.find(query, ["days"], limit=limit, session=session))
        for row in rows:
            new = {places.get(location, location): days for location, days in row["days"].items()}
            add_change(tally, row["days"], new)
            writes += _build_writes(row["_id"], row["days"], new)
        self._save(writes, tally, session)
        return len(rows)

    def _save(self, histories: list[Write], tally: Tally, session: ClientSession | None) -> None:
        writes = iter(histories)
        while batch := list(islice(writes, _WRITE_BATCH)):
            self._histories.bulk_write(batch, ordered=False, session=session)
        self._series.add(tally, session)


def presences_by_volunteer(
    lines: Collection[Document], query: Document
) -> Iterator[tuple[str, list[Line]]]:
    """Yield the matching presence rows of each volunteer, in order of id."""
    match = {"what": "presence", "who": {"$exists": True}, **query}
    rows = lines.find(match, HISTORY_FIELDS, allow_disk_use=True).sort("who")
    return ((who, list(group)) for who, group in groupby(rows, itemgetter("who")))


def _select_locations(period: Period) -> Document:
    """Build the expression for the locations at which a volunteer served within the period.

    ``days`` must be an array of {k: location, v: days}.
    """
    first_year = period.first[:4]
    last_year = period.last[:4]
    bounds = days_within(*period)
    is_within = [
        {"$gte": ["$$day.k", bounds["$gte"]]},
        {"$lte": ["$$day.k", f"{period.last}+"]},
        {"$not": {"$in": ["$$day.k", bounds.get("$nin", [])]}},
    ]
    days = {"input": {"$objectToArray": "$$this.v"}, "as": "day", "in": {"$and": is_within}}
    # A location begins with its year, so "2026/…" sorts after "2026" and before "2026~".
    has_served = [
        {"$gt": ["$$this.k", first_year]},
        {"$lt": ["$$this.k", f"{last_year}~"]},
        {"$anyElementTrue": [{"$map": days}]},
    ]
    served = {"$filter": {"input": "$days", "cond": {"$and": has_served}}}
    by_day = {"$map": {"input": served, "in": "$$this.k"}}
    if int(last_year) - int(first_year) <= 1:
        return by_day
    is_between = [{"$gt": ["$$this", f"{first_year}~"]}, {"$lt": ["$$this", last_year]}]
    between = {"$filter": {"input": "$places", "cond": {"$and": is_between}}}
    return {"$concatArrays": [by_day, between]}


def _select_child_ids(locations: Document, root: str) -> Document:
    """Build the expression for the set of ids that follow ``root``, "/id/", in the locations."""
    start = {"$indexOfBytes": ["$$this", root]}
    id_length = len(root.strip("/"))
    child_id = {"$substrBytes": ["$$this", {"$add": [start, len(root)]}, id_length]}
    under_root = {"$filter": {"input": locations, "cond": {"$gt": [start, 0]}}}
    return {"$setUnion": {"$map": {"input": under_root, "in": child_id}}}


def _select_days(since: int) -> Document:
    """Build the expression for the part of a history that changes from this year on depend on.

    Earlier years matter only to the count of newcomers, which looks 90 days beyond her first day.
    For a shift in 2026, someone who began in 2025 is therefore read whole. Of someone who began in
    2017, one location of that year is enough to show that she is not new.
    """
    is_needed = [
        {"$gte": ["$$this.k", f"{since:04}"]},
        {"$eq": ["$$this.k", "$$first"]},
        {"$gte": ["$$first", f"{since - 1:04}"]},
    ]
    needed = {"$filter": {"input": {"$objectToArray": "$days"}, "cond": {"$or": is_needed}}}
    return {"$let": {"vars": {"first": {"$first": "$places"}}, "in": {"$arrayToObject": needed}}}


def _build_writes(who: str, old: History, new: History) -> list[Write]:
    """Build the writes, in any order, that turn ``old`` into ``new`` and leave other locations."""
    key = {"_id": who}
    if not old:
        return [InsertOne({**key, "places": sorted(new), "days": new})]
    if not new:
        return [DeleteOne(key)]
    writes: list[Write] = []
    # One update cannot both add to ``places`` and remove from it.
    if removed := sorted(old.keys() - new.keys()):
        fields = {f"days.{location}": "" for location in removed}
        writes.append(UpdateOne(key, {"$unset": fields, "$pullAll": {"places": removed}}))
    changed = {location: days for location, days in new.items() if days != old.get(location)}
    if changed:
        update: Document = {"$set": {f"days.{place}": days for place, days in changed.items()}}
        if added := sorted(changed.keys() - old.keys()):
            update["$push"] = {"places": {"$each": added, "$sort": ASCENDING}}
        writes.append(UpdateOne(key, update))
    return writes
