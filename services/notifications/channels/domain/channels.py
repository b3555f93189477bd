"""Delivery channels (email, SMS, WeCom group, WeChat), their limits and recipients' preferences.

A delivery is one queued message to one recipient on one channel (email, SMS or the WeCom group
chat).
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import Literal

from services.notifications.messages.domain.unsent_code import CODE_NOT_SENT

GROUP_SECONDS = 4

Lane = Literal["alerts", "codes", "notices"]
"""A part of a channel's queue that is sent, and waits after a failure, by itself."""
LANES: tuple[Lane, ...] = ("alerts", "codes", "notices")

SYSTEM_STATUS = "system_status"
"""The kind of the health messages to administrators."""
KINDS_WITHOUT_EVENT = (SYSTEM_STATUS, CODE_NOT_SENT)

# SMS costs money and interrupts, so it is used only for schedule changes and alerts.
SMS_KINDS = frozenset(
    {
        *("sign_up_cancelled", "sign_up_rescheduled", "sign_up_moved_up"),
        *("place_offered", "duty_roster_changed"),
    }
)
# Someone is in danger: these use every personal channel, ignore preferences and have their own
# lane.
DANGER = "danger_reported"
ALERT_KINDS = frozenset({DANGER, "alert_unanswered"})


@dataclass(frozen=True)
class Channel:
    """A delivery channel.

    ``max_age`` is the maximum age of a message that is still sent. One run leases up to ``rounds``
    batches of ``batch_size`` deliveries.
    """

    name: str
    max_age: timedelta
    batch_size: int = 20
    rounds: int = 10
    branch_id: str = ""
    """Set for a branch's own WeCom group."""

    @property
    def key(self) -> str:
        """The id of the channel's settings. A group's deliveries are addressed to it."""
        return f"{self.name}/{self.branch_id}" if self.branch_id else self.name


# RFC 5321, 4.5.4.1: "the give-up time generally needs to be at least 4-5 days".
EMAIL = Channel("email", timedelta(days=5))
SMS = Channel("sms", timedelta(days=1))
# A WeCom bot accepts 20 messages a minute, so the worker sends one every ``GROUP_SECONDS``.
GROUP = Channel("group", timedelta(days=1), batch_size=1, rounds=1)
WECHAT = Channel("wechat", timedelta(days=1))
TEXT_CHANNELS = (EMAIL, SMS, GROUP)
"""The channels that share one way of sending. WeChat fills in templates instead."""
CHANNELS = (*TEXT_CHANNELS, WECHAT)


def group_of(branch_id: str) -> Channel:
    return replace(GROUP, branch_id=branch_id)


@dataclass(frozen=True)
class Preferences:
    """A volunteer's notification settings. Unset values default to those given at registration."""

    language: str | None = None
    email: Mapping[str, bool] = field(default_factory=dict)
    sms: bool | None = None
    """Whether urgent notifications are sent by SMS; None means yes."""
    wechat: bool | None = None
    """Whether notifications go to a linked WeChat account; None means yes."""


@dataclass(frozen=True)
class Person:
    """A recipient's details, replicated from the volunteers service."""

    language: str
    email: str | None
    wants_email: bool
    status: str
    closed: str | None = None
    """Set to "erased" or "deceased" if the person must receive nothing."""
    revision: int = 0


def language_of(person: Person | None, preferences: Preferences) -> str:
    """Return the preferred language, falling back to the registered one and then to Chinese."""
    return preferences.language or (person.language if person else "zh")


def wants_email(kind: str, person: Person | None, preferences: Preferences) -> bool:
    """Check whether the recipient wants this kind by email, defaulting to their registration."""
    if kind in ALERT_KINDS:
        return True
    return preferences.email.get(kind, person is not None and person.wants_email)


def wants_sms(preferences: Preferences) -> bool:
    """Check whether urgent notifications may be sent by SMS."""
    return preferences.sms is not False


def wants_wechat(preferences: Preferences) -> bool:
    return preferences.wechat is not False


def can_mail(person: Person) -> bool:
    """Check that the recipient has an email address and has not left."""
    return bool(person.email) and person.status != "left"
