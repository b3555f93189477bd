"""The collection ``lines`` (domain/lines), and what is summed of it as it is written:

months  _id = what|kind|path|day; what, kind, path, day (the first of a month), rows, people,
        minutes, fen: their sums
halves  _id = what|path|day|who; what, path, day (the first of a half-year), who, rows: who was
        there at all

A year of a county has 184,000 presences, but 10,000 sums of months. Of what is AHEAD there are few,
and it is asked by the day.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from pymongo import ASCENDING, DESCENDING, DeleteOne, IndexModel, ReplaceOne, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.errors import OperationFailure

from services.registers.domain.figures import AHEAD, SUMS, Figure
from services.registers.domain.lines import Line
from services.registers.domain.reported import CLOSED
from services.registers.store.moves import Moves
from services.registers.store.sums import HALVES, MONTHS, sums_of, value_of
from shared.storage.mongo import Db, Document

COLLECTION = "lines"
_NO_ROOM = 292
"""MongoDB's code for a query that would need the disk."""
_NEWEST = [("day", DESCENDING), ("_id", DESCENDING)]
_ASKED = [(name, ASCENDING) for name in ("what", "day", "path")]
INDEXES = {
    COLLECTION: [
        IndexModel([("ids", ASCENDING), *_NEWEST], name="ids"),
        IndexModel([("what", ASCENDING), *_NEWEST], name="newest"),
        IndexModel([("path", ASCENDING)], name="path"),
        # Figures are read in these alone: sums of what is AHEAD, different people of a kind, and
        # what is held for an item of the plan or a project.
        IndexModel([*_ASKED, ("people", ASCENDING), ("fen", ASCENDING)], name="day"),
        IndexModel(
            [(name, ASCENDING) for name in ("what", "kind", "day", "path", "who")], name="kind"
        ),
        IndexModel(
            [(name, ASCENDING) for name in ("ids", "what", "day", "path", *SUMS)],
            name="held",
            partialFilterExpression={"what": {"$in": [*AHEAD]}},
        ),
    ],
    MONTHS: [
        IndexModel([*_ASKED, *((name, ASCENDING) for name in ("kind", "rows", *SUMS))], name="sums")
    ],
    HALVES: [IndexModel([*_ASKED, ("who", ASCENDING)], name="people")],
}


def only_readable(match: Document, own_paths: list[str]) -> Document:
    """Restrict a query to public rows and the confidential rows of exactly these organisations."""
    confidential = {"what": "reported", "kind": {"$in": sorted(CLOSED)}}
    return {**match, "$nor": [{**confidential, "path": {"$nin": own_paths}}]}


