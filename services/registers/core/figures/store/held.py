"""The ``held_sums`` collection: the sheets of domain/held.py, written with the fact rows.

_id, scope and links as in ``Sheet``; slots = {slot: {name: amount}}

Sheets follow the present tree. An earlier year's tree is reached by adding and subtracting the
sheets of the organisations that have moved since.

For example, a query from 1 January to 10 March of a past year reads January and February from the
year's sheet, which has a slot per month, and ten daily slots from March's sheet.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import islice

from pymongo import IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.registers.core.figures.domain.figures import SCHEDULED_TYPES, Sums
from services.registers.core.figures.domain.held import (
    DATE_LENGTH,
    HELD_FIELDS,
    Group,
    amounts_of,
    as_sums,
    links_of,
    sheet_deltas,
)
from services.registers.core.figures.domain.rows import Line, organisation_id_of, paths_from_root
from services.registers.core.figures.store.moves import Moves
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable
from shared.storage.subtrees import in_subtrees

HELD_SUMS = "held_sums"
SCHEDULED: Document = {"what": {"$in": [*SCHEDULED_TYPES]}}
INDEXES = {
    HELD_SUMS: [IndexModel(["scope", "links"], name="sheets")],
    "lines": [
        IndexModel(["ends", "day", "path"], name="unfinished", partialFilterExpression=SCHEDULED)
    ],
}
_BATCH_SIZE = 1_000

Terms = Mapping[tuple[str, str], Sequence[tuple[str, int]]]
"""By year and organisation id: the requested organisations that add (1) or subtract (-1) it."""
Amounts = defaultdict[Group, dict[str, int]]


@dataclass(frozen=True)
class HeldQuery:
    """The rows under each of ``paths`` that have one of ``links`` and match ``days_within``."""

    paths: Sequence[str]
    links: Collection[str]
    days: Document
    today: str
    now: str
    by_month: bool = False

    def covers(self, day: str) -> bool:
        days = self.days
        return bool(days["$gte"] <= day <= days["$lte"]) and day not in days.get("$nin", ())

    def includes(self, other: "HeldQuery") -> bool:
        """Check whether this query's result has all the groups of the other's."""
        if (self.days, self.by_month) != (other.days, other.by_month):
            return False
        return {*other.paths} <= {*self.paths} and {*other.links} <= {*self.links}

    def select(self, groups: Iterable[Sums]) -> list[Sums]:
        """Return this query's groups from the result of one that includes it."""
        roots = {organisation_id_of(path) for path in self.paths}
        links = {*self.links}
        return [
            group
            for group in groups
            if group["_id"]["organisation_id"] in roots
            and links.intersection(group["_id"]["links"])
        ]

    @cached_property
    def split_months(self) -> set[str]:
        """The months that are read by day: those that the period may cut, and the current one."""
        first = self.days["$gte"]
        last = self.days["$lte"]
        edges = [first] if len(first) == DATE_LENGTH else []
        edges += [] if last.endswith("-31") else [last]
        return {day[:7] for day in (*edges, self.today)}


class HeldSums:
    """Keeps the sheets equal to the session and course rows, and reads them."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._sheets = database[HELD_SUMS]

    def record(
        self,
        before: Iterable[Line | None],
        after: Iterable[Line | None],
        session: ClientSession | None = None,
    ) -> None:
        """Follow a change of fact rows, with one write for each sheet."""
        writes = (
            UpdateOne(
                {"_id": sheet.id},
                {"$inc": fields, "$setOnInsert": {"scope": sheet.scope, "links": sheet.links}},
                upsert=True,
            )
            for sheet, fields in sheet_deltas(before, after).items()
        )
        while batch := list(islice(writes, _BATCH_SIZE)):
            self._sheets.bulk_write(batch, ordered=False, session=session)

    @cacheable
    def summed_links(self, keys: Iterable[str]) -> set[str]:
        """Return the plan items and projects among these ids. Teams and venues have no sheets."""
        if not (wanted := [*keys]):
            return set()
        query = {"_id": {"$in": wanted}}
        reads = [joint_reads.find(name, query, {"_id": 1}) for name in ("tasks", "projects")]
        items, projects = joint_reads.read_together(self._database, reads)
        return {row["_id"] for row in (*items, *projects)}

    def read(self, query: HeldQuery, moves: Moves) -> list[Sums]:
        """Return the sums of each ``Group``, row type and kind."""
        terms = defaultdict[tuple[str, str], list[tuple[str, int]]](list)
        paths = set[str]()
        for year in range(int(query.days["$gte"][:4]), int(query.days["$lte"][:4]) + 1):
            for root, path, sign in moves.list_subtrees(query.paths, year):
                terms[str(year), organisation_id_of(path)].append((root, sign))
                paths.add(path)
        # Without the nested paths, the reads of one subtree share their unfinished rows.
        tops = sorted(path for path in paths if paths.isdisjoint(paths_from_root(path)[:-1]))
        amounts = Amounts(dict)
        self._add_sheets(amounts, query, terms)
        self._defer(amounts, self._unfinished(tops, query.today, query.now), query, terms)
        return [sums for group, named in amounts.items() for sums in as_sums(group, named)]

    def _add_sheets(self, amounts: Amounts, query: HeldQuery, terms: Terms) -> None:
        split = query.split_months
        scopes = [
            f"{period}|{key}"
            for year, key in terms
            for period in (year, *split)
            if period[:4] == year
        ]
        for sheet in self._find_sheets(sorted(scopes), sorted(query.links)):
            period, _, key = sheet["scope"].partition("|")
            for day, named in sheet["slots"].items():
                # Skip a month in the year's sheet if its own sheet is read, or it would count
                # twice.
                is_split = period not in split and len(day) == DATE_LENGTH and day[:7] in split
                if is_split or not query.covers(day):
                    continue
                month = day[:7] if query.by_month else ""
                for root, sign in terms[period[:4], key]:
                    group = Group(root, tuple(sheet["links"]), month, day > query.today)
                    _add(amounts[group], named, sign)

    @cacheable
    def _find_sheets(self, scopes: Iterable[str], links: Iterable[str]) -> list[Document]:
        match = {"scope": {"$in": [*scopes]}, "links": {"$in": [*links]}}
        return list(self._sheets.find(match, batch_size=_BATCH_SIZE))

    @cacheable
    def _unfinished(self, paths: Iterable[str], today: str, now: str) -> list[Line]:
        query = {**SCHEDULED, "ends": {"$gt": now}, "day": {"$lte": today}}
        query |= in_subtrees("path", paths)
        return list(self._database["lines"].find(query, HELD_FIELDS, hint="unfinished"))

    def _defer(self, amounts: Amounts, rows: list[Line], query: HeldQuery, terms: Terms) -> None:
        """Count as ahead what has begun by today, but not ended.

        The sheets know only days. At noon, tonight's session would otherwise count as held.
        """
        for row in (row for row in rows if query.covers(row["day"])):
            named = amounts_of(row)
            month = row["day"][:7] if query.by_month else ""
            wanted = [links for links in links_of(row) if any(key in query.links for key in links)]
            for key in {*row["path"].split("/")}:
                for root, sign in terms.get((row["day"][:4], key), ()):
                    for links in wanted:
                        _add(amounts[Group(root, links, month, ahead=False)], named, -sign)
                        _add(amounts[Group(root, links, month, ahead=True)], named, sign)


def _add(total: dict[str, int], amounts: Mapping[str, int], sign: int) -> None:
    for name, amount in amounts.items():
        total[name] = total.get(name, 0) + sign * amount
