"""Public notice batches, the position reached in each ledger chain, and objections.

notices   _id = "<block>:<organisation>": a batch (public_notices/domain.py), deleted when all
          its lines are final. ``waiting``: only lines with objections remain
followed  _id = a chain of the hours ledger; ``page``: the last block processed

The ``objections`` collection: one open objection per objector and journal.

Fields: journal_id, volunteer_id (the entry's owner), activity_id, activity_title, reason, by (the
objector), decision.

Each also has a case's fields: _id, organisation_id, organisation_path, volunteer_id, by, at,
status, outbox and commands. Each transition stores its actor, time and input in its own field.

A line's ``held`` counts the open objections to its credit.
"""

from collections.abc import Iterable, Mapping, Sequence, Set
from datetime import datetime, tzinfo
from typing import cast

from pymongo import ASCENDING, DESCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.blocks import BLOCK, Block, block_id, block_journal_ids
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.store.chains import RECORD
from services.hours.core.ledger.store.journals import journal_collection
from services.hours.core.rules.store import RuleRows
from services.hours.oversight.ledger_audit.store.scans import MATCH_HEADS, as_heads, heads
from services.hours.oversight.public_notices.domain import (
    Batch,
    Deadline,
    build_notices,
    group_blocks,
)
from services.hours.oversight.working_days.store import Calendar
from shared.storage.mongo import Db, Document
from shared.storage.rows import indexes_by
from shared.storage.subtrees import ANY_VALUE, in_subtrees
from shared.storage.writes import insert_new

NOTICES = "notices"
LISTED: Document = {"unlisted": None}
"""A filter for the batches that members can see and object to."""
NOTICE_INDEXES = [
    IndexModel([("waiting", ASCENDING), ("due", ASCENDING)], name="due"),
    IndexModel([("calendar", ASCENDING)], name="calendar"),
    IndexModel("organisation_path", name="subtree"),
    IndexModel([("lines.journal_id", ASCENDING)], name="lines"),
    IndexModel("lines.volunteer_id", name="volunteers"),
    IndexModel([("_id", DESCENDING), ("organisation_path", ASCENDING)], name="organisation"),
]

_DISPLAY_PROJECTION = dict.fromkeys(
    ("activity_id", "activity_title", "organisation_id", "shift_start", "lines", "checked_in_by"), 1
)

OBJECTIONS = "objections"
OBJECTION_INDEXES = [
    *indexes_by("by", organisation="organisation_id", outbox=True),
    IndexModel([("journal_id", ASCENDING)], name="journal"),
    IndexModel(["status", "organisation_path"], name="status"),
]
_PROJECTION = dict.fromkeys(
    (
        "kind",
        "volunteer_id",
        "organisation_id",
        "organisation_path",
        "activity_kind",
        "checked_in_by",
        "shift_start",
        "lines",
        "reverses",
        "merged_from",
        "merged_ids",
        "continued",
        "continues",
        "earning_id",
        "held",
        "answers",
        "reason",
    ),
    1,
)


