"""Send one channel's due deliveries, with retries and back-off; send_alerts.py sends its alerts.

The provider limits the daily SMS per number, so a desk member's other SMS must leave room for an
alert. Nothing expires while the server's clock is in doubt, and nothing is sent from a restored
backup until it is confirmed as the live installation.

domain/deliveries.py lists the states in which a delivery can end.
"""

from collections.abc import Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from services.notifications.channels.domain.channels import (
    EMAIL,
    LANES,
    SMS,
    Channel,
    Lane,
    Person,
    Preferences,
    can_mail,
    language_of,
    wants_email,
    wants_sms,
)
from services.notifications.channels.domain.deliveries import (
    DEFAULT_DAILY_LIMIT,
    DESK_KINDS,
    Backoff,
    Delivery,
    due_by_sms,
    is_stale,
    needs_first_sms,
    next_retry_at,
    render_delivery,
    retry_wait,
)
from services.notifications.channels.operations.send_alerts import AlertSender
from services.notifications.channels.senders import (
    Connection,
    DailyLimitReached,
    Refused,
    Sender,
    ServerDown,
    TemporaryFailure,
)
from services.notifications.channels.senders.factory import create_sender
from services.notifications.channels.store.deliveries import Deliveries
from services.notifications.context import Context
from services.notifications.messages.domain.unsent_code import build_unsent_code_message
from services.notifications.settings import ChannelConfig, Group, Sms
from services.notifications.store import Store
from shared.observability.logs import logger
from shared.security.keyring import KeyMissing
from shared.storage import restore_hold
from shared.storage.clock_guard import is_trusted

# Long enough to send a batch to a slow server. A crash delays leased deliveries by this much.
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
    def store(self) -> Store:
        return self.context.store

    def now(self) -> datetime:
        return self.context.clock()

    @property
    def deliveries(self) -> Deliveries:
        """Return this channel's delivery queue."""
        # A branch's own WeCom group is set up at run time, so ``queues`` does not list it.
        if self.channel.branch_id:
            return Deliveries(self.store.database, self.channel)
        return self.store.queues[self.channel.name]


@dataclass
class ChannelState:
    """State kept between a channel's runs: its last settings and the sender built from them."""

    channel: Channel
    context: Context
    config: ChannelConfig | None = None
    send_context: SendContext | None = None
    lanes: tuple[Lane, ...] = LANES


class _UnusableSender:
    """The sender of a channel whose settings cannot be used."""

    def connect(self) -> AbstractContextManager[Connection]:
        raise ServerDown("the channel's settings cannot be used")


def run_channel(state: ChannelState) -> None:
    """Send the channel's due deliveries. Changed settings rebuild the sender and reset back-off."""
    try:
        _load_settings(state)
    except (KeyMissing, ImportError):
        if "alerts" in state.lanes:  # let them fail, so that their desks know
            unusable = SendContext(state.context, _UnusableSender(), Backoff(), state.channel)
            send_deliveries(unusable, ["alerts"])
        raise
    if state.send_context:
        send_deliveries(state.send_context, state.lanes)


def _load_settings(state: ChannelState) -> None:
    config = state.context.store.sending.get_config(state.channel)
    if config != state.config:
        state.send_context = _build_send_context(config, state) if config else None
        state.config = config


def _build_send_context(config: ChannelConfig, state: ChannelState) -> SendContext:
    language = config.language if isinstance(config, Group) else None
    built = SendContext(state.context, create_sender(config), Backoff(), state.channel, language)
    return replace(built, daily_limit=config.daily_limit) if isinstance(config, Sms) else built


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
    now = send_context.now()
    backoff = _backoff_of(send_context, lane)
    return (
        not backoff.is_active(now)
        and send_context.deliveries.any_due(now, lane=lane)
        and not restore_hold.is_held(send_context.store.database)
    )


def _send_lane(send_context: SendContext, lane: Lane) -> None:
    """Send one lane over one connection. Notices yield to a new code after each batch."""
    if not _is_ready(send_context, lane):
        return
    channel = send_context.channel
    backoff = _backoff_of(send_context, lane)
    try:
        with send_context.sender.connect() as connection:
            for _ in range(channel.rounds):
                now = send_context.now()
                leased = send_context.deliveries.lease(
                    now, now + LEASE, channel.batch_size, lane=lane
                )
                if not leased:
                    break
                _send_all(leased, connection, send_context)
                if lane == "notices" and _is_ready(send_context, "codes"):
                    break
    except ServerDown as error:
        backoff.record_failure(send_context.now())
        until = str(backoff.until)
        logger().warning("mail_server_down", by=channel.name, reason=str(error), until=until)
    else:
        backoff.reset()


