"""Delivery states and retries, danger alerts, and each number's SMS allowance.

States: waiting → sent (the server accepted it; see sms_reports.py for whether an alert arrived) |
refused (permanently rejected by the server) | unwanted (the recipient opted out, has no address or
has left) | expired (not sent within the channel's maximum age) | cancelled (an alert that ended, or
that a newer one replaced; a notice discarded after a restore) | withheld (an SMS that would have
used the number's reserve for new alerts).

An alert's events may arrive late, twice or out of order, so the registers service numbers them
(``sequence``). Events without a number are ordered by their time.

The first SMS of an alert is always attempted: only the provider knows its real limits. Repeats, and
a desk member's notices and reset codes, must leave a reserve.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from typing import Literal, NotRequired, TypedDict

from services.notifications.channels.domain.channels import ALERT_KINDS, EMAIL, SMS
from services.notifications.channels.domain.sms_reports import AlertKey, ReportResult
from services.notifications.messages.domain.builders import Text
from services.notifications.messages.domain.unsent_code import CODE_NOT_SENT
from shared.contracts.event import Event

FIRST_WAIT = timedelta(minutes=1)  # retry delays for one failed delivery
LONGEST_WAIT = timedelta(hours=1)
FIRST_PAUSE = timedelta(seconds=5)  # pauses for a whole unavailable server
LONGEST_PAUSE = timedelta(minutes=5)
_MAX_DOUBLINGS = 10

_FOOTERS = {
    "zh": "爱心计时  {url}\n可在“通知设置”中关闭这类邮件：{url}/messages/preferences",
    "en": "Kindhours  {url}\nUnsubscribe: {url}/messages/preferences",
}

Outcome = Literal["sent", "failed", "off"]
"""The result of submitting on one channel; "off" means that the channel is not set up."""

# Retry delays for alerts and WeChat messages.
FIRST_RETRY = timedelta(seconds=30)
LONGEST_RETRY = timedelta(minutes=2)
# An unnumbered event after this much silence begins a new alert.
_UNNUMBERED_REPEAT = timedelta(hours=1)
# Once its events are too old for every channel, a duplicate can do no harm.
_MEMORY = 2 * EMAIL.max_age

DEFAULT_DAILY_LIMIT = 2
MAX_DAILY_LIMIT = 1000
# The provider's daily limit is counted in China's time, whatever the site's time zone.
_PROVIDER_ZONE = timezone(timedelta(hours=8))
# At most three an hour, which leaves two of the five that the provider allows by default.
_SPACING = timedelta(minutes=21)

DESK_KINDS = (
    "desk_changed",
    "desk_work_due",
    "work_arrived",
    "hand_over_offered",
    "incident_reported",
    "danger_reported",
)
"""A person with one of these messages in their inbox counts as a desk member."""


@dataclass(frozen=True)
class Delivery:
    """A leased delivery; ``tries`` counts earlier failed attempts."""

    id: str
    volunteer_id: str
    kind: str
    at: datetime
    texts: dict[str, Text]
    tries: int
    lease_id: str
    to: str | None = None
    """A previous email address, or the group. None means the recipient's current address."""
    max_age: timedelta = EMAIL.max_age
    code: str | None = None
    """A password reset code, sent regardless of notification preferences."""
    case_number: str | None = None
    """The case that an alert is about."""

    @property
    def is_alert(self) -> bool:
        return self.kind in ALERT_KINDS

    @property
    def ignores_preferences(self) -> bool:
        # CODE_NOT_SENT tells a desk member that her reset code could not be sent by SMS.
        return self.is_alert or bool(self.code) or self.kind == CODE_NOT_SENT


@dataclass(frozen=True)
class OutgoingMessage:
    """A plain-text message to one address. ``id`` is stable across retries, so the receiver can
    detect duplicates.
    """

    id: str
    to: str
    subject: str
    body: str
    at: datetime
    code: str | None = None
    is_alert: bool = False


@dataclass
class Backoff:
    """Exponential back-off for an unavailable server; its deliveries wait meanwhile."""

    failures: int = 0
    until: datetime | None = None

    def is_active(self, now: datetime) -> bool:
        """Return whether to wait. A pause that is too long was set by a fast clock."""
        return self.until is not None and now < self.until <= now + LONGEST_PAUSE

    def record_failure(self, now: datetime) -> None:
        """Record another consecutive failure and pause for 5, 10, 20 … 300 seconds."""
        self.failures += 1
        doublings = min(self.failures - 1, _MAX_DOUBLINGS)
        self.until = now + min(FIRST_PAUSE * 2**doublings, LONGEST_PAUSE)

    def reset(self) -> None:
        """Reset the back-off after a success."""
        self.failures = 0
        self.until = None


def render_delivery(delivery: Delivery, to: str, language: str, url: str | None) -> OutgoingMessage:
    """Render a delivery in one language. With ``url`` (email notifications), add the unsubscribe
    footer.
    """
    text = delivery.texts[language]
    if url is None:
        return OutgoingMessage(
            delivery.id, to, text.title, text.body, delivery.at, delivery.code, delivery.is_alert
        )
    footer = _FOOTERS[language].format(url=url)
    return OutgoingMessage(
        delivery.id, to, text.title, f"{text.body}\n\n-- \n{footer}\n", delivery.at
    )


def next_retry_at(delivery: Delivery, now: datetime) -> datetime | None:
    """Return the next retry time (in 1, 2, 4 … 60 minutes), or None to give up."""
    retry_at = now + retry_wait(delivery)
    return None if is_stale(delivery, retry_at) else retry_at