class Notices:
    """Repository of public notices. Each method is one round trip unless stated otherwise."""

    def __init__(self, database: Db) -> None:
        self._rows = database[NOTICES]
        self._followed = database["followed"]
        self._journals = journal_collection(database)
        self._blocks = database["journals"]

    def list_chains(self) -> list[str]:
        """Name the hash chains that link the blocks of hours."""
        return [*heads(self._rows.database, RECORD)]

    def list_if_complete(self, query: Document) -> list[Batch] | None:
        """Return the matching batches of a subtree, or None if a block is still unprocessed."""
        stages: list[Document] = [
            {"$match": query},
            {"$project": {"due": 1, "lines.journal_id": 1}},
            {"$unionWith": {"coll": RECORD.accounts, "pipeline": [{"$match": MATCH_HEADS}]}},
            {"$unionWith": self._followed.name},
        ]
        rows = list(self._rows.aggregate(stages, hint="subtree", batchSize=10_000))
        processed = {row["_id"]: row["page"] for row in rows if "page" in row}
        chains = as_heads(row for row in rows if "digest" in row)
        if any(head.number > processed.get(name, 0) for name, head in chains.items()):
            return None
        return [row for row in rows if "lines" in row]

    def list_in_subtree(self, query: Document) -> list[Batch]:
        # A cached plan with "due" would read every county's notices.
        return list(self._rows.find(query, ["due", "lines.journal_id"], hint="subtree"))

    def unprocessed_blocks(self, chain: str, limit: int = 0) -> list[Block]:
        """Return a chain's next unprocessed blocks, by default all; two round trips."""
        row = self._followed.find_one({"_id": chain})
        after = row["page"] if row else 0
        # Block numbers have 12 digits in ids, so the upper bound is the end of this chain.
        id_range = {"$gt": block_id(chain, after), "$lt": block_id(chain, 10**12 - 1)}
        rows = self._blocks.find({"_id": id_range, "kind": BLOCK}, {"outbox": 0}, limit=limit)
        return cast("list[Block]", list(rows.sort("_id", ASCENDING)))

    def record_processed(self, block: Block) -> None:
        """Mark a chain as processed up to this block."""
        update = {"$max": {"page": block["number"]}}
        self._followed.update_one({"_id": block["chain"]}, update, upsert=True)

    def journals(self, keys: Sequence[str], session: ClientSession | None = None) -> list[Journal]:
        """Return the journals that exist, with the fields needed to process notices."""
        query = {"_id": {"$in": list(keys)}}
        return list(
            self._journals.find(query, _PROJECTION, batch_size=len(keys) + 1, session=session)
        )

    def journals_in_blocks(
        self, blocks: Sequence[Block], only_ids: Set[str] | None = None
    ) -> list[list[Journal]]:
        """Return each block's journals, ordered by id."""
        ids = [
            sorted(key for key in block_journal_ids(block) if only_ids is None or key in only_ids)
            for block in blocks
        ]
        by_id = {row["_id"]: row for row in self.journals([key for keys in ids for key in keys])}
        return [[by_id[key] for key in keys if key in by_id] for keys in ids]

    def open(self, batches: Iterable[Batch]) -> None:
        """Insert batches, ignoring any that already exist."""
        insert_new(self._rows, list(batches))

    def remove_lines(self, journal_ids: Sequence[str]) -> None:
        """Remove reversed credits from the batches that they are in."""
        named = {"$in": journal_ids}
        change = {"$pull": {"lines": {"journal_id": named}}}
        self._rows.update_many({"lines.journal_id": named}, change)

    def outdated(self, calendar: str, limit: int) -> list[Batch]:
        """Return batches, without lines, whose deadline was computed from another calendar."""
        return list(self._rows.find({"calendar": {"$ne": calendar}}, {"lines": 0}, limit=limit))

    def set_deadlines(self, deadlines: Mapping[str, Deadline]) -> None:
        """Replace deadlines, by batch id."""
        writes = [UpdateOne({"_id": key}, {"$set": value}) for key, value in deadlines.items()]
        self._rows.bulk_write(writes, ordered=False)

    def due(self, now: datetime, limit: int) -> list[str]:
        """Return the ids of batches whose notice has ended, oldest first."""
        query = {"waiting": None, "due": {"$lte": now}}
        return [
            row["_id"] for row in self._rows.find(query, {"_id": 1}, limit=limit).sort("due", 1)
        ]

    def within(self, path: str, first: str | None, limit: int) -> list[Batch]:
        """List batches under ``path``, newest first, starting at batch id ``first``."""
        query = in_subtrees("organisation_path", [path]) | LISTED
        query["_id"] = {"$lte": first} if first else ANY_VALUE
        rows = self._rows.find(query, limit=limit, hint="organisation")
        return list(rows.sort("_id", DESCENDING))

    def summarise(self, paths: Sequence[str], now: datetime) -> Document | None:
        """Count the listed lines under ``paths``: entries, held, volunteers, and next_end."""
        group = {
            "_id": None,
            "entries": {"$sum": 1},
            "held": {"$sum": {"$min": ["$lines.held", 1]}},
            "volunteers": {"$addToSet": "$lines.volunteer_id"},
            "next_end": {"$min": {"$cond": [{"$gt": ["$due", now]}, "$due", None]}},
        }
        stages: list[Document] = [
            {"$match": in_subtrees("organisation_path", paths) | LISTED},
            {"$unwind": "$lines"},
            {"$group": group},
            {"$set": {"volunteers": {"$size": "$volunteers"}}},
            {"$unset": "_id"},
        ]
        return next(self._rows.aggregate(stages), None)

    def batches_containing(self, journal_ids: Sequence[str]) -> list[Batch]:
        """Return the batches that contain these journals."""
        return list(self._rows.find({"lines.journal_id": {"$in": list(journal_ids)}, **LISTED}))

    def list_for_volunteers(self, volunteer_ids: Sequence[str]) -> list[Batch]:
        """Return the batches that have a line of one of these profiles, newest first."""
        query = {"lines.volunteer_id": {"$in": list(volunteer_ids)}, **LISTED}
        return list(self._rows.find(query, hint="volunteers").sort("_id", DESCENDING))

    def journals_for_display(self, keys: Sequence[str]) -> list[Journal]:
        """Return the journals with the fields displayed in a notice."""
        return list(self._journals.find({"_id": {"$in": list(keys)}}, _DISPLAY_PROJECTION))

    def find(self, batch_id: str, session: ClientSession) -> Batch | None:
        return self._rows.find_one({"_id": batch_id}, session=session)

    def close(self, batch: Batch, held: Sequence[Document], session: ClientSession) -> None:
        """Remove all lines except ``held``, and delete the batch if none remain."""
        if not held:
            self._rows.delete_one({"_id": batch["_id"]}, session=session)
            return
        update = {"$set": {"lines": list(held), "waiting": True}}
        self._rows.update_one({"_id": batch["_id"]}, update, session=session)

    def hold(self, journal_id: str, by: int, session: ClientSession) -> Batch | None:
        """Add ``by`` (1 or -1) to a line's objection count; return its batch, or None."""
        change: Document = {"$inc": {"lines.$.held": by}}
        if by < 0:
            # Let ``due`` find the batch again, so that the released line can become final.
            change["$unset"] = {"waiting": ""}
        query = {"lines.journal_id": journal_id, **LISTED}
        return self._rows.find_one_and_update(query, change, session=session)


