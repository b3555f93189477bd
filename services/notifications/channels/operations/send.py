"""Send one channel's due alerts and deliveries, with retries and back-off.

A delivery is one queued message to one recipient on one channel (email, SMS or the WeCom group
chat). A worker claims deliveries by leasing them, so that no other worker sends them meanwhile. A
notice is any notification other than a danger alert or a password reset code.

Alerts share nothing with other deliveries: not the connection, the batch or the back-off. Each
person's are sent in a thread of their own, so that a slow call holds up nobody else's.

Terms and checks used here:

- A *lane* is the part of a queue with alerts, with codes or with notices.
- A *desk member* belongs to a rights desk (权益岗) and receives danger alerts. The provider limits
  the daily SMS per number, so her other SMS must leave *room* for an alert.
- ``is_trusted`` is false while the server's clock is in doubt. Nothing expires meanwhile.
- ``restore_hold.is_held`` is true for a restored backup until it is confirmed as the live
  installation. Nothing is sent meanwhile.

A delivery ends as "sent", "refused" (by the server, for good), "unwanted" (no address, opted out or
left), "expired" (too old), "cancelled" (its alert ended) or "withheld" (no room).
"""

from collections import defaultdict
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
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
from services.notifications.channels.domain.configuration import CertificateUnknown, NoWayOut
from services.notifications.channels.domain.deliveries import (
    DEFAULT_DAILY_LIMIT,
    DESK_KINDS,
    Alert,
    Backoff,
    Delivery,
    due_by_sms,
    is_open,
    is_stale,
    needs_first_sms,
    next_retry_at,
    render_delivery,
    retry_delay,
    retry_wait,
    still_open,
)
from services.notifications.channels.domain.sms_reports import AlertKey, Submission
from services.notifications.channels.senders import (
    Connection,
    DailyLimitReached,
    Refused,
    Sender,
    ServerDown,
    TemporaryFailure,
    TooSoon,
)
from services.notifications.channels.senders.factory import create_sender
from services.notifications.channels.store.alerts import AlertsChange
from services.notifications.channels.store.deliveries import Deliveries
from services.notifications.context import Context
from services.notifications.messages.domain.unsent_code import build_unsent_code_message
from services.notifications.settings import ChannelConfig, Group, Sms
from shared.observability.logs import logger
from shared.security.keyring import KeyMissing
from shared.storage import restore_hold
from shared.storage.clock_guard import is_trusted

# Long enough to send a batch to a slow server. A crash delays leased deliveries by this much.
LEASE = timedelta(minutes=5)

