"""The ``service_histories`` collection, which is written with the fact rows and the series.

A volunteer has one document for each year in which she served, so that a shift in her tenth year
reads no more than one in her second:

_id = "<who>/<year>"; who; year; days (see domain/histories.py); places, its locations in order
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby, islice
from operator import itemgetter

from pymongo import ASCENDING, DeleteMany, DeleteOne, IndexModel, InsertOne, ReplaceOne, UpdateOne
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
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.rows import days_within
from shared.storage.subtrees import in_subtrees

HISTORIES = "service_histories"
INDEXES = {
    HISTORIES: [
        IndexModel([("places", ASCENDING)], name="places"),
        IndexModel([("who", ASCENDING), ("year", ASCENDING)], name="who"),
    ]
}
SUBTREE = "subtree"
_WRITE_BATCH = 1_000
Write = DeleteMany | DeleteOne | InsertOne[Document] | ReplaceOne[Document] | UpdateOne
Changes = Mapping[str, tuple[History, History]]
"""The old and the new history of each volunteer."""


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
        self._lock(session)
        # Earlier years matter only to the count of newcomers, which looks 90 days beyond her first
        # day. For a shift in 2026, someone who began in 2025 is therefore read whole.
        since = min(int(row["day"][:4]) for signed in changes.values() for _, row in signed) - 1
        stored = self._find({"who": {"$in": [*changes]}, "year": {"$gte": since}}, session)
        veteran_ids = self._find_veteran_ids(changes, since, session)
        tally = Tally()
        changed: dict[str, tuple[History, History]] = {}
        locate = locator(self._database)
        for who, signed in changes.items():
            old = stored.get(who, {})
            if (new := with_rows(old, signed, locate)) != old:
                add_change(tally, old, new, may_be_newcomer=who not in veteran_ids)
                changed[who] = (old, new)
        self._save(changed, tally, session)

    def _lock(self, session: ClientSession | None) -> None:
        """Make concurrent changes conflict, or each of two years could count her as a newcomer."""
        if session:
            # Two open transactions cannot write the same id. Deleting it leaves nothing behind.
            self._histories.insert_one({"_id": "lock"}, session=session)
            self._histories.delete_one({"_id": "lock"}, session=session)

    def _find_veteran_ids(
        self, volunteer_ids: Iterable[str], year: int, session: ClientSession | None = None
    ) -> set[str]:
        """Return those who served before this year. Only the index is read."""
        query = {"who": {"$in": [*volunteer_ids]}, "year": {"$lt": year}}
        return set(self._histories.distinct("who", query, session=session))

    def of_people(
        self, volunteer_ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, History]:
        return self._find({"who": {"$in": [*volunteer_ids]}}, session)

    def list_served_ids(self, volunteer_ids: Iterable[str]) -> list[str]:
        return self._histories.distinct("who", {"who": {"$in": [*volunteer_ids]}})

    def read_for_counting(self, locations: Sequence[str]) -> dict[str, History]:
        """Return as much of those histories as ``count_at`` needs for these locations.

        For locations of 2025 and 2026, somebody who began in 2019 has only her days of those years,
        and an empty "2024", which shows that she is no newcomer. A newcomer's history is whole.
        """
        if not (histories := self._find({"places": {"$in": [*locations]}})):
            return {}
        first_year = int(min(locations)[:4])
        veteran_ids = self._find_veteran_ids(histories, first_year)
        earlier: History = {f"{first_year - 1:04}": {}}
        veterans = {key: earlier | histories[key] for key in veteran_ids}
        return veterans | self.of_people(histories.keys() - veteran_ids)

    def count_by_children(self, path: str, periods: Sequence[Period]) -> list[Counter[str]]:
        """Count each period's volunteers in a subtree, and under each of its children by id.

        "" is the organisation's own count, and SUBTREE that of everyone.
        """
        return [self._count_by_children(path, period) for period in periods]

    def _count_by_children(self, path: str, period: Period) -> Counter[str]:
        locate = locator(self._database)
        years = range(int(period.first[:4]), int(period.last[:4]) + 1)
        locations = [locate(f"{year}{path}") for year in years]
        child_ids = _select_child_ids(_select_locations(period), f"/{organisation_id_of(path)}/")
        every_year = {
            "input": "$years",
            "initialValue": [],
            "in": {"$setUnion": ["$$value", "$$this"]},
        }
        pipeline: list[Document] = [
            {"$match": in_subtrees("places", locations)},
            {"$group": {"_id": "$who", "years": {"$addToSet": child_ids}}},
            {"$group": {"_id": {"$reduce": every_year}, "people": {"$sum": 1}}},
        ]
        count = Counter[str]()
        for group in aggregate_in_memory(self._histories, pipeline):
            if group["_id"]:
                count.update(dict.fromkeys((SUBTREE, *group["_id"]), group["people"]))
        return count

    def _find(self, query: Document, session: ClientSession | None = None) -> dict[str, History]:
        histories: defaultdict[str, History] = defaultdict(dict)
        for row in self._histories.find(query, ["who", "days"], session=session):
            histories[row["who"]] |= row["days"]
        return dict(histories)

    def outdated_places(self) -> dict[str, str]:
        """Map each stored location that differs from its year's tree to the right one."""
        return find_outdated(self._database, self._histories.distinct("places"))

    def move_batch(self, places: Mapping[str, str], limit: int, session: ClientSession) -> int:
        """Replace outdated locations in some histories, and return how many."""
        self._lock(session)
        query = {"places": {"$in": [*places]}}
        rows = self._histories.find(query, ["who"], limit=limit, session=session)
        histories = self.of_people({row["who"] for row in rows}, session)
        tally = Tally()
        changed: dict[str, tuple[History, History]] = {}
        for who, old in histories.items():
            new = {places.get(location, location): days for location, days in old.items()}
            add_change(tally, old, new)
            changed[who] = (old, new)
        self._save(changed, tally, session)
        return len(histories)

    def _save(self, changes: Changes, tally: Tally, session: ClientSession | None) -> None:
        writes = _build_writes(changes)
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
    """Build the expression for the locations of one year's document that lie within the period.

    The days of a year that lies wholly within it are not looked at.
    """
    bounds = days_within(*period)
    is_within = [
        {"$gte": ["$$day.k", bounds["$gte"]]},
        {"$lte": ["$$day.k", f"{period.last}+"]},
        {"$not": {"$in": ["$$day.k", bounds.get("$nin", [])]}},
    ]
    days = {"input": {"$objectToArray": "$$this.v"}, "as": "day", "in": {"$and": is_within}}
    served = {"input": {"$objectToArray": "$days"}, "cond": {"$anyElementTrue": [{"$map": days}]}}
    by_day = {"$map": {"input": {"$filter": served}, "in": "$$this.k"}}
    is_edge_year = {"$in": ["$year", [int(day[:4]) for day in period]]}
    return {"$cond": [is_edge_year, by_day, "$places"]}


