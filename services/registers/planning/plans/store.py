"""The texts of plans, the plans under review, and the ids and order of plan items.

plans        a ``StoredPlan`` for each organisation and span of years. A plan may have items only.
plan_drafts  a ``Draft`` for each review, deleted after a week

Besides its case fields, a plan item may have ``position``, ``line`` (its place in the plan's text),
``end_year`` (in a plan of several years), ``part_of`` (its item there) and ``indicator_targets``.

``position`` is the order of entry. An item that was assigned from a higher office has ``above``:
the ids of the items that it descends from, nearest first. In plans and drafts, ``commands`` holds
the latest command ids, by which a retry is recognised.

A cancelled item has the status "void".
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any, TypedDict, cast

from pymongo import ASCENDING, DESCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.registers.core.case_forms.store.collections import TASKS
from services.registers.planning.plans.domain.document import TextBlock, visible
from services.registers.planning.plans.domain.review import Draft, NoSuchDraft
from services.registers.planning.plans.domain.spans import Span
from shared.context import command_key
from shared.ids import id_from
from shared.replicas.records import OrganisationReplica
from shared.storage.expiry import ExpiryIndex
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.names import contains_any
from shared.storage.outbox import FIELD
from shared.storage.read_cache import cacheable
from shared.storage.repeats import push_command_id

PLANS = "plans"
DRAFTS = "plan_drafts"
INDEXES: Indexes = {
    PLANS: [IndexModel([("organisation_id", ASCENDING), ("year", ASCENDING)], name="years")],
    DRAFTS: [ExpiryIndex("at", 7 * 24 * 3600)],
}
_REMEMBERED_COMMANDS = 50


class StoredPlan(TypedDict):
    """A plan's text. ``earlier_blocks`` is the text that it replaced."""

    _id: str
    organisation_id: str
    organisation_path: str
    year: int
    end_year: int | None
    blocks: list[TextBlock]
    earlier_blocks: list[TextBlock]
    commands: list[str]


def plan_id(organisation_id: str, span: Span) -> str:
    return id_from("plan", organisation_id, span.label)


def copy_id(item_id: str) -> str:
    """Return the id of a plan item's copy in the following year, whether or not it exists yet."""
    return id_from("copied", item_id)


def new_position(at: datetime, number: int) -> str:
    """Return the position of an organisation's ``number``-th item of a year."""
    return f"{at:%Y%m%d%H%M%S}-{number:05}"


def position_of(item: Mapping[str, Any]) -> str:
    """Return the key that puts plan items in the order in which they were entered.

    Ids cannot do that, because they are hashes. An item without a position goes by its time.
    """
    position = str(item.get("position", item["_id"]))
    # Only a value from ``new_position`` or from this function has a hyphen; an id has none.
    return position if "-" in position else f"{item['at']:%Y%m%d%H%M%S-%f}{position}"


def in_plan_order(items: Iterable[Document]) -> list[Document]:
    """Sort items as the plan's text has them, and any others by month and order of entry."""
    return sorted(
        items,
        key=lambda item: (
            item.get("line", float("inf")),
            item["first_month"],
            item["last_month"],
            position_of(item),
        ),
    )


