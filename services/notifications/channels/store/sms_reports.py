"""The ``report`` of each submitted alert in ``deliveries_sms``.

report  state (see domain/sms_reports), detail: the carrier's or the provider's code | None;
        while it is asked for: due_at, serial, alerts, and to: the number that the SMS went to

The delivery itself stays "sent", because the provider counts it against the number's limits.
"""

from datetime import datetime

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.notifications.channels.domain.channels import SMS
from services.notifications.channels.domain.sms_reports import (
    FIRST_INTERVAL,
    LATE_INTERVAL,
    ReportState,
    Submission,
)
from services.notifications.channels.store.deliveries import collection_of
from shared.storage.mongo import Db, Document
from shared.time.clock import TOLERANCE

_DUE = "report.due_at"
_HAS_REPORT = {"report.state": {"$exists": True}}
INDEXES = [
    IndexModel(_DUE, name="due_reports", partialFilterExpression={_DUE: {"$exists": True}}),
    IndexModel(
        [("settled_at", -1), ("report.state", 1)],
        name="reports",
        partialFilterExpression=_HAS_REPORT,
    ),
]


class SmsReports:
    """The delivery reports of alert SMS."""

    def __init__(self, database: Db) -> None:
        self._deliveries = database[collection_of(SMS)]

    def expect(self, submission: Submission, session: ClientSession) -> None:
        report = {
            "state": submission.state,
            "detail": None,
            "due_at": submission.at + FIRST_INTERVAL,
            "serial": submission.serial,
            "alerts": submission.alerts,
            "to": submission.to,
        }
        query = {"_id": submission.delivery_id, "state": "sent"}
        self._deliveries.update_one(query, {"$set": {"report": report}}, session=session)

    def list_due(self, now: datetime, limit: int) -> list[Submission]:
        """List the submitted SMS whose report is due to be requested, the newest first.

        A due time beyond the longest interval also counts: it was set while the clock was ahead.
        """
        not_waiting = {"$not": {"$gt": now, "$lte": now + LATE_INTERVAL + TOLERANCE}}
        rows = self._deliveries.find({_DUE: {"$exists": True, **not_waiting}}, limit=limit)
        return [_from_document(row) for row in rows.sort("at", -1)]

    def save(
        self,
        submission: Submission,
        state: ReportState,
        detail: str | None,
        due_at: datetime | None,
        session: ClientSession | None = None,
    ) -> bool:
        """Store a report's state. Return False if another worker changed it first.

        Without ``due_at`` the state is final, and the phone number and other polling fields go.
        """
        report: Document = {"state": state, "detail": detail}
        change: Document = {"report": report}
        if due_at:
            change = {f"report.{key}": value for key, value in report.items()} | {_DUE: due_at}
        unchanged = {"report.state": submission.state, _DUE: {"$exists": True}}
        query = {"_id": submission.delivery_id, **unchanged}
        return (
            self._deliveries.update_one(query, {"$set": change}, session=session).matched_count > 0
        )

    def find_refusal(self) -> str | None:
        """Return the provider's error code if it refused the report of the latest alert."""
        concluded = {"report.state": {"$exists": True, "$ne": "awaited"}}
        row = self._deliveries.find_one(concluded, ["report"], sort=[("settled_at", -1)])
        return row["report"]["detail"] if row and row["report"]["state"] == "unavailable" else None


def _from_document(row: Document) -> Submission:
    report = {key: row["report"][key] for key in ("to", "serial", "alerts", "state")}
    return Submission(row["_id"], row["volunteer_id"], at=row["settled_at"], **report)
