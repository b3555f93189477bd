"""The ``trials`` and ``trial_lines`` collections, and batch reads of the volunteers to recount.

trials
  _id, organisation_id, path, values, from, to   the simulated rule change (as in rules/store.py)
  by, at            who started it and when
  state             counting | counted | applying | applied
  cursor            id of the last volunteer completed in the current state
  carried           net minutes already applied to a partly processed volunteer
  done, total       volunteers processed, and in total
  people, gained, lost   volunteers affected, and minutes gained and lost
  tries             attempts since the last successful step
  applied           {by, at, reason, begins_at, people, gained, lost, journals}; begins_at: when
                    every process has loaded the new rules
  request_id        id of the last user request, copied into events
  expires_at        when it is deleted unless applied
trial_lines
  _id               "<trial_id>:<volunteer_id>"
  trial_id, volunteer_id, before, after, difference   minutes of the affected attendances
  attendances       number of affected attendances
  expires_at
"""

from collections.abc import Iterable
from datetime import datetime

from pymongo import ASCENDING, DESCENDING, IndexModel, ReplaceOne, ReturnDocument
from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.journals import volunteer_account
from services.hours.core.ledger.store.chains import RECORD
from shared.storage import paging
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document

COLLECTION = "trials"
LINES = "trial_lines"
COUNTING = "counting"
COUNTED = "counted"
APPLYING = "applying"
APPLIED = "applied"

_ID_PREFIX = volunteer_account("")
# ";" follows ":" in ASCII, so "volunteer;" sorts after every "volunteer:<id>".
_ID_UPPER_BOUND = _ID_PREFIX[:-1] + ";"
_MAX_PEOPLE = 200
INDEXES = {
    COLLECTION: [
        IndexModel([("organisation_id", ASCENDING), ("_id", DESCENDING)], name="organisation"),
        IndexModel(
            [("tries", ASCENDING), ("_id", ASCENDING)],
            name="work",
            partialFilterExpression={"working": True},
        ),
        ExpiryIndex("expires_at"),
    ],
    LINES: [
        IndexModel(
            [("trial_id", ASCENDING), ("difference", ASCENDING), ("_id", ASCENDING)], name="trial"
        ),
        ExpiryIndex("expires_at"),
    ],
}
_LINE_ORDER = paging.Keyset(
    ASCENDING, {"difference": paging.checked(int), "_id": str}, refuses_blank=True
)


class Trials:
    """Repository of rule simulations. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._lines = database[LINES]

    def start(self, trial: Document) -> Document:
        """Queue a simulation unless its id exists, and return the stored document."""
        row = self._rows.find_one_and_update(
            {"_id": trial["_id"]},
            {"$setOnInsert": trial},
            upsert=True,
            return_document=ReturnDocument.AFTER,
        )
        return row or trial

    def find(self, key: str, session: ClientSession | None = None) -> Document | None:
        return self._rows.find_one({"_id": key}, session=session)

    def list_for_organisation(
        self, organisation_id: str, cursor: str | None, limit: int
    ) -> paging.Page[Document]:
        """Return a page of an organisation's simulations, newest first."""
        query = {"organisation_id": organisation_id}
        return paging.DESCENDING_IDS.find(self._rows, query, cursor, limit)

    def next(self, now: datetime) -> Document | None:
        """Return the next simulation to work on, preferring those with fewer failed attempts.

        The call counts as an attempt: it increments ``tries``, which ``advance`` resets.
        """
        return self._rows.find_one_and_update(
            {
                "working": True,
                "$or": [{"state": COUNTING}, {"applied.begins_at": {"$lte": now}}],
            },
            {"$inc": {"tries": 1}},
            sort=[("tries", ASCENDING), ("_id", ASCENDING)],
            return_document=ReturnDocument.AFTER,
        )

    def advance(
        self,
        trial: Document,
        changes: Document,
        sums: Document,
        session: ClientSession | None = None,
    ) -> bool:
        """Advance the simulation; return False if another worker already did."""
        return bool(
            self._rows.update_one(
                {"_id": trial["_id"], "state": trial["state"], "cursor": trial["cursor"]},
                {"$set": {"tries": 0, **changes}, "$inc": sums},
                session=session,
            ).matched_count
        )

    def apply(self, key: str, changes: Document, session: ClientSession) -> Document:
        """Start applying a simulation and remove its expiry."""
        row = self._rows.find_one_and_update(
            {"_id": key},
            {"$set": changes, "$unset": {"expires_at": ""}},
            return_document=ReturnDocument.AFTER,
            session=session,
        )
        return row or {}

    def save_lines(self, lines: Iterable[Document]) -> None:
        """Store result lines, replacing those of an earlier attempt."""
        writes = [ReplaceOne({"_id": line["_id"]}, line, upsert=True) for line in lines]
        if writes:
            self._lines.bulk_write(writes, ordered=False)

    def delete_lines(self, trial_id: str, people: Iterable[str]) -> None:
        """Delete the volunteers' result lines left by an interrupted attempt."""
        self._lines.delete_many(
            {"_id": {"$in": [f"{trial_id}:{volunteer_id}" for volunteer_id in people]}}
        )

    def lines(self, trial_id: str, cursor: str | None, limit: int) -> paging.Page[Document]:
        """Return a page of result lines, largest loss first."""
        return _LINE_ORDER.find(self._lines, {"trial_id": trial_id}, cursor, limit)

    def all_lines(self, trial_id: str) -> list[Document]:
        return list(self._lines.find({"trial_id": trial_id}, sort=_LINE_ORDER.sort))


class RecountQueries:
    """Read-only queries for recounts. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._accounts = database[RECORD.accounts]

    def count(self) -> int:
        """Count the volunteers who have an account."""
        return self._accounts.count_documents({"_id": {"$gt": _ID_PREFIX, "$lt": _ID_UPPER_BOUND}})

    def people(self, after: str, journal_budget: int) -> list[str]:
        """Return the next volunteer ids in order, covering at most ``journal_budget`` journals.

        Always returns at least one id while any remain.
        """
        volunteer_ids: list[str] = []
        for row in self._accounts.find(
            {"_id": {"$gt": volunteer_account(after), "$lt": _ID_UPPER_BOUND}},
            {"journals": 1},
            limit=_MAX_PEOPLE,
        ).sort("_id", ASCENDING):
            journal_budget -= row["journals"]
            if volunteer_ids and journal_budget < 0:
                break
            volunteer_ids.append(row["_id"].removeprefix(_ID_PREFIX))
        return volunteer_ids