class UnopenedNotices:
    """The notices of the blocks that the job has yet to process, as it will open them."""

    def __init__(self, notices: Notices, rules: RuleRows, calendar: Calendar) -> None:
        self._notices = notices
        self._rules = rules
        self._calendar = calendar

    def find_all_ends(self, query: Document, zone: tzinfo) -> dict[str, datetime]:
        """Return ``find_ends`` with the ends of the matching batches, usually in one round trip."""
        ends: dict[str, datetime] = {}
        batches = self._notices.list_if_complete(query)
        if batches is None:
            ends = self.find_ends(zone)
            batches = self._notices.list_in_subtree(query)
        return ends | {line["journal_id"]: row["due"] for row in batches for line in row["lines"]}

    def find_ends(self, zone: tzinfo, only_ids: Set[str] | None = None) -> dict[str, datetime]:
        """Return the end of each credit's notice, by journal id.

        Call this before reading the batches, so that one that is opened in between is not missed.
        """
        chains = self._notices.list_chains()
        blocks = [block for chain in chains for block in self._notices.unprocessed_blocks(chain)]
        if not blocks:
            return {}
        rules = self._rules.book()
        days = self._calendar.days()
        ends: dict[str, datetime] = {}
        for group in group_blocks(blocks):
            contents = self._notices.journals_in_blocks(group, only_ids)
            for batch in build_notices(group, contents, rules, days, zone):
                if not batch.get("unlisted"):
                    ends |= {line["journal_id"]: batch["due"] for line in batch["lines"]}
        return ends


class Objections:
    """Read-only queries on objections."""

    def __init__(self, database: Db) -> None:
        self._rows = database[OBJECTIONS]

    def objections_to(self, journal_ids: Sequence[str]) -> list[Document]:
        """Return the objections to these credits, oldest first."""
        rows = self._rows.find({"journal_id": {"$in": list(journal_ids)}})
        return list(rows.sort("at", ASCENDING))
