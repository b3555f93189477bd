"""The ``approvals`` collection: days over a volunteer's daily limit and the decisions on them.

The rows are described in ledger/domain/approval_types.py.
"""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import cast

from pymongo import ASCENDING, DESCENDING, IndexModel, ReturnDocument, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.hours.core.ledger.domain.approval_types import (
    Approval,
    ApprovalDecision,
    ApprovalRequest,
    LimitChange,
)
from services.hours.core.rules.domain.approval_levels import approver_path, common_ancestor_path
from shared.replicas.volunteers import Replicas
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.repeats import push_command_id
from shared.storage.subtrees import in_subtrees

COLLECTION = "approvals"
INDEXES = [
    IndexModel(
        ["path", "date", "_id"],
        name="waiting",
        partialFilterExpression={"waiting": True},
    ),
    IndexModel([("volunteer_id", ASCENDING), ("date", ASCENDING)], name="volunteer"),
    IndexModel([("claims.organisation_id", ASCENDING), ("date", ASCENDING)], name="organisation"),
]
_OLDEST_FIRST = paging.Keyset(ASCENDING, {"date": str, "_id": str})
_NEWEST_FIRST = paging.Keyset(DESCENDING, {"date": str, "_id": str})
_OWN_DAYS = paging.Keyset(DESCENDING, {"date": str})


def _approval_collection(database: Db) -> Collection[Approval]:
    return cast("Collection[Approval]", database[COLLECTION])


def day_key(volunteer_id: str, day: date) -> str:
    return f"{volunteer_id}:{day.isoformat()}"


def approver_paths(days: Sequence[ApprovalRequest], replicas: Replicas) -> list[str]:
    """Return for each day the current path of the organisation that decides it.

    Levels are counted from a merged organisation's successor, which must not approve its own hours.
    """
    stints = [[stint for stint in day["claims"] if stint["held"]] or day["claims"] for day in days]
    by_organisation = {stint["organisation_id"]: stint for held in stints for stint in held}
    paths = {key: replicas.successor_path(stint) for key, stint in by_organisation.items()}
    return [
        common_ancestor_path(
            [approver_path(paths[stint["organisation_id"]], day["stage"] or 1) for stint in held]
        )
        for day, held in zip(days, stints, strict=True)
    ]


def misassigned_approvals(database: Db) -> list[tuple[Approval, str]]:
    """List the pending days whose approver has changed, each with the new approver's path."""
    rows = _approval_collection(database)
    days = rows.find({"waiting": True}, ["path", "stage", "claims"]).to_list()
    paths = approver_paths(days, Replicas(database))
    return [(day, path) for day, path in zip(days, paths, strict=True) if path != day["path"]]


def reassign_approvals(database: Db) -> int:
    """Put pending days on the list of their current approver, and return the number changed."""
    writes = [
        # The whole document as read is the filter, so a day that has changed since is skipped.
        UpdateOne(day, {"$set": {"path": path}})
        for day, path in misassigned_approvals(database)
    ]
    return database[COLLECTION].bulk_write(writes, ordered=False).modified_count if writes else 0


class Approvals:
    """Repository of extra-hours approvals."""

    def __init__(self, database: Db) -> None:
        self._rows = _approval_collection(database)
        self._replicas = Replicas(database)

    def approved_limits(
        self, days: Iterable[tuple[str, date]], session: ClientSession | None = None
    ) -> dict[str, dict[date, int]]:
        """Return the approved limits by volunteer and date."""
        keys = [day_key(person, day) for person, day in days]
        limits: dict[str, dict[date, int]] = {}
        for row in self._rows.find(
            {"_id": {"$in": keys}, "limit": {"$gt": 0}},
            {"volunteer_id": 1, "date": 1, "limit": 1},
            session=session,
        ):
            by_date = limits.setdefault(row["volunteer_id"], {})
            by_date[date.fromisoformat(row["date"])] = row["limit"]
        return limits

    def save_days(self, days: Sequence[ApprovalRequest], session: ClientSession) -> None:
        """Upsert the days' totals, marking those with held minutes as pending again."""
        writes = [
            UpdateOne(
                {"_id": f"{day['volunteer_id']}:{day['date']}"},
                {
                    "$set": {**day, "waiting": day["held"] > 0, "path": day["path"] and path},
                    "$setOnInsert": {"limit": 0, "decisions": []},
                },
                upsert=True,
            )
            for day, path in zip(days, approver_paths(days, self._replicas), strict=True)
        ]
        if writes:
            self._rows.bulk_write(writes, ordered=False, session=session)

    def find(self, key: str, session: ClientSession | None = None) -> Approval | None:
        return self._rows.find_one({"_id": key}, session=session)

    def list_decided_among(
        self, volunteer_ids: Sequence[str], session: ClientSession
    ) -> list[Approval]:
        """Return the days of these profiles on which one of these profiles decided."""
        query = {"volunteer_id": {"$in": volunteer_ids}, "decisions.by": {"$in": volunteer_ids}}
        return self._rows.find(query, session=session).to_list()

    def set_limit(self, key: str, limit: int, session: ClientSession) -> None:
        self._rows.update_one({"_id": key}, {"$set": {"limit": limit}}, session=session)

    def decide(
        self, key: str, decision: ApprovalDecision, changes: LimitChange, session: ClientSession
    ) -> None:
        """Append a decision and apply its ``changes``."""
        write = {"$push": {"decisions": decision, **push_command_id()}, "$set": changes}
        self._rows.update_one({"_id": key}, write, session=session)

    def set_pending(self, key: str, waiting: bool, session: ClientSession) -> Approval:
        """Set whether the day is still pending and return the updated document."""
        row = self._rows.find_one_and_update(
            {"_id": key},
            {"$set": {"waiting": waiting}},
            return_document=ReturnDocument.AFTER,
            session=session,
        )
        return cast(Approval, row or {})

    def list_pending(
        self, paths: Sequence[str], approver_id: str | None, cursor: str | None, limit: int
    ) -> paging.Page[Approval]:
        """List pending days under ``paths``, oldest first.

        Omits days that ``approver_id`` volunteered on or recorded.
        """
        query = {"waiting": True, **in_subtrees("path", paths)}
        if approver_id:
            query |= {"volunteer_id": {"$ne": approver_id}, "recorded_by": {"$ne": approver_id}}
        return _OLDEST_FIRST.find(self._rows, query, cursor, limit)

    def list_decided(
        self, organisation_ids: Sequence[str], cursor: str | None, limit: int
    ) -> paging.Page[Approval]:
        """List the days with a decision and hours at these organisations, newest first."""
        query: Document = {
            "claims.organisation_id": {"$in": organisation_ids},
            "decisions": {"$ne": []},
        }
        return _NEWEST_FIRST.find(self._rows, query, cursor, limit)

    def list_for_volunteer(
        self, volunteer_id: str, cursor: str | None, limit: int
    ) -> paging.Page[Approval]:
        """List a volunteer's days over the limit, newest first."""
        return _OWN_DAYS.find(self._rows, {"volunteer_id": volunteer_id}, cursor, limit)
