"""Send one channel's due deliveries, with retries and back-off.

A delivery is one queued message to one recipient on one channel (email, SMS or the WeCom group
chat). A worker claims deliveries by leasing them, so that no other worker sends them meanwhile. A
notice is any notification other than a danger alert or a password reset code.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import timedelta

from services.notifications.context import Context
from services.notifications.domain.alerts import due_by_sms, needs_first_sms
from services.notifications.domain.allowance import DEFAULT_DAILY_LIMIT, DESK_KINDS
from services.notifications.domain.channels import EMAIL, LANES, SMS, Channel, Lane
from services.notifications.domain.deliveries import (
    Backoff,
    Delivery,
    is_stale,
    next_retry_at,
    render_delivery,
    retry_wait,
)
from services.notifications.domain.people import (
    Person,
    Preferences,
    can_mail,
    language_of,
    wants_email,
    wants_sms,
)
from services.notifications.operations.send_alerts import AlertSender
from services.notifications.senders import Connection, Refused, Sender, ServerDown, TemporaryFailure
from services.notifications.store.deliveries import Deliveries
from shared.clock_guard import is_trusted
from shared.logs import logger

# Long enough to send a batch to a slow server. A crash delays claimed deliveries by this much.
LEASE = timedelta(minutes=5)


@dataclass(frozen=True)
class SendContext:
    """A channel's sender and back-off state. ``language`` is set only for the WeCom group."""

    context: Context
    sender: Sender
    backoff: Backoff
    channel: Channel = EMAIL
    language: str | None = None
    code_backoff: Backoff = field(default_factory=Backoff)
    """The back-off for password codes; ``backoff`` is that for notices."""
    daily_limit: int = DEFAULT_DAILY_LIMIT
    """The SMS provider's limit per number."""

    @property
    def deliveries(self) -> Deliveries:
        """Return this channel's delivery queue."""
        return self.context.store.queues[self.channel.name]


def send_deliveries(send_context: SendContext, lanes: Sequence[Lane] = LANES) -> None:
    """Send the due deliveries of these lanes, in order.

    Lanes wait separately after a failure, so a refused SMS template holds up only its own messages.
    """
    for lane in lanes:
        if lane == "alerts":
            AlertSender(
                send_context.context,
                send_context.sender,
                send_context.channel,
                send_context.daily_limit,
            ).send_due()
        else:
            _send_lane(send_context, lane)


def _backoff_of(send_context: SendContext, lane: Lane) -> Backoff:
    return send_context.code_backoff if lane == "codes" else send_context.backoff


def _is_ready(send_context: SendContext, lane: Lane) -> bool:
    now, backoff = send_context.context.clock(), _backoff_of(send_context, lane)
    return not backoff.is_active(now) and send_context.deliveries.any_due(now, lane=lane)


def _send_lane(send_context: SendContext, lane: Lane) -> None:
    """Send one lane over one connection. Notices yield to a new code after each batch."""
    if not _is_ready(send_context, lane):
        return
    channel, backoff = send_context.channel, _backoff_of(send_context, lane)
    try:
        with send_context.sender.connect() as connection:
            for _ in range(channel.rounds):
                now = send_context.context.clock()
                claimed = send_context.deliveries.claim(
                    now, now + LEASE, channel.batch_size, lane=lane
                )
                if not claimed:
                    break
                _send_all(claimed, connection, send_context)
                if lane == "notices" and _is_ready(send_context, "codes"):
                    break
    except ServerDown as error:
        backoff.record_failure(send_context.context.clock())
        until = str(backoff.until)
        logger().warning("mail_server_down", by=channel.name, reason=str(error), until=until)
    else:
        backoff.reset()


def _send_all(claimed: list[Delivery], connection: Connection, send_context: SendContext) -> None:
    """Process a claimed batch. On ServerDown, release the deliveries not yet tried."""
    people = send_context.context.store.people.look_up(
        delivery.volunteer_id for delivery in claimed
    )
    try:
        for delivery in claimed:
            _process_delivery(delivery, *people[delivery.volunteer_id], connection, send_context)
    except ServerDown:
        send_context.deliveries.release(claimed[0].claim, send_context.context.clock())
        raise


