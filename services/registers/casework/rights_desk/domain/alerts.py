"""The alerts that a case stores for each desk, and the results of delivering them."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Literal, NotRequired, TypedDict

from services.registers.casework.rights_desk.domain.desks import CaseRecord

DeliveryStatus = Literal["pending", "sent", "partial", "failed", "off"]
SmsReport = Literal["delivered", "failed", "overdue"]


class Alert(TypedDict):
    """A row of a case's ``alerts``."""

    desk_id: str
    sent_at: datetime
    acknowledged_by: str | None
    acknowledged_at: datetime | None
    started: NotRequired[int]
    """The number by which events identify this alert; 0 if it is absent."""
    member_ids: NotRequired[list[str]]
    """The members to whom a danger alert was published."""
    is_undelivered: NotRequired[bool]
    """Whether it has been escalated because an SMS failed, or its report is overdue."""


class AlertDelivery(TypedDict):
    """The result of one member's alert on one channel: "sent", "failed" or "off"."""

    case_id: str
    volunteer_id: str
    started: int
    channel: str
    outcome: str
    revision: int
    report: NotRequired[SmsReport | None]
    """The carrier's report. Without one, "sent" only means that the provider accepted it."""


def is_urgent(case: CaseRecord) -> bool:
    """Return whether a danger is ticked, or the law requires an immediate police report."""
    return bool(case.get("dangers") or case.get("reportable"))


def alerts_of(case: CaseRecord) -> dict[str, Alert]:
    return {alert["desk_id"]: alert for alert in case.get("alerts") or ()}


def waiting_desk_ids(case: CaseRecord) -> set[str]:
    return {key for key, alert in alerts_of(case).items() if not alert["acknowledged_at"]}


def results_of(
    alert: Alert, channel: str, deliveries: Iterable[AlertDelivery]
) -> dict[str, AlertDelivery]:
    """Return the known results of an alert on one channel, by member."""
    return {
        row["volunteer_id"]: row
        for row in deliveries
        if row["channel"] == channel
        # A member of two desks gets one message, under the later alert's number. It counts for
        # both.
        and row["started"] >= alert.get("started", 0)
        and row["volunteer_id"] in alert.get("member_ids", ())
    }


def delivery_status(
    alert: Alert, channel: str, deliveries: Iterable[AlertDelivery]
) -> DeliveryStatus:
    """Sum up the results known so far, ignoring members who have none yet.

    "off" means that the channel is not set up, and "partial" that only some results are "sent".
    """
    outcomes = {row["outcome"] for row in results_of(alert, channel, deliveries).values()}
    if "sent" in outcomes:
        return "sent" if len(outcomes) == 1 else "partial"
    if "failed" in outcomes:
        return "failed"
    return "off" if outcomes else "pending"


def sms_report(alert: Alert, deliveries: Iterable[AlertDelivery]) -> SmsReport | None:
    """Sum up the carrier's reports for a desk. It is "delivered" only if every member's was."""
    results = results_of(alert, "sms", deliveries)
    reports = {
        results[key].get("report") if key in results else None
        for key in alert.get("member_ids", ())
    }
    if "overdue" in reports:
        return "overdue"
    if "failed" in reports:
        return "failed"
    return "delivered" if reports == {"delivered"} else None


def newly_undelivered(case: CaseRecord, deliveries: Sequence[AlertDelivery]) -> list[Alert]:
    """Return the unacknowledged alerts with a failed SMS that have not been escalated for it."""
    return [
        alert
        for alert in alerts_of(case).values()
        if not (alert["acknowledged_at"] or alert.get("is_undelivered"))
        and any(row["outcome"] == "failed" for row in results_of(alert, "sms", deliveries).values())
    ]
