"""Each person's danger alerts: the ``alerts`` collection.

_id = volunteer_id, alerts [see ``Alert`` in domain/deliveries.py], revision, outbox

Every change to a person's alerts or queued alert deliveries writes this document in the same
transaction, so concurrent changes take turns.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime

from pymongo.client_session import ClientSession

from services.notifications.channels.domain.channels import DANGER, SMS
from services.notifications.channels.domain.deliveries import (
    Alert,
    Outcome,
    set_outcome,
    set_report,
)
from services.notifications.channels.domain.sms_reports import ReportResult
from shared.contracts.notifications import AlertDeliveryChanged
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD, OutboxEntry, outbox_entry, outbox_index

COLLECTION = "alerts"
INDEXES = [outbox_index()]


@dataclass
class AlertsChange:
    """A pending write to one person's alerts, which are keyed by case number."""

    volunteer_id: str
    alerts: dict[str, Alert]
    revision: int
    session: ClientSession
    events: list[OutboxEntry] = field(default_factory=list)

    def record_outcome(self, alert: Alert, channel: str, outcome: Outcome, at: datetime) -> None:
        """Record a channel's result, and publish it if it is news about a desk's alert."""
        if set_outcome(alert, channel, outcome):
            self._publish(alert, at, channel=channel, outcome=outcome)

    def record_report(self, alert: Alert, result: ReportResult, at: datetime) -> None:
        """Record whether an SMS arrived, and publish that if it is news about a desk's alert."""
        if set_report(alert, result):
            outcome = "sent" if result == "delivered" else "failed"
            self._publish(alert, at, channel=SMS.name, outcome=outcome, report=result)

    def _publish(self, alert: Alert, at: datetime, **result: str) -> None:
        if alert["kind"] == DANGER:
            data = {
                "case_id": alert["case_id"],
                "volunteer_id": self.volunteer_id,
                "started": alert["started"],
                **result,
                "revision": self.revision,
            }
            self.events.append(outbox_entry(AlertDeliveryChanged, alert["case_id"], data, at=at))


class Alerts:
    """The alerts of all people."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._rows = database[COLLECTION]

    def get(self, volunteer_id: str) -> dict[str, Alert]:
        """Return a person's alerts by case number."""
        return _by_number(self._rows.find_one({"_id": volunteer_id}) or {})

    def update(self, volunteer_id: str, hook: Callable[[AlertsChange], None]) -> None:
        """Change a person's alerts in a transaction. The hook may run several times."""

        def work(session: ClientSession) -> None:
            row = self._rows.find_one({"_id": volunteer_id}, session=session) or {}
            revision = row.get("revision", 0) + 1
            change = AlertsChange(volunteer_id, _by_number(row), revision, session)
            hook(change)
            update: Document = {"$set": {"alerts": [*change.alerts.values()], "revision": revision}}
            if change.events:
                update["$push"] = {FIELD: {"$each": change.events}}
            self._rows.update_one({"_id": volunteer_id}, update, upsert=True, session=session)

        transaction(self._database, work)


def _by_number(row: Document) -> dict[str, Alert]:
    return {alert["number"]: alert for alert in row.get("alerts", ())}
