"""The ``reports`` collection of edits and submissions, and queries for what a report names.

A report with no record is generated entirely from the data.

_id    derived from organisation, year and half
organisation_id, organisation_path, year, half (None for the whole year)
texts  {sentence: {zh: pieces, en: pieces}}: edited sentences (domain/pieces.py).
       A name like homes-places is the paragraph of several sentences (domain/themes.py)
bases  {sentence: {zh: basis, en: basis}}: its records when it was edited (views/basis.py)
boxes  {zh: {opening, problems, closing}, en: …}: the author's own words, as plain text
shortfalls  the missed targets that the author has ticked, as "<item id>.<target>"
own    names of added sentences
left   names of excluded sentences
order, placed   the paragraph names in their chosen order, and {paragraph: its chosen section}
section_titles, section_order, left_sections   renamed or added, moved and excluded sections
layout  the typed title, addressee, signature and date, and the chosen annexes
photos  [{photo_id, caption, file}], with the images in the service's attachment store
sent   None, or the submitted snapshot: {at, by, sentences, paper, months, organisations, targets}
commands  recent command ids, for idempotency

``Items`` reads the fact rows (see figures/domain/rows.py). Its parameters ``held`` and
``match`` are MongoDB filters for the report's rows. The hinted indexes other
than "largest" belong to figures/store.
"""

from collections.abc import Collection, Iterable
from typing import NamedTuple, TypedDict, cast

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.registers.core.figures.domain.classes import LOGGED
from services.registers.core.figures.domain.figures import DUTIES, Period
from services.registers.core.figures.store.held import SCHEDULED
from services.registers.core.figures.store.rows import COLLECTION
from shared.ids import id_from
from shared.replicas.records import OrganisationReplica
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.rows import days_within
from shared.storage.subtrees import in_subtrees

REPORTS = "reports"
_BATCH_SIZE = 5_000
_LARGEST_FIRST = [("people", DESCENDING), ("path", ASCENDING), ("day", DESCENDING)]
INDEXES = {
    REPORTS: [IndexModel(["year", "half", "organisation_path"], name="period")],
    COLLECTION: [
        IndexModel(
            ["what", *_LARGEST_FIRST, "ends"], name="largest", partialFilterExpression=SCHEDULED
        )
    ],
}