class Plans:
    """Stored plans and drafts, and the items of plans that last several years."""

    def __init__(self, database: Db) -> None:
        self._plans = database[PLANS]
        self._drafts = database[DRAFTS]
        self._tasks = database[TASKS]

    def get(
        self, organisation: OrganisationReplica, span: Span, session: ClientSession | None = None
    ) -> StoredPlan:
        """Return the stored plan, or one without text."""
        blank = StoredPlan(
            _id=plan_id(organisation["_id"], span),
            organisation_id=organisation["_id"],
            organisation_path=organisation["path"],
            year=span.year,
            end_year=span.end_year,
            blocks=[],
            earlier_blocks=[],
            commands=[],
        )
        stored = self._plans.find_one({"_id": blank["_id"]}, session=session)
        return cast(StoredPlan, stored) if stored else blank

    @cacheable
    def list_blocks(self, organisation_id: str, year: int) -> list[TextBlock]:
        """Return the text of an annual plan, for a caller that does not change it."""
        stored = self._plans.find_one({"_id": plan_id(organisation_id, Span(year))}, ["blocks"])
        return stored["blocks"] if stored else []

    def save(self, plan: StoredPlan, session: ClientSession) -> None:
        """Store the plan with the current command, and give its items their place in it."""
        if command := command_key.get():
            plan["commands"] = [*plan["commands"], command][-_REMEMBERED_COMMANDS:]
        self._plans.replace_one({"_id": plan["_id"]}, plan, upsert=True, session=session)
        keys = (key for block in visible(plan["blocks"]) for key in block["item_ids"])
        own = {name: plan.get(name) for name in ("organisation_id", "year", "end_year")}
        stored = {
            row["_id"]: row.get("line") for row in self._tasks.find(own, ["line"], session=session)
        }
        if lines := [
            UpdateOne({"_id": key}, {"$set": {"line": line}})
            for line, key in enumerate(keys)
            if stored.get(key, line) != line
        ]:
            self._tasks.bulk_write(lines, session=session)

    def rename_chapters(
        self, items: Iterable[Document], labels: Mapping[str, str], session: ClientSession
    ) -> None:
        """Give items the new labels of their sections, whose headings changed."""
        if changes := [
            UpdateOne({"_id": item["_id"]}, {"$set": {"chapter": labels[item["chapter"]]}})
            for item in items
            if item["chapter"] in labels
        ]:
            self._tasks.bulk_write(changes, session=session)

    def items(
        self, organisation_id: str, span: Span, session: ClientSession | None = None
    ) -> list[Document]:
        """List a plan's items in its order, without the cancelled ones."""
        query = {"organisation_id": organisation_id, **span._asdict(), "status": {"$ne": "void"}}
        return in_plan_order(self._tasks.find(query, {FIELD: 0}, session=session))

    def count_items(
        self, organisation_id: str, year: int, session: ClientSession | None = None
    ) -> int:
        """Count the items that begin in a year, including cancelled and long-term ones."""
        query = {"organisation_id": organisation_id, "year": year}
        return self._tasks.count_documents(query, session=session)

    def long_spans(self, organisation_id: str) -> list[Span]:
        """List the spans of an organisation's plans of several years."""
        query = {"organisation_id": organisation_id, "end_year": {"$ne": None}}
        rows = (
            *self._plans.find(query | {"blocks.is_removed": False}, Span._fields),
            *self._tasks.find(query | {"status": {"$ne": "void"}}, Span._fields),
        )
        return sorted({*map(Span.of, rows)})

    def spans_of(self, organisation_ids: Iterable[str]) -> list[tuple[str, Span]]:
        """List the organisation and years of each plan that has a text or items."""
        query = {"organisation_id": {"$in": [*organisation_ids]}}
        fields = ["organisation_id", *Span._fields]
        rows = (
            *self._plans.find(query | {"blocks.is_removed": False}, fields),
            *self._tasks.find(query | {"status": {"$ne": "void"}}, fields),
        )
        return [*dict.fromkeys((row["organisation_id"], Span.of(row)) for row in rows)]

    def long_term_items(
        self, organisation_id: str, year: int, session: ClientSession | None = None
    ) -> list[Document]:
        """List the items of an organisation's plans of several years that include ``year``."""
        query = {
            "organisation_id": organisation_id,
            "year": {"$lte": year},
            "end_year": {"$gte": year},
            "status": {"$ne": "void"},
        }
        return in_plan_order(self._tasks.find(query, {FIELD: 0}, session=session))

    def annual_parts(self, key: str) -> list[Document]:
        """List the annual items that belong to a long-term item, by year."""
        rows = self._tasks.find({"part_of": key, "status": {"$ne": "void"}}, {FIELD: 0})
        return sorted(in_plan_order(rows), key=lambda item: item["year"])

    def search(
        self, organisation_ids: Iterable[str], spellings: Iterable[str], limit: int
    ) -> list[Document]:
        """Find the newest plans whose text has one of the spellings, with the first such block."""
        block = {"$elemMatch": {"is_removed": False, **contains_any("text", spellings)}}
        query = {"organisation_id": {"$in": [*organisation_ids]}, "blocks": block}
        fields = {"organisation_id": 1, "year": 1, "end_year": 1, "blocks": block}
        return [*self._plans.find(query, fields, limit=limit).sort("year", DESCENDING)]

    def draft(self, key: str, session: ClientSession | None = None) -> Draft:
        """Return a draft. Raises NoSuchDraft."""
        if not (stored := self._drafts.find_one({"_id": key}, session=session)):
            raise NoSuchDraft
        return cast(Draft, stored)

    def update_draft(self, draft: Draft) -> bool:
        """Store a draft's next revision with the current command, unless another came first."""
        if command := command_key.get():
            draft["commands"] = [*draft["commands"], command][-_REMEMBERED_COMMANDS:]
        # The caller has already raised the revision.
        query = {"_id": draft["_id"], "revision": draft["revision"] - 1, "is_saved": False}
        return bool(self._drafts.replace_one(query, draft).matched_count)

    def add_draft(self, draft: Draft) -> None:
        """Store a draft, unless an earlier attempt of the same command has."""
        self._drafts.update_one({"_id": draft["_id"]}, {"$setOnInsert": draft}, upsert=True)

    def close_draft(self, key: str, span: Span, session: ClientSession) -> None:
        """Record that the current command saved the draft as the plan of ``span``."""
        commands = [*filter(None, [command_key.get()])]
        change = {"is_saved": True, **span._asdict(), "commands": commands}
        self._drafts.update_one({"_id": key}, {"$set": change}, session=session)


