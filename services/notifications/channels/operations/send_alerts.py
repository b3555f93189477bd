"""Send one channel's due danger alerts, and record each outcome for the desk to see.

Alerts share nothing with other deliveries: not the connection, the batch or the back-off. Each
person's are sent in a thread of their own, so that a slow call holds up nobody else's.

The provider limits the daily SMS per number. A repeat is withheld if it would leave no room for a
new alert.
"""

from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import datetime, timedelta

from services.notifications.channels.domain.channels import (
    SMS,
    Channel,
    Person,
    can_mail,
    language_of,
)
from services.notifications.channels.domain.configuration import CertificateUnknown, NoWayOut
from services.notifications.channels.domain.deliveries import (
    Alert,
    Delivery,
    due_by_sms,
    is_open,
    is_stale,
    needs_first_sms,
    render_delivery,
    retry_delay,
    still_open,
)
from services.notifications.channels.domain.sms_reports import AlertKey, Submission
from services.notifications.channels.senders import (
    Refused,
    Sender,
    ServerDown,
    TemporaryFailure,
    TooSoon,
)
from services.notifications.channels.store.alerts import AlertsChange
from services.notifications.channels.store.deliveries import Deliveries
from services.notifications.context import Context
from shared.observability.logs import logger
from shared.storage import restore_hold
from shared.storage.clock_guard import is_trusted

_LEASE = timedelta(minutes=1)  # a crash delays the leased alerts by this much
_MAX_THREADS = 20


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
        """Return the open alerts that a delivery stands for: none if it names no case."""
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
        to = self._address_of(person, volunteer_id)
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

    def _address_of(self, person: Person, volunteer_id: str) -> str | None:
        if self.channel is not SMS:
            return person.email if can_mail(person) else None
        if person.status == "left":
            return None
        return self.context.store.phones.get_number(volunteer_id)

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