class Reports:
    """Stored work reports. Each query is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[REPORTS]

    def get(
        self,
        organisation: OrganisationReplica,
        year: int,
        half: int | None,
        session: ClientSession | None = None,
    ) -> Document:
        """Return the stored record, or a blank one."""
        blank = self.blank(organisation, year, half)
        return blank | (self._rows.find_one({"_id": blank["_id"]}, session=session) or {})

    def blank(self, organisation: OrganisationReplica, year: int, half: int | None) -> Document:
        """Return the record of an unedited report."""
        return {
            "_id": id_from("report", organisation["_id"], str(year), str(half or "")),
            "organisation_id": organisation["_id"],
            "organisation_path": organisation["path"],
            "year": year,
            "half": half,
            "texts": {},
            "bases": {},
            "boxes": {},
            "shortfalls": [],
            "own": [],
            "left": [],
            "order": [],
            "placed": {},
            "section_titles": {},
            "section_order": [],
            "left_sections": [],
            "layout": {},
            "photos": [],
            "sent": None,
            "commands": [],
        }

    def find(self, report_id: str, session: ClientSession) -> Document | None:
        return self._rows.find_one({"_id": report_id}, session=session)

    def list_ids(self, organisation_ids: Collection[str]) -> list[str]:
        """List the stored reports of these organisations, for all periods."""
        return self._rows.distinct("_id", {"organisation_id": {"$in": [*organisation_ids]}})

    def save(self, report: Document, session: ClientSession) -> None:
        self._rows.replace_one({"_id": report["_id"]}, report, upsert=True, session=session)

    def sent_below(self, path: str, year: int, half: int | None) -> Iterable[Document]:
        """List organisation_id and ``sent.at`` of the reports submitted by descendants."""
        below = {
            "$and": [in_subtrees("organisation_path", [path]), {"organisation_path": {"$ne": path}}]
        }
        query = {"year": year, "half": half, "sent": {"$ne": None}, **below}
        fields = {"organisation_id": 1, "sent.at": 1}
        return self._rows.find(query, fields).sort("organisation_path", ASCENDING)


class ActivityTotals(TypedDict):
    """An activity's session and course rows in a period, summed.

    ``first`` and ``last`` are days, and ``guests`` the people reached. Course rows add only their
    days, so a course has 0 sessions. ``ids``, ``kind`` and ``path`` come from the first row read.
    """

    _id: str
    ids: list[str]
    kind: str
    path: str
    first: str
    last: str
    sessions: int
    guests: int


class Participants(NamedTuple):
    activity_id: str
    role: str
    """Either "volunteers" or "learners"."""
    number: int


class AwardWon(NamedTuple):
    title: str
    winner: str
    """The name of a workplace or group whose result is public, or else ""."""


class Among(NamedTuple):
    """A restriction of ``largest_rows``, which always skips the activity ids in ``seen``.

    Without ``kinds``, it selects activities linked to one of ``links``. With ``kinds``, it selects
    activities of those categories that are linked to none of ``links``.
    """

    links: list[str]
    kinds: list[str]
    seen: list[str]


class FormerRecords(NamedTuple):
    """Plan items and projects that have left a report, but that its edited text refers to."""

    plan_items: list[Document]
    projects: list[Document]


class Items:
    """The records named in a work report. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._lines = database[COLLECTION]
        self._venues = database["places"]
        self._projects = database["projects"]
        self._tasks = database["tasks"]
        self._nominations = database["nominations"]

    def former(self, ids: Collection[str]) -> FormerRecords:
        """Return the plan items and projects among these ids, wherever they are now."""
        if not ids:
            return FormerRecords(plan_items=[], projects=[])
        query = {"_id": {"$in": [*ids]}}
        return FormerRecords(
            plan_items=[*self._tasks.find(query, {"outbox": 0})],
            projects=[*self._projects.find(query, ["title"])],
        )

    def activity_ids(self, match: Document, linked_ids: list[str]) -> set[str]:
        rows = self._lines.find(match | {"ids": {"$in": linked_ids}}, ["ids"])
        return {row["ids"][0] for row in rows}

    def awards_won(self, nomination_ids: Collection[str]) -> dict[str, AwardWon]:
        """Return the public part of each nomination's result."""
        query = {"_id": {"$in": [*nomination_ids]}}
        fields = ["honour", "nominee_type", "name", "has_consent"]
        if not nomination_ids:
            return {}
        awards = {}
        for row in self._nominations.find(query, fields):
            is_named = row["nominee_type"] in ("group", "workplace") and row.get("has_consent")
            awards[row["_id"]] = AwardWon(row["honour"], row["name"] if is_named else "")
        return awards

    def projects(self, organisation_id: str, period: Period) -> Iterable[Document]:
        """List the projects that ran in the period, or that have a session or expense in it."""
        in_period = [{"$match": {"day": days_within(*period)}}, {"$limit": 1}]
        link = {"from": COLLECTION, "localField": "_id", "foreignField": "ids"}
        pipeline: list[Document] = [
            {"$match": {"organisation_id": organisation_id, "status": {"$ne": "void"}}},
            {"$lookup": {**link, "pipeline": in_period, "as": "rows"}},
            {"$set": {"last": {"$ifNull": ["$done.day", "$ends"]}}},
            {
                "$match": {
                    "$or": [
                        {"starts": {"$lte": period.last}, "last": {"$gte": period.first}},
                        {"rows": {"$ne": []}},
                    ]
                }
            },
            {"$sort": {"starts": ASCENDING}},
            {"$project": {"title": 1, "partner": 1, "fund": 1}},
        ]
        return aggregate_in_memory(self._projects, pipeline)

    def largest_rows(
        self, held: Document, limit: int, among: Among | None = None
    ) -> list[Document]:
        """Return the ids and kind of the sessions and courses that reached the most people.

        A duty's days are left out, because none of them is an event to describe.
        """
        skipped = [DUTIES, *(among.seen if among else ())]
        query = {**held, **SCHEDULED, "kind": {"$ne": LOGGED}, "ids": {"$nin": skipped}}
        index = "largest"
        if among and among.kinds:
            query |= {"kind": {"$in": among.kinds}, "ids": {"$nin": [*among.links, *skipped]}}
            index = "kind"
        elif among:
            query["ids"] = {"$in": among.links, "$nin": skipped}
            index = "held"
        rows = self._lines.find(query, ["ids", "kind"], limit=limit, batch_size=limit, hint=index)
        return list(rows.sort(_LARGEST_FIRST))

    def largest_first(self, held: Document, ids: Collection[str]) -> list[ActivityTotals]:
        """Total these activities' rows, ordered by people reached and then by sessions."""
        query = {**held, **SCHEDULED, "ids": {"$in": [*ids]}, "kind": {"$ne": LOGGED}}
        fields = ("what", "ids", "kind", "path", "day", "people")
        totals: dict[str, ActivityTotals] = {}
        for row in self._lines.find(query, fields, hint="held", batch_size=_BATCH_SIZE):
            key = row["ids"][0]
            day = row["day"]
            blank = row | {"_id": key, "first": day, "last": day, "sessions": 0, "guests": 0}
            total = totals.setdefault(key, cast(ActivityTotals, blank))
            total["first"] = min(total["first"], day)
            total["last"] = max(total["last"], day)
            if row["what"] == "session":
                total["sessions"] += 1
                total["guests"] += row.get("people", 0)
        return sorted(
            totals.values(), key=lambda row: (-row["guests"], -row["sessions"], row["_id"])
        )

    def participants(self, activity_ids: Collection[str], match: Document) -> list[Participants]:
        """Count each activity's volunteers and learners, among the rows that ``match``."""
        if not activity_ids:
            return []
        pipeline: list[Document] = [
            {"$match": {**match, "ids": {"$in": [*activity_ids]}}},
            {
                "$group": {
                    "_id": {"activity": {"$first": "$ids"}, "what": "$what"},
                    "who": {"$addToSet": "$who"},
                    "people": {"$sum": "$people"},
                }
            },
            {"$project": {"people": 1, "who": {"$size": "$who"}}},
        ]
        return [
            Participants(row["_id"]["activity"], "learners", row["people"])
            if row["_id"]["what"] == "learner"
            else Participants(row["_id"]["activity"], "volunteers", row["who"])
            for row in aggregate_in_memory(self._lines, pipeline, hint="ids")
        ]

    def volunteer_ids(self, activity_ids: Collection[str]) -> list[str]:
        """List everyone who served in these activities."""
        query = {"ids": {"$in": [*activity_ids]}, "what": "presence"}
        return self._lines.distinct("who", query, hint="ids") if activity_ids else []

    def venues(self, ids: Iterable[str]) -> dict[str, Document]:
        """Return the venues' titles and addresses."""
        wanted = [*ids]
        rows = self._venues.find({"_id": {"$in": wanted}}, ["title", "address"]) if wanted else ()
        return {row["_id"]: row for row in rows}