_LEASE = timedelta(minutes=1)  # a crash delays the leased alerts by this much
_MAX_THREADS = 20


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
        # A branch's own WeCom group is set up at run time, so ``queues`` does not list it.
        if self.channel.branch_id:
            return Deliveries(self.context.store.database, self.channel)
        return self.context.store.queues[self.channel.name]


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
    now = send_context.context.clock()
    backoff = _backoff_of(send_context, lane)
    return (
        not backoff.is_active(now)
        and send_context.deliveries.any_due(now, lane=lane)
        and not restore_hold.is_held(send_context.context.store.database)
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
                now = send_context.context.clock()
                leased = send_context.deliveries.lease(
                    now, now + LEASE, channel.batch_size, lane=lane
                )
                if not leased:
                    break
                _send_all(leased, connection, send_context)
                if lane == "notices" and _is_ready(send_context, "codes"):
                    break
    except ServerDown as error:
        backoff.record_failure(send_context.context.clock())
        until = str(backoff.until)
        logger().warning("mail_server_down", by=channel.name, reason=str(error), until=until)
    else:
        backoff.reset()


def _send_all(leased: list[Delivery], connection: Connection, send_context: SendContext) -> None:
    """Process a leased batch. On ServerDown, release the deliveries not yet tried."""
    people = send_context.context.store.people.look_up(delivery.volunteer_id for delivery in leased)
    try:
        for delivery in leased:
            _process_delivery(delivery, *people[delivery.volunteer_id], connection, send_context)
    except ServerDown:
        send_context.deliveries.release(leased[0].lease_id, send_context.context.clock())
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
        if delivery.code and isinstance(error, DailyLimitReached):
            _explain_unsent_code(delivery, send_context.context)
        _schedule_retry(delivery, str(error), send_context)
    except ServerDown as error:
        # Requeue it last, so that one message that breaks the server cannot block the rest.
        _schedule_retry(delivery, str(error), send_context)
        raise
    else:
        send_context.deliveries.finish(delivery, "sent", send_context.context.clock())


def _yield_to_alerts(delivery: Delivery, send_context: SendContext) -> bool:
    """Withhold or postpone a desk member's SMS if an alert may need its place. True if so."""
    store = send_context.context.store
    now = send_context.context.clock()
    # Desk members are recognised by the kinds of message in their inbox. The limit is per number,
    # so it also restricts anyone who shares a phone with one.
    if not store.inbox.has_any(store.phones.sharing_number(delivery.volunteer_id), DESK_KINDS):
        return False
    allowance = store.sms_allowance(delivery.volunteer_id, send_context.daily_limit, now)
    alerts = due_by_sms(store.alerts.get(delivery.volunteer_id), now)
    # An alerted member may need the code to sign in and acknowledge.
    has_room = bool(alerts or allowance.allows_code) if delivery.code else allowance.allows_notice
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
    now = send_context.context.clock()
    is_last_try = next_retry_at(delivery, now) is None
    if is_last_try and is_trusted(send_context.context.store.database, now):
        send_context.deliveries.finish(delivery, "expired", now, error)
    else:
        send_context.deliveries.postpone(delivery, now + retry_wait(delivery), error)


@dataclass(frozen=True)
class AlertSender:
    """The sender of one channel's alerts. ``daily_limit`` is the SMS provider's, per number."""

    context: Context
    sender: Sender
    channel: Channel
    daily_limit: int

    @property
    def _queue(self) -> Deliveries:
        return self.context.store.queues[self.channel.name]

    def send_due(self) -> None:
        for _ in range(self.channel.rounds):
            now = self.context.clock()
            by_person = defaultdict(list)
            for delivery in self._queue.lease(now, now + _LEASE, _MAX_THREADS, lane="alerts"):
                by_person[delivery.volunteer_id].append(delivery)
            if not by_person:
                return
            with ThreadPoolExecutor(len(by_person)) as threads:
                list(threads.map(self._process_all, by_person.values()))

    def _process_all(self, deliveries: list[Delivery]) -> None:
        for delivery in deliveries:
            self._process(delivery)

    def _process(self, delivery: Delivery) -> None:
        """Send an alert, unless it has ended or is a repeat for which the number has no room."""
        now = self.context.clock()
        # While the clock is in doubt, an alert does not age.
        as_of = now if is_trusted(self.context.store.database, now) else delivery.at
        alerts = self._alerts_of(delivery, as_of)
        if not alerts and is_stale(delivery, as_of):
            self._queue.finish(delivery, "expired", now)
        elif not alerts and delivery.case_number:
            self._queue.finish(delivery, "cancelled", now)
        elif self.channel is SMS and self._is_repeat_without_room(delivery, alerts):
            self._queue.finish(delivery, "withheld", now)
        else:
            # ``number`` is the case's, and ``started`` tells its alerts apart. The outcome is thus
            # not recorded for a newer alert that begins while this one is being sent.
            keys = [AlertKey(number=row["number"], started=row["started"]) for row in alerts]
            self._attempt(delivery, keys)

    def _alerts_of(self, delivery: Delivery, now: datetime) -> list[Alert]:
        """Return the open alerts that a delivery stands for: none if release 0.3 queued it."""
        alerts = self.context.store.alerts.get(delivery.volunteer_id)
        if self.channel is SMS:
            # An SMS names no case, so one covers all of the person's recent open alerts.
            return due_by_sms(alerts, now)
        alert = alerts.get(delivery.case_number or "")
        return [alert] if alert and is_open(alert) and not is_stale(delivery, now) else []

    def _is_repeat_without_room(self, delivery: Delivery, alerts: list[Alert]) -> bool:
        store = self.context.store
        now = self.context.clock()
        if any(map(needs_first_sms, alerts)):
            return False
        # A delivery without stored alerts is a repeat only if an alert SMS was sent since.
        if not (alerts or self._queue.has_sent_alert(delivery.volunteer_id, delivery.at)):
            return False
        return not store.sms_allowance(delivery.volunteer_id, self.daily_limit, now).allows_repeat

    def _attempt(self, delivery: Delivery, alerts: list[AlertKey]) -> None:
        """Try to send an alert, and record the outcome for the desk to see.

        Two failures are not reported on the first attempt, because a short wait usually ends them:
        details that have not been replicated yet, and the provider's 30-second limit.
        """
        store = self.context.store
        volunteer_id = delivery.volunteer_id
        person, preferences = store.people.look_up([volunteer_id])[volunteer_id]
        if person is None or (self.channel is SMS and not store.phones.is_replicated(volunteer_id)):
            self._retry(delivery, "the person's details have not arrived")
            if delivery.tries:
                self._record_failure(delivery, alerts)
            return
        if self.channel is SMS:
            to = store.phones.get_number(volunteer_id) if person.status != "left" else None
        else:
            to = person.email if can_mail(person) else None
        if person.closed or not to:
            self._record_failure(delivery, alerts)
            self._queue.finish(delivery, "unwanted", self.context.clock())
            return
        if restore_hold.is_held(store.database):  # the desk must know that it has to telephone
            self._retry(delivery, "the restored copy is not confirmed as live")
            self._record_failure(delivery, alerts)
            return
        outgoing = render_delivery(delivery, to, language_of(person, preferences), None)
        try:
            with self.sender.connect() as connection:
                serial = connection.send(outgoing)
        except Refused as error:
            self._record_failure(delivery, alerts)  # first: a refused delivery is not retried
            self._queue.finish(delivery, "refused", self.context.clock(), str(error))
        except (TemporaryFailure, ServerDown) as error:
            self._retry(delivery, str(error))
            self._log_cause(error)
            if delivery.tries or not isinstance(error, TooSoon):
                self._record_failure(delivery, alerts)
        else:
            self._record_submission(delivery, alerts, to, serial)

    def _log_cause(self, error: Exception) -> None:
        """Log what the operator must put right. A server's own text may quote the recipient."""
        if isinstance(error, ServerDown) and error.user_error in (NoWayOut, CertificateUnknown):
            logger().warning("alert_has_no_way_out", by=self.channel.name, reason=str(error))

    def _retry(self, delivery: Delivery, error: str) -> None:
        self._queue.postpone(delivery, self.context.clock() + retry_delay(delivery.tries), error)

    def _record_failure(self, delivery: Delivery, alerts: list[AlertKey]) -> None:
        def record(change: AlertsChange) -> None:
            for alert in still_open(change.alerts, alerts):
                change.record_outcome(alert, self.channel.name, "failed", self.context.clock())

        logger().warning("alert_not_sent", by=self.channel.name, delivery=delivery.id)
        if alerts:
            self.context.store.alerts.update(delivery.volunteer_id, record)

    def _record_submission(
        self, delivery: Delivery, alerts: list[AlertKey], to: str, serial: str | None
    ) -> None:
        """Store the outcome, the finished delivery and the awaited report in one transaction."""
        store = self.context.store
        now = self.context.clock()

        def record(change: AlertsChange) -> None:
            for alert in still_open(change.alerts, alerts):
                change.record_outcome(alert, self.channel.name, "sent", now)
            self._queue.finish(delivery, "sent", now, session=change.session)
            # Only an SMS has a serial number, by which the carrier's report is matched later.
            if serial is not None:
                submission = Submission(delivery.id, delivery.volunteer_id, to, serial, now, alerts)
                store.sms_reports.expect(submission, change.session)

        store.alerts.update(delivery.volunteer_id, record)