class PlanItems:
    """The items of annual plans, and their assignments to lower organisations."""

    def __init__(self, database: Db) -> None:
        self._tasks = database[TASKS]

    @cacheable
    def plan(
        self, organisation_id: str, year: int, *, session: ClientSession | None = None
    ) -> list[Document]:
        """List the items of an organisation's own annual plan, in the plan's order."""
        query = {"organisation_id": organisation_id, "year": year, "end_year": None}
        items = self._tasks.find(query | {"status": {"$ne": "void"}}, {FIELD: 0}, session=session)
        return in_plan_order(items)

    def plan_and_previous(
        self, organisation_id: str, year: int
    ) -> tuple[list[Document], list[Document]]:
        """List the items of this year's plan and of the year before's, with one query."""
        query: Document = {"organisation_id": organisation_id, "year": {"$in": [year, year - 1]}}
        query |= {"end_year": None, "status": {"$ne": "void"}}
        items = in_plan_order(self._tasks.find(query, {FIELD: 0}))
        current = [item for item in items if item["year"] == year]
        return current, [item for item in items if item["year"] != year]

    def links_within(self, above: Sequence[str], path: str) -> list[str]:
        """Return those plan item ids in ``above`` whose organisation is at or above ``path``."""
        query = {"_id": {"$in": [*above]}, "organisation_id": {"$in": path.split("/")}}
        on_path = self._tasks.distinct("_id", query) if above else []
        return [key for key in above if key in on_path]

    def is_cancelled_item(self, key: str, session: ClientSession) -> bool:
        return self._tasks.find_one({"_id": key, "status": "void"}, session=session) is not None

    def link_assignment(self, key: str, above: Sequence[str], session: ClientSession) -> None:
        """Link the plan item ``key`` and its assignments to the higher-level items ``above``."""
        query = {"$or": [{"_id": key}, {"above": key}]}
        change = {"$addToSet": {"above": {"$each": [*above]}}}
        if commands := push_command_id():
            change["$push"] = commands
        self._tasks.update_many(query, change, session=session)

    def direct_assignments(self, key: str) -> list[Document]:
        """List the items assigned directly from this one."""
        rows = self._tasks.find({"above": key, "status": {"$ne": "void"}}, {"outbox": 0})
        return [row for row in rows if row["above"][0] == key]

    def latest_assignments(self, key: str) -> list[Document]:
        """List the direct assignments, and the last cancelled one of each assignee without any."""
        below = self._tasks.find({"above": key}, {"outbox": 0})
        rows = sorted(
            (row for row in below if row["above"][0] == key),
            key=lambda row: (row["status"] != "void", row["at"]),
        )
        # The last row of each organisation wins. Cancelled rows sort first, so one of them wins
        # only if there is no other.
        latest = {row["organisation_id"]: row for row in rows}
        return [
            row for row in rows if row["status"] != "void" or row is latest[row["organisation_id"]]
        ]

    def count_cancelled_assignments(self, key: str, session: ClientSession) -> Counter[str]:
        """Count each organisation's cancelled assignments of this item."""
        rows = self._tasks.find({"above": key, "status": "void"}, session=session)
        return Counter(row["organisation_id"] for row in rows if row["above"][0] == key)