class Lines:
    """What is written within a transaction, and the two questions to it."""

    def __init__(self, database: Db) -> None:
        self._of = {name: database[name] for name in (COLLECTION, MONTHS, HALVES)}
        self._moves = Moves(database)

    def those(self, keys: Iterable[str], session: ClientSession) -> dict[str, Line]:
        """Lines as they stand, by id."""
        found = self._of[COLLECTION].find({"_id": {"$in": [*keys]}}, session=session)
        return {line["_id"]: line for line in found}

    def at(self, path: str, most: int, session: ClientSession) -> dict[str, Line]:
        """Some of those that count for an organisation itself, by id."""
        found = self._of[COLLECTION].find({"path": path}, limit=most, session=session)
        return {line["_id"]: line for line in found}

    def put(
        self, before: Mapping[str, Line], after: Mapping[str, Line | None], session: ClientSession
    ) -> int:
        """Write what differs, None: the line is gone; and bring the sums along. Returns how many
        differ: a line also does whose organisation has moved."""
        placed = self._moves.placed(after, session)
        changed = {key: new for key, new in placed.items() if new != before.get(key)}
        if not changed:
            return 0
        self._of[COLLECTION].bulk_write(
            [
                DeleteOne({"_id": key}) if new is None else ReplaceOne({"_id": key}, new, True)
                for key, new in changed.items()
            ],
            ordered=False,
            session=session,
        )
        for name, some in sums_of((before.get(key) for key in changed), changed.values()).items():
            self._bring(name, some, session)
        return len(changed)

    def _bring(self, name: str, sums: Mapping[str, Document], session: ClientSession) -> None:
        writes = [
            UpdateOne({"_id": key}, {"$inc": one["sums"], "$setOnInsert": one["of"]}, upsert=True)
            for key, one in sorted(sums.items())
            if any(one["sums"].values())
        ]
        if writes:
            self._of[name].bulk_write(writes, session=session)
            empty = {"_id": {"$in": [*sums]}, "rows": 0}
            self._of[name].delete_many(empty, session=session)

    def figure(self, figure: Figure, match: Document, sums: str | None) -> int:
        """The number; ``sums``: where domain.figures.summed says it can be read."""
        how, _, field = figure.take.partition(":")
        rows: Any = value_of(field) if how == "sum" else "$rows" if sums else 1
        steps: list[Document] = [{"$match": match}]
        if how == "different":
            steps += [{"$group": {"_id": f"${field}"}}, {"$count": "n"}]
        else:
            steps += [{"$group": {"_id": None, "n": {"$sum": rows}}}]
        found = next(iter(self._grouped(sums or COLLECTION, steps)), {"n": 0})
        return int(found["n"])

    def belonging(
        self, wanted: Mapping[str, Document], today: str, *, also: Iterable[str] = ()
    ) -> dict[str, list[Document]]:
        """To each key the sums of the lines that match, as domain.belonging has them, in one round
        trip; ``also``: goods, who."""
        kinds = {"what": "$what", "ahead": {"$gt": ["$day", today]}}
        more = {"goods": {"$push": "$goods"}, "who": {"$addToSet": "$who"}}
        sums: Document = {name: {"$sum": f"${name}"} for name in SUMS}
        sums |= {name: more[name] for name in also} | {"rows": {"$sum": 1}}
        found: dict[str, list[Document]] = {key: [] for key in wanted}
        first, *rest = [
            [
                {"$match": match},
                {"$group": {"_id": kinds, **sums}},
                {"$set": {"key": {"$literal": key}}},
            ]
            for key, match in wanted.items()
        ]
        steps = [{"$unionWith": {"coll": COLLECTION, "pipeline": one}} for one in rest]
        for row in self._grouped(COLLECTION, [*first, *steps]):
            found[row["key"]].append(row)
        return found

    def _grouped(self, name: str, steps: list[Document]) -> list[Document]:
        """In memory, where there is room: MongoDB 8 else writes groups of a few thousand rows to
        the disk, which takes eight times as long."""
        try:
            return list(self._of[name].aggregate(steps, allowDiskUse=False))
        except OperationFailure as error:
            if error.code != _NO_ROOM:
                raise
            return list(self._of[name].aggregate(steps, allowDiskUse=True))

    def last_days(self, keys: Iterable[str]) -> dict[str, str]:
        """The last day on which something is held of what belongs to each id; none: not at all."""
        wanted = {"ids": {"$in": [*keys]}}
        steps: list[Document] = [
            {"$match": {**wanted, "what": {"$in": ["session", "course"]}}},
            {"$unwind": "$ids"},
            {"$match": wanted},
            {"$group": {"_id": "$ids", "day": {"$max": "$day"}}},
        ]
        return {row["_id"]: row["day"] for row in self._grouped(COLLECTION, steps)}

    def held(self, keys: Iterable[str], first: str, last: str) -> dict[str, dict[str, int]]:
        """The sessions of what belongs to each id between two days, and the people they reached."""
        wanted = {"ids": {"$in": [*keys]}}
        sums = {"sessions": {"$sum": 1}, "people": {"$sum": "$people"}}
        steps: list[Document] = [
            {"$match": {**wanted, "what": "session", "day": {"$gte": first, "$lte": last}}},
            {"$unwind": "$ids"},
            {"$match": wanted},
            {"$group": {"_id": "$ids", **sums}},
        ]
        return {row.pop("_id"): row for row in self._grouped(COLLECTION, steps)}

    def came(self, what: str, activity_ids: Iterable[str]) -> dict[tuple[str, str], int]:
        """How many came, by activity and day; ``what``: presence or learner."""
        steps: list[Document] = [
            {"$match": {"ids": {"$in": [*activity_ids]}, "what": what}},
            {
                "$group": {
                    "_id": {"id": {"$first": "$ids"}, "day": "$day"},
                    "n": {"$sum": "$people"},
                }
            },
        ]
        found = self._grouped(COLLECTION, steps)
        return {(row["_id"]["id"], row["_id"]["day"]): row["n"] for row in found}

    def spread(self, match: Document, over: str, *, summed: bool) -> list[Document]:
        """Sums by month or by ``path``, as ``over`` says; ``summed``: of whole months."""
        by = "$path" if over == "path" else {"$substrBytes": ["$day", 0, 7]}
        sums: Document = {name: {"$sum": f"${name}"} for name in SUMS}
        group = {"_id": by, "rows": {"$sum": "$rows" if summed else 1}, **sums}
        steps: list[Document] = [{"$match": match}, {"$group": group}]
        found = self._grouped(MONTHS if summed else COLLECTION, steps)
        return [{over: row.pop("_id"), **row} for row in found]

    def page(self, match: Document, after: tuple[str, str] | None, most: int) -> list[Line]:
        """The lines of a figure, the latest first; ``after``: day and id of the last one had."""
        if after:
            day, key = after
            earlier = [{"day": {"$lt": day}}, {"day": day, "_id": {"$lt": key}}]
            match = {"$and": [match, {"$or": earlier}]}
        return list(self._of[COLLECTION].find(match, {"parts": 0}, limit=most).sort(_NEWEST))