def _send_all(leased: list[Delivery], connection: Connection, send_context: SendContext) -> None:
    """Process a leased batch. On ServerDown, release the deliveries not yet tried."""
    people = send_context.store.people.look_up(delivery.volunteer_id for delivery in leased)
    try:
        for delivery in leased:
            person, preferences = people[delivery.volunteer_id]
            _process_delivery(delivery, person, preferences, connection, send_context)
    except ServerDown:
        send_context.deliveries.release(leased[0].lease_id, send_context.now())
        raise


def _process_delivery(
    delivery: Delivery,
    person: Person | None,
    preferences: Preferences,
    connection: Connection,
    send_context: SendContext,
) -> None:
    """Send a delivery, unless it has expired, is unwanted or its recipient is still unknown."""
    now = send_context.now()
    if is_stale(delivery, now) and is_trusted(send_context.store.database, now):
        send_context.deliveries.finish(delivery, "expired", now)
        # After a restore or an outage there are many, and each would use up a turn to send.
        send_context.deliveries.expire_stale_notices(now)
    elif person and person.closed:
        send_context.deliveries.finish(delivery, "unwanted", now)
    # A fixed address is a group, or a person's previous address. Preferences do not apply.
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
    if send_context.channel is not SMS:
        return True
    return send_context.store.phones.is_replicated(delivery.volunteer_id)


def _recipient_address(
    delivery: Delivery, person: Person, preferences: Preferences, send_context: SendContext
) -> str | None:
    """Return the recipient's address on this channel, or None if they have none or opted out."""
    if send_context.channel is SMS:
        is_wanted = delivery.ignores_preferences or wants_sms(preferences)
        if person.status == "left" or not is_wanted:
            return None
        return send_context.store.phones.get_number(delivery.volunteer_id)
    is_wanted = delivery.ignores_preferences or wants_email(delivery.kind, person, preferences)
    return person.email if can_mail(person) and is_wanted else None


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
        send_context.deliveries.finish(delivery, "refused", send_context.now(), str(error))
    except TemporaryFailure as error:
        if delivery.code and isinstance(error, DailyLimitReached):
            _explain_unsent_code(delivery, send_context.context)
        _schedule_retry(delivery, str(error), send_context)
    except ServerDown as error:
        # Requeue it last, so that one message that breaks the server cannot block the rest.
        _schedule_retry(delivery, str(error), send_context)
        raise
    else:
        send_context.deliveries.finish(delivery, "sent", send_context.now())


def _yield_to_alerts(delivery: Delivery, send_context: SendContext) -> bool:
    """Withhold or postpone a desk member's SMS if an alert may need the room. True if so."""
    store = send_context.store
    now = send_context.now()
    # Desk members are recognised by the kinds of message in their inbox. The limit is per number,
    # so it also restricts anyone who shares a phone with one.
    if not store.inbox.has_any(store.phones.sharing_number(delivery.volunteer_id), DESK_KINDS):
        return False
    allowance = store.sms_allowance(delivery.volunteer_id, send_context.daily_limit, now)
    alerts = due_by_sms(store.alerts.get(delivery.volunteer_id), now)
    # An alerted member may need the code to sign in and acknowledge.
    allows_code = bool(alerts or allowance.allows_code)
    has_room = allows_code if delivery.code else allowance.allows_notice
    if not has_room:
        if delivery.code:
            _explain_unsent_code(delivery, send_context.context)
        send_context.deliveries.finish(delivery, "withheld", now)
        return True
    if not delivery.code and (allowance.is_too_soon or any(map(needs_first_sms, alerts))):
        _schedule_retry(delivery, "alerts have priority", send_context)
        return True
    return False


def _explain_unsent_code(delivery: Delivery, context: Context) -> None:
    """Notify the desk members with this number, by email and in the inbox, that no code will come.

    The page cannot say so without revealing whose number it is. Nor is anyone else with the number
    notified, who would learn that it belongs to a desk member.
    """
    store = context.store
    now = context.clock()
    messages = [
        build_unsent_code_message(volunteer_id, now, context.zone)
        for volunteer_id in store.phones.sharing_number(delivery.volunteer_id)
        if store.inbox.has_any([volunteer_id], DESK_KINDS)
    ]
    if EMAIL in store.sending.channels():
        store.deliveries.add(messages)
    store.inbox.put(messages)


def _schedule_retry(delivery: Delivery, error: str, send_context: SendContext) -> None:
    now = send_context.now()
    is_last_try = next_retry_at(delivery, now) is None
    if is_last_try and is_trusted(send_context.store.database, now):
        send_context.deliveries.finish(delivery, "expired", now, error)
    else:
        send_context.deliveries.postpone(delivery, now + retry_wait(delivery), error)
