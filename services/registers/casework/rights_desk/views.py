"""The progress of a case's alerts, for its readers and for the person who reported it."""

from datetime import datetime, timedelta
from typing import Literal, TypedDict

from services.registers.casework.rights_desk.domain.alerts import (
    DeliveryStatus,
    SmsReport,
    alerts_of,
    delivery_status,
    is_urgent,
    sms_report,
)
from services.registers.casework.rights_desk.domain.desks import CaseRecord
from services.registers.context import Context

Notification = Literal["sending", "sent", "unconfirmed"]
_SENDING_TIME = timedelta(minutes=2)


class AlertProgress(TypedDict):
    desk_id: str
    sent_at: datetime
    acknowledged_at: datetime | None
    sms: DeliveryStatus | None
    email: DeliveryStatus | None
    """None without danger, when only an ordinary message is sent."""
    sms_report: SmsReport | None


class AlertDetails(AlertProgress):
    acknowledged_by: str | None


class AlertStatus(AlertProgress):
    desk: str
    phone: str


def alerts_with_delivery(case: CaseRecord, context: Context) -> list[AlertDetails]:
    """List a case's alerts for its readers, with whether they went out."""
    has_danger = is_urgent(case)
    deliveries = context.store.alert_deliveries.of_case(case["_id"]) if has_danger else []
    return [
        AlertDetails(
            desk_id=alert["desk_id"],
            sent_at=alert["sent_at"],
            acknowledged_at=alert["acknowledged_at"],
            acknowledged_by=alert["acknowledged_by"],
            sms=delivery_status(alert, "sms", deliveries) if has_danger else None,
            email=delivery_status(alert, "email", deliveries) if has_danger else None,
            sms_report=sms_report(alert, deliveries),
        )
        for alert in alerts_of(case).values()
    ]


def alert_statuses(case: CaseRecord, context: Context) -> list[AlertStatus]:
    """List the alerted desks from the lowest upward, without naming their members."""
    alerts = {alert["desk_id"]: alert for alert in alerts_with_delivery(case, context)}
    return [
        AlertStatus(
            desk_id=desk.id,
            desk=desk.name,
            phone=desk.phone,
            sent_at=alert["sent_at"],
            acknowledged_at=alert["acknowledged_at"],
            sms=alert["sms"],
            email=alert["email"],
            sms_report=alert["sms_report"],
        )
        for desk in reversed(context.store.desks.tree().by_id.values())
        if (alert := alerts.get(desk.id))
    ]


def notification_of(case: CaseRecord, submitted_at: datetime, context: Context) -> Notification:
    """Say whether staff were notified of a request, to someone who may not read it.

    While alerts work, the answer and its timing are the same with and without danger, because an
    abuser may hold the receipt.

    The receipt is the code with which the sender of an online request looks up its status.
    """
    alerts = alerts_with_delivery(case, context) if case.get("alerted_at") else []
    sms = {alert["sms"] for alert in alerts}
    has_staff = context.store.desks.tree().handling(case) is not None
    has_gone_out = has_staff and not (alerts and sms.isdisjoint(("sent", "partial")))
    is_recent = context.clock() < submitted_at + _SENDING_TIME
    if is_recent and (has_gone_out or "pending" in sms):
        return "sending"
    return "sent" if has_gone_out else "unconfirmed"