def _process_delivery(
    delivery: Delivery,
    person: Person | None,
    preferences: Preferences,
    connection: Connection,
    send_context: SendContext,
) -> None:
    """Send a delivery, unless it has expired, is unwanted or its recipient is still unknown."""
    now = send_context.context.clock()
    if is_stale(delivery, now) and is_trusted(send_context.context.store.database, now):
        send_context.deliveries.finish(delivery, "expired", now)
    elif person and person.closed:
        send_context.deliveries.finish(delivery, "unwanted", now)
    elif delivery.to:
        _send(delivery, delivery.to, language_of(person, preferences), connection, send_context)
    elif person is None or not _phone_is_known(delivery, send_context):
        _schedule_retry(delivery, "the person's details have not arrived", send_context)
    elif to := _recipient_address(delivery, person, preferences, send_context):
        _send(delivery, to, language_of(person, preferences), connection, send_context)
    else:
        send_context.deliveries.finish(delivery, "unwanted", now)


def _phone_is_known(delivery: Delivery, send_context: SendContext) -> bool:
    """Check that the phone replica has arrived (it may hold no number). True for other channels."""
    return send_context.channel is not SMS or send_context.context.store.phones.is_replicated(
        delivery.volunteer_id
    )


def _recipient_address(
    delivery: Delivery, person: Person, preferences: Preferences, send_context: SendContext
) -> str | None:
    """Return the recipient's address on this channel, or None if they have none or opted out."""
    if send_context.channel is SMS:
        allowed = person.status != "left" and (
            delivery.ignores_preferences or wants_sms(preferences)
        )
        return (
            send_context.context.store.phones.get_number(delivery.volunteer_id) if allowed else None
        )
    allowed = can_mail(person) and (
        delivery.ignores_preferences or wants_email(delivery.kind, person, preferences)
    )
    return person.email if allowed else None


def _send(
    delivery: Delivery, to: str, language: str, connection: Connection, send_context: SendContext
) -> None:
    if send_context.channel is SMS and _yield_to_alerts(delivery, send_context):
        return
    can_unsubscribe = send_context.channel is EMAIL and not delivery.ignores_preferences
    url = send_context.context.url if can_unsubscribe else None
    try:
        connection.send(render_delivery(delivery, to, send_context.language or language, url))
    except Refused as error:
        send_context.deliveries.finish(
            delivery, "refused", send_context.context.clock(), str(error)
        )
    except TemporaryFailure as error:
        _schedule_retry(delivery, str(error), send_context)
    except ServerDown as error:
        # Requeue it last, so that one message that breaks the server cannot block the rest.
        _schedule_retry(delivery, str(error), send_context)
        raise
    else:
        send_context.deliveries.finish(delivery, "sent", send_context.context.clock())


def _yield_to_alerts(delivery: Delivery, send_context: SendContext) -> bool:
    """Withhold or postpone a desk member's SMS if an alert may need its place. True if so."""
    store, now = send_context.context.store, send_context.context.clock()
    if not store.inbox.has_any(store.phones.sharing_number(delivery.volunteer_id), DESK_KINDS):
        return False
    allowance = store.sms_allowance(delivery.volunteer_id, send_context.daily_limit, now)
    alerts = due_by_sms(store.alerts.get(delivery.volunteer_id), now)
    # An alerted member may need the code to sign in and acknowledge.
    has_room = bool(alerts or allowance.allows_code) if delivery.code else allowance.allows_notice
    if not has_room:
        send_context.deliveries.finish(delivery, "withheld", now)
        return True
    if not delivery.code and (allowance.is_too_soon or any(map(needs_first_sms, alerts))):
        _schedule_retry(delivery, "alerts have priority", send_context)
        return True
    return False


def _schedule_retry(delivery: Delivery, error: str, send_context: SendContext) -> None:
    now = send_context.context.clock()
    is_last_try = next_retry_at(delivery, now) is None
    if is_last_try and is_trusted(send_context.context.store.database, now):
        send_context.deliveries.finish(delivery, "expired", now, error)
    else:
        send_context.deliveries.postpone(delivery, now + retry_wait(delivery), error)
