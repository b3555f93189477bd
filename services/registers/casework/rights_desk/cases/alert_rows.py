"""Describe a case's alerts for its page: when each desk was alerted, and what reached it."""

from services.registers.casework.rights_desk.domain.alerts import (
    DeliveryStatus,
    SmsReport,
    alerts_of,
    results_of,
)
from services.registers.casework.rights_desk.views import AlertStatus, alert_statuses
from services.registers.context import Context
from shared.cases import DetailRow, Record
from shared.cases.dates import format_moment
from shared.pages import t

_DELIVERY_LABELS: dict[DeliveryStatus, tuple[str, str]] = {
    "pending": ("尚未提交", "not yet submitted"),
    "sent": ("已提交", "submitted"),
    "partial": ("部分成员未能发出", "submitted for some members only"),
    "failed": ("未能发出", "could not be sent"),
    "off": ("本站未开通", "not set up"),
}
# These override the labels above, by (the desk's delivery status, the carrier's report).
_REPORT_LABELS: dict[tuple[DeliveryStatus | None, SmsReport | None], tuple[str, str]] = {
    ("sent", "delivered"): ("已送达", "delivered"),
    ("partial", "failed"): ("部分成员未送达", "not delivered to some members"),
    ("partial", "overdue"): ("部分成员超时未确认送达", "not confirmed in time for some members"),
    ("failed", "failed"): ("未送达", "not delivered"),
    ("failed", "overdue"): ("已提交，超时未确认送达", "submitted, but not confirmed in time"),
}


def alert_rows(case: Record, context: Context) -> list[DetailRow]:
    """Say which desk has known of the case since when, what went out, and whom to telephone."""
    alerts = alerts_of(case)
    deliveries = context.store.alert_deliveries.of_case(case["_id"])
    people = context.store.replicas.people(
        key or ""
        for alert in alerts.values()
        for key in (alert["acknowledged_by"], *alert.get("member_ids", ()))
    )

    def name_of(person_id: str | None) -> str:
        return str(people.get(person_id or "", {}).get("name", ""))

    rows = []
    for status in alert_statuses(case, context):
        alert = alerts[status["desk_id"]]
        lines = [
            t("通知：", "Alerted: ") + format_moment(status["sent_at"]),
            *delivery_lines(status),
        ]
        results = results_of(alert, "sms", deliveries)
        overdue = {key for key, row in results.items() if row.get("report") == "overdue"}
        missed = {key for key, row in results.items() if row["outcome"] == "failed"} - overdue
        for label, member_ids in (
            (t("未收到短信：", "No SMS for: "), missed),
            (t("短信未确认送达：", "SMS not confirmed for: "), overdue),
        ):
            if member_ids:
                lines.append(label + t("、", ", ").join(sorted(map(name_of, member_ids))))
        if moment := status["acknowledged_at"]:
            name = name_of(alert["acknowledged_by"])
            lines.append(t("已知悉：", "Acknowledged: ") + f"{format_moment(moment)} {name}")
        else:
            lines.append(t("尚未确认", "Not yet acknowledged") + f" {status['phone']}")
        rows.append(DetailRow(status["desk"], "\n".join(lines).strip()))
    return rows


def delivery_lines(status: AlertStatus) -> list[str]:
    """Say what became of a desk's SMS and email. Once it has acknowledged, none is awaited."""
    channels = (
        (t("短信：", "SMS: "), status["sms"], status["sms_report"]),
        (t("邮件：", "Email: "), status["email"], None),
    )
    return [
        label + t(*_REPORT_LABELS.get((delivery, report), _DELIVERY_LABELS[delivery]))
        for label, delivery, report in channels
        if delivery and not (delivery == "pending" and status["acknowledged_at"])
    ]
