"""Delivery channels (email, SMS, WeCom group) and their limits.

A delivery is one queued message to one recipient on one channel (email, SMS or the WeCom group
chat).
"""

from dataclasses import dataclass
from datetime import timedelta
from typing import Literal


@dataclass(frozen=True)
class Channel:
    """A delivery channel.

    ``max_age`` is the maximum age of a message that is still sent. One run claims up to ``rounds``
    batches of ``batch_size`` deliveries.
    """

    name: str
    max_age: timedelta
    batch_size: int = 20
    rounds: int = 10


# RFC 5321, 4.5.4.1: "the give-up time generally needs to be at least 4-5 days".
EMAIL = Channel("email", timedelta(days=5))
SMS = Channel("sms", timedelta(days=1))
# A WeCom bot accepts 20 messages a minute, so the worker sends one every ``GROUP_SECONDS``.
GROUP = Channel("group", timedelta(days=1), batch_size=1, rounds=1)
GROUP_SECONDS = 4
CHANNELS = (EMAIL, SMS, GROUP)

Lane = Literal["alerts", "codes", "notices"]
"""A part of a channel's queue that is sent, and waits after a failure, by itself."""
LANES: tuple[Lane, ...] = ("alerts", "codes", "notices")

SYSTEM_STATUS = "system_status"
"""The kind of the health messages to administrators, which stem from no event."""

# SMS costs money and interrupts, so it is used only for schedule changes and alerts.
SMS_KINDS = frozenset({"sign_up_cancelled", "sign_up_rescheduled", "sign_up_moved_up"})
# Someone is in danger: these use every personal channel, ignore preferences and have their own
# lane.
DANGER = "danger_reported"
ALERT_KINDS = frozenset({DANGER, "alert_unanswered"})