def retry_wait(delivery: Delivery) -> timedelta:
    return min(FIRST_WAIT * (1 << min(delivery.tries, _MAX_DOUBLINGS)), LONGEST_WAIT)


def is_stale(delivery: Delivery, now: datetime) -> bool:
    """Check whether the delivery is too old to send. The inbox message is unaffected."""
    return now > delivery.at + delivery.max_age


class Alert(TypedDict):
    """One person's alert about one case. ``sequence``, ``at`` and ``kind`` are the last event's.

    ``number`` is the case's number. ``started`` identifies the alert within the case: repeats keep
    the value, and a new alert has another.
    """

    number: str
    case_id: str
    kind: str
    sequence: int
    at: datetime
    started: int
    outcomes: dict[str, Outcome]
    """By channel. A channel is absent until its first attempt."""
    sms_report: NotRequired[ReportResult]
    """The result of its submitted SMS. A failure leaves the outcome "sent", so that repeats to a
    phone that is switched off cannot use up the number's reserve."""


def apply_event(alerts: dict[str, Alert], event: Event) -> Alert | None:
    """Update a person's alerts, keyed by case number. Return None for an outdated event.

    Edits ``alerts`` in place. A repeat inherits the outcomes so far; a new alert starts without
    any, and so gets a first SMS. An ended alert stays for ``_MEMORY``, so that a late event cannot
    reopen it.
    """
    data = event["data"]
    alert = Alert(
        number=data["number"],
        case_id=event["subject"],
        kind=event["type"].split(".", 1)[1],
        sequence=data.get("sequence", 0),
        at=datetime.fromisoformat(event["time"]),
        started=data.get("started", 0),
        outcomes={},
    )
    if known := alerts.get(alert["number"]):
        if (alert["sequence"], alert["at"]) <= (known["sequence"], known["at"]):
            return None
        if _is_repeat(alert, known):
            alert["outcomes"] = known["outcomes"]
            if "sms_report" in known:
                alert["sms_report"] = known["sms_report"]
    for number in [key for key, row in alerts.items() if row["at"] < alert["at"] - _MEMORY]:
        del alerts[number]
    alerts[alert["number"]] = alert
    return alert


def _is_repeat(alert: Alert, known: Alert) -> bool:
    if (alert["kind"], alert["started"]) != (known["kind"], known["started"]):
        return False
    return bool(alert["sequence"]) or alert["at"] - known["at"] <= _UNNUMBERED_REPEAT


def is_open(alert: Alert) -> bool:
    """Check that the last event was "danger_reported" or "alert_unanswered". Others end it."""
    return alert["kind"] in ALERT_KINDS


def still_open(alerts: dict[str, Alert], keys: Iterable[AlertKey]) -> list[Alert]:
    """Return the alerts named by ``keys`` that have not ended or been replaced by a new alert."""
    return [
        alert
        for key in keys
        if (alert := alerts.get(key["number"]))
        and is_open(alert)
        and alert["started"] == key["started"]
    ]


def due_by_sms(alerts: dict[str, Alert], now: datetime) -> list[Alert]:
    """Return the open alerts that are recent enough for an SMS.

    The SMS names no case, so a single one covers all of them.
    """
    return [row for row in alerts.values() if is_open(row) and now <= row["at"] + SMS.max_age]


def needs_first_sms(alert: Alert) -> bool:
    return alert["outcomes"].get(SMS.name) != "sent"


def has_failed_sms(alerts: dict[str, Alert]) -> bool:
    return any(
        "failed" in (row["outcomes"].get(SMS.name), row.get("sms_report"))
        for row in alerts.values()
        if is_open(row)
    )


def set_outcome(alert: Alert, channel: str, outcome: Outcome) -> bool:
    """Record a result and return whether it is news. A failed repeat does not undo "sent"."""
    if alert["outcomes"].get(channel) in ("sent", outcome):
        return False
    alert["outcomes"][channel] = outcome
    return True


def set_report(alert: Alert, result: ReportResult) -> bool:
    """Record a report and return whether it is news. A failed repeat does not undo "delivered"."""
    if alert.get("sms_report") in ("delivered", result):
        return False
    alert["sms_report"] = result
    return True


def retry_delay(tries: int) -> timedelta:
    """Return the wait after a failed attempt: 30 s, 1 min, then always 2 min."""
    return min(FIRST_RETRY * (1 << min(tries, 8)), LONGEST_RETRY)


def usage_start(now: datetime) -> datetime:
    """Return the time from which earlier SMS can matter."""
    return min(_midnight(now), now - _SPACING)


def _midnight(now: datetime) -> datetime:
    return now.astimezone(_PROVIDER_ZONE).replace(hour=0, minute=0, second=0, microsecond=0)


@dataclass(frozen=True)
class Allowance:
    """One number's daily limit, and the times of its SMS since ``usage_start``.

    The ``allows_*`` checks keep a reserve for new alerts. With a limit of 10, repeats and notices
    stop when 5 SMS are left, and reset codes when 1 is left. The default limit of 2 allows no
    notice.
    """

    limit: int
    sent: list[datetime]
    now: datetime

    @property
    def left(self) -> int:
        return self.limit - sum(at >= _midnight(self.now) for at in self.sent)

    @property
    def is_too_soon(self) -> bool:
        return any(at > self.now - _SPACING for at in self.sent)

    @property
    def allows_repeat(self) -> bool:
        return self.left > max(1, self.limit // 2) and not self.is_too_soon

    @property
    def allows_notice(self) -> bool:
        return self.left > max(2, self.limit // 2)

    @property
    def allows_code(self) -> bool:
        return self.left > 1
