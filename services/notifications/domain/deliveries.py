"""Delivery states, retries and back-off for email, SMS and group messages.

A delivery is one queued message to one recipient on one channel (email, SMS or the WeCom group
chat). A worker claims deliveries by leasing them, so that no other worker sends them meanwhile.

States: waiting → sent | refused (permanently rejected by the server) | unwanted (the recipient
opted out, has no address or has left) | expired (not sent within the channel's maximum age) |
cancelled (an alert that ended, or that a newer one replaced) | withheld (an SMS that would have
used the number's reserve for new alerts).
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from services.notifications.domain.channels import ALERT_KINDS, EMAIL
from services.notifications.domain.messages import Text

FIRST_WAIT = timedelta(minutes=1)  # retry delays for one failed delivery
LONGEST_WAIT = timedelta(hours=1)
FIRST_PAUSE = timedelta(seconds=5)  # pauses for a whole unavailable server
LONGEST_PAUSE = timedelta(minutes=5)
_MAX_DOUBLINGS = 10

_FOOTERS = {
    "zh": "爱心计时  {url}\n可在“通知设置”中关闭这类邮件：{url}/messages/preferences",
    "en": "Kindhours  {url}\nUnsubscribe: {url}/messages/preferences",
}


@dataclass(frozen=True)
class Delivery:
    """A claimed delivery; ``tries`` counts earlier failed attempts."""

    id: str
    volunteer_id: str
    kind: str
    at: datetime
    texts: dict[str, Text]
    tries: int
    claim: str  # the id of the worker's lease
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
        return self.is_alert or bool(self.code)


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
        self.failures, self.until = 0, None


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
