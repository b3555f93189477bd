"""Totals, links and bulk work on ``office_notices`` and ``returns`` (see domain/records.py)."""

from collections.abc import Iterable, Sequence
from typing import cast

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.registers.reporting.notices_and_returns.domain.records import (
    Notice,
    ReportPeriod,
    Return,
)
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.rows import indexes_by

NOTICES = "office_notices"
RETURNS = "returns"
INDEXES: Indexes = {
    NOTICES: [
        *indexes_by("organisation_id", "task_id", outbox=True),
        IndexModel("above", name="above"),
    ],
    RETURNS: [
        *indexes_by("organisation_id", outbox=True),
        *(
            IndexModel(field, name=field)
            for field in ("notice_id", "original_id", "collects", "task_id", "sender_id")
        ),
    ],
}
_WITHOUT_BOOKKEEPING = {"outbox": 0, "commands": 0, "_files": 0}
_NOT_WITHDRAWN = {"status": {"$ne": "withdrawn"}}
_FOR_STATES = {
    **_WITHOUT_BOOKKEEPING,
    **{f"answer.{name}": 0 for name in ("rows", "own_rows", "parts")},
    **{f"answer.{name}": 0 for name in ("figures", "own_figures", "counted")},
}


def addressed_to(organisation_ids: Sequence[str]) -> Document:
    return {"organisation_id": {"$in": organisation_ids}}


def sent_by(organisation_ids: Sequence[str], volunteer_id: str) -> Document:
    """Match the notices of these organisations, and those that the person sent for others."""
    return {"$or": [addressed_to(organisation_ids), {"by": volunteer_id}]}


class Returns:
    """Queries on notices and returns. Each is one round trip."""

    def __init__(self, database: Db) -> None:
        self._notices = database[NOTICES]
        self._returns = database[RETURNS]

    def of_notice(self, notice_id: str, session: ClientSession | None = None) -> list[Return]:
        return self._find({"notice_id": notice_id}, session)

    def states_of(self, notice_ids: Iterable[str]) -> list[Return]:
        """Return the returns of several notices, without their figures and rows."""
        rows = self._returns.find({"notice_id": {"$in": [*notice_ids]}}, _FOR_STATES)
        return cast(list[Return], list(rows))

    def covering(self, notice_ids: Iterable[str], organisation_ids: Iterable[str]) -> list[Return]:
        """Return, as ``states_of`` does, the returns whose answers include these organisations."""
        query = {
            "notice_id": {"$in": [*notice_ids]},
            "answer.covers": {"$in": [*organisation_ids]},
        }
        return cast(list[Return], list(self._returns.find(query, _FOR_STATES)))

    def with_ids(self, ids: Sequence[str], session: ClientSession | None = None) -> list[Return]:
        return self._find({"_id": {"$in": ids}}, session) if ids else []

    def of_original(self, notice_id: str, session: ClientSession | None = None) -> list[Return]:
        """Return the open returns of a notice and of all that were passed on from it."""
        return self._find({"original_id": notice_id, **_NOT_WITHDRAWN}, session)

    def has_totals(self, notice_id: str, above: Sequence[str], session: ClientSession) -> bool:
        """Check whether one of ``above`` has answered, or any recipient has for others too."""
        totals = [addressed_to(above), {"answer.covers.0": {"$exists": True}}]
        query = {"original_id": notice_id, "status": "answered", "$or": totals}
        return self._returns.find_one(query, ["_id"], session=session) is not None

    def awaited_from(self, organisation_ids: Sequence[str]) -> list[Return]:
        return self._find({**addressed_to(organisation_ids), "is_awaited": True}, None)

    def asking_for_report(
        self, organisation_id: str, period: ReportPeriod, session: ClientSession
    ) -> list[Return]:
        query = {f"report.{name}": value for name, value in period.items()}
        return self._find({"organisation_id": organisation_id, **query, **_NOT_WITHDRAWN}, session)

    def of_item(self, task_id: str, session: ClientSession | None = None) -> list[Return]:
        return self._find({"task_id": task_id, **_NOT_WITHDRAWN}, session)

    def by_item(self, task_ids: Sequence[str]) -> dict[str | None, Return]:
        return {row["task_id"]: row for row in self._find({"task_id": {"$in": task_ids}}, None)}

    def collecting(self, return_ids: Sequence[str], session: ClientSession) -> list[Return]:
        return self._find({"collects": {"$in": return_ids}, **_NOT_WITHDRAWN}, session)

    def passed_on_from(self, notice_id: str, session: ClientSession) -> list[Notice]:
        """Return the open notices that were passed on from this one, directly or not."""
        return self._open_notices({"above": notice_id}, session)

    def assigning(self, task_id: str, session: ClientSession) -> list[Notice]:
        return self._open_notices({"task_id": task_id}, session)

    def due_between(self, organisation_ids: Sequence[str], first: str, last: str) -> list[Notice]:
        query = {**addressed_to(organisation_ids), "due": {"$gte": first, "$lte": last}}
        return self._open_notices(query, None)

    def asking_for_figures(self, since: str) -> list[str]:
        """Return the ids of the open original notices whose period ends on or after a day."""
        query = {"status": "open", "above": [], "asks.indicators": {"$ne": []}}
        return self._notices.distinct("_id", query | {"asks.last": {"$gte": since}})

    def set_values(self, ids: Sequence[str], values: Document, session: ClientSession) -> None:
        """Write the same values to many returns. A concurrent answer to one of them retries."""
        self._returns.update_many({"_id": {"$in": ids}}, {"$set": values}, session=session)

    def _find(self, query: Document, session: ClientSession | None) -> list[Return]:
        rows = self._returns.find(query, _WITHOUT_BOOKKEEPING, session=session)
        return cast(list[Return], list(rows))

    def _open_notices(self, query: Document, session: ClientSession | None) -> list[Notice]:
        rows = self._notices.find(query | {"status": "open"}, _WITHOUT_BOOKKEEPING, session=session)
        return cast(list[Notice], list(rows))
