"""The progress of a case's alerts, for its readers and for the person who reported it.

A desk is the group of staff who handle an organisation's confidential cases.
"""

from datetime import datetime
from typing import TypedDict

from services.registers.domain.alerts import alerts_of
from services.registers.domain.desks import CaseRecord, DeskTree


class AlertStatus(TypedDict):
    desk_id: str
    desk: str
    phone: str
    sent_at: datetime
    acknowledged_at: datetime | None


def alert_statuses(case: CaseRecord, tree: DeskTree) -> list[AlertStatus]:
    """List the alerted desks from the lowest upward, without naming their members."""
    alerts = alerts_of(case)
    return [
        AlertStatus(
            desk_id=desk.id,
            desk=desk.name,
            phone=desk.phone,
            sent_at=alert["sent_at"],
            acknowledged_at=alert["acknowledged_at"],
        )
        for desk in reversed(tree.by_id.values())
        if (alert := alerts.get(desk.id))
    ]