def _select_child_ids(locations: Document, root: str) -> Document:
    """Build the expression for the set of ids that follow ``root``, "/id/", in the locations."""
    start = {"$indexOfBytes": ["$$this", root]}
    id_length = len(root.strip("/"))
    child_id = {"$substrBytes": ["$$this", {"$add": [start, len(root)]}, id_length]}
    under_root = {"$filter": {"input": locations, "cond": {"$gt": [start, 0]}}}
    return {"$setUnion": {"$map": {"input": under_root, "in": child_id}}}


def build_documents(who: str, history: History) -> list[Document]:
    """Build a volunteer's stored documents, in order of year."""
    return [_build_document(who, year, days) for year, days in _split_by_year(history).items()]


def _build_document(who: str, year: str, days: History) -> Document:
    return {
        "_id": f"{who}/{year}",
        "who": who,
        "year": int(year),
        "places": sorted(days),
        "days": days,
    }


def _split_by_year(history: History) -> dict[str, History]:
    years: dict[str, History] = {}
    for location in sorted(history):
        years.setdefault(location[:4], {})[location] = history[location]
    return years


def _build_writes(changes: Changes) -> Iterator[Write]:
    """Yield the writes, in any order, that turn old histories into new and leave other years."""
    emptied_ids = []
    for who, (old, new) in changes.items():
        old_years = _split_by_year(old)
        new_years = _split_by_year(new)
        emptied_ids += [f"{who}/{year}" for year in old_years.keys() - new_years.keys()]
        for year, days in new_years.items():
            if year not in old_years:
                yield InsertOne(_build_document(who, year, days))
            elif days != old_years[year]:
                yield UpdateOne({"_id": f"{who}/{year}"}, _build_update(old_years[year], days))
    if emptied_ids:
        yield DeleteMany({"_id": {"$in": emptied_ids}})


def _build_update(old: History, new: History) -> Document:
    """Build the update of one year's document, which writes only the locations that differ."""
    changed = {f"days.{place}": days for place, days in new.items() if days != old.get(place)}
    update: Document = {"$set": {"places": sorted(new), **changed}}
    if removed := old.keys() - new.keys():
        update["$unset"] = {f"days.{place}": "" for place in removed}
    return update
