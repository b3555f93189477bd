"""Send one channel's due deliveries, with retries and back-off."""

from dataclasses import dataclass, field
from datetime import timedelta

from services.notifications.context import Context
from services.notifications.domain.channels import EMAIL, SMS, Channel
from services.notifications.domain.deliveries import (
    Backoff,
    Delivery,
    is_stale,
    next_retry_at,
    render_delivery,
)
from services.notifications.domain.people import (
    Person,
    Preferences,
    can_mail,
    language_of,
    wants_email,
    wants_sms,
)
from services.notifications.senders import Connection, NotNow, Refused, Sender, ServerDown
from services.notifications.store.deliveries import Deliveries
from shared.logs import logger

# Long enough to send a batch to a slow server. A crash delays claimed deliveries by this much.
LEASE = timedelta(minutes=5)


@dataclass(frozen=True)
class SendContext:
    """A channel's sender and back-off state. ``language`` is set only for the WeCom group."""

    context: Context
    post: Sender
    rest: Backoff
    channel: Channel = EMAIL
    language: str | None = None
    code_rest: Backoff = field(default_factory=Backoff)
    """The back-off for password codes; ``rest`` is that for notices."""

    @property
    def deliveries(self) -> Deliveries:
        """Return this channel's delivery queue."""
        return self.context.store.waiting[self.channel.name]


def send_deliveries(mailing: SendContext) -> None:
    """Send due password codes, then due notices.

    The two queues back off separately, so a refused SMS template holds up only its own messages.
    """
    _send_queue(mailing, mailing.code_rest, codes=True)
    _send_queue(mailing, mailing.rest, codes=False)


def _is_ready(mailing: SendContext, backoff: Backoff, *, codes: bool) -> bool:
    now = mailing.context.clock()
    return not backoff.is_active(now) and mailing.deliveries.any_due(now, codes=codes)


def _send_queue(mailing: SendContext, backoff: Backoff, *, codes: bool) -> None:
    """Send one queue over one connection. Notices yield to a new code after each batch."""
    if not _is_ready(mailing, backoff, codes=codes):
        return
    channel = mailing.channel
    try:
        with mailing.post.line() as connection:
            for _ in range(channel.rounds):
                now = mailing.context.clock()
                claimed = mailing.deliveries.claim(now, now + LEASE, channel.at_once, codes=codes)
                if not claimed:
                    break
                _send_all(claimed, connection, mailing)
                if not codes and _is_ready(mailing, mailing.code_rest, codes=True):
                    break
    except ServerDown as error:
        backoff.record_failure(mailing.context.clock())
        until = str(backoff.until)
        logger().warning("mail_server_down", by=channel.name, reason=str(error), until=until)
    else:
        backoff.reset()


def _send_all(claimed: list[Delivery], connection: Connection, mailing: SendContext) -> None:
    """Process a claimed batch. On ServerDown, release the deliveries not yet tried."""
    people = mailing.context.store.people.look_up(delivery.volunteer_id for delivery in claimed)
    try:
        for delivery in claimed:
            _process_delivery(delivery, *people[delivery.volunteer_id], connection, mailing)
    except ServerDown:
        mailing.deliveries.release(claimed[0].claim, mailing.context.clock())
        raise


def _process_delivery(
    delivery: Delivery,
    person: Person | None,
    preferences: Preferences,
    connection: Connection,
    mailing: SendContext,
) -> None:
    """Send a delivery, unless it has expired, is unwanted or its recipient is still unknown."""
    now = mailing.context.clock()
    if is_stale(delivery, now):
        mailing.deliveries.finish(delivery, "expired", now)
    elif delivery.to:
        _send(delivery, delivery.to, language_of(person, preferences), connection, mailing)
    elif person is None or not _phone_is_known(delivery, mailing):
        _schedule_retry(delivery, "the person's details have not arrived", mailing)
    elif to := _recipient_address(delivery, person, preferences, mailing):
        _send(delivery, to, language_of(person, preferences), connection, mailing)
    else:
        mailing.deliveries.finish(delivery, "unwanted", now)


def _phone_is_known(delivery: Delivery, mailing: SendContext) -> bool:
    """Check that the phone replica has arrived (it may hold no number). True for other channels."""
    return mailing.channel is not SMS or mailing.context.store.phones.know(delivery.volunteer_id)


def _recipient_address(
    delivery: Delivery, person: Person, preferences: Preferences, mailing: SendContext
) -> str | None:
    """Return the recipient's address on this channel, or None if they have none or opted out."""
    if mailing.channel is SMS:
        allowed = person.status != "left" and (delivery.code or wants_sms(preferences))
        return mailing.context.store.phones.of(delivery.volunteer_id) if allowed else None
    allowed = can_mail(person) and (
        delivery.code or wants_email(delivery.kind, person, preferences)
    )
    return person.email if allowed else None


def _send(
    delivery: Delivery, to: str, language: str, connection: Connection, mailing: SendContext
) -> None:
    url = mailing.context.url if mailing.channel is EMAIL and not delivery.code else None
    try:
        connection.send(render_delivery(delivery, to, mailing.language or language, url))
    except Refused as error:
        mailing.deliveries.finish(delivery, "refused", mailing.context.clock(), str(error))
    except NotNow as error:
        _schedule_retry(delivery, str(error), mailing)
    except ServerDown as error:
        # Requeue it last, so that one message that breaks the server cannot block the rest.
        _schedule_retry(delivery, str(error), mailing)
        raise
    else:
        mailing.deliveries.finish(delivery, "sent", mailing.context.clock())


def _schedule_retry(delivery: Delivery, error: str, mailing: SendContext) -> None:
    now = mailing.context.clock()
    retry_at = next_retry_at(delivery, now)
    if retry_at is None:
        mailing.deliveries.finish(delivery, "expired", now, error)
    else:
        mailing.deliveries.postpone(delivery, retry_at, error)
