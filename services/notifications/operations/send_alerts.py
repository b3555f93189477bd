"""Send one channel's due danger alerts, and report whether each went out.

Alerts share nothing with other deliveries: not the connection, the batch or the back-off. Each
person's are sent in a thread of their own, so that a slow call holds up nobody else's.
"""

from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import datetime, timedelta

from services.notifications.context import Context
from services.notifications.domain.alerts import (
    Alert,
    Outcome,
    due_by_sms,
    is_open,
    needs_first_sms,
    retry_delay,
)
from services.notifications.domain.channels import SMS, Channel
from services.notifications.domain.deliveries import Delivery, is_stale, render_delivery
from services.notifications.domain.people import can_mail, language_of
from services.notifications.senders import Refused, Sender, ServerDown, TemporaryFailure, TooSoon
from services.notifications.store.alerts import AlertsChange
from services.notifications.store.deliveries import Deliveries
from shared.clock_guard import is_trusted
from shared.logs import logger

_LEASE = timedelta(minutes=1)  # a crash delays the claimed alerts by this much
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
            now, by_person = self.context.clock(), defaultdict(list)
            for delivery in self._queue.claim(now, now + _LEASE, _MAX_THREADS, lane="alerts"):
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
        elif outcome := self._attempt(delivery):
            self._report(delivery.volunteer_id, alerts, outcome)
            # Last, so that a crash repeats an alert rather than losing its report.
            if outcome == "sent":
                self._queue.finish(delivery, "sent", self.context.clock())

    def _alerts_of(self, delivery: Delivery, now: datetime) -> list[Alert]:
        """Return the open alerts that a delivery stands for: none if release 0.3 queued it."""
        alerts = self.context.store.alerts.get(delivery.volunteer_id)
        if self.channel is SMS:
            return due_by_sms(alerts, now)
        alert = alerts.get(delivery.case_number or "")
        return [alert] if alert and is_open(alert) and not is_stale(delivery, now) else []

    def _is_repeat_without_room(self, delivery: Delivery, alerts: list[Alert]) -> bool:
        store, now = self.context.store, self.context.clock()
        if any(map(needs_first_sms, alerts)):
            return False
        if not (alerts or self._queue.has_sent_alert(delivery.volunteer_id, delivery.at)):
            return False
        return not store.sms_allowance(delivery.volunteer_id, self.daily_limit, now).allows_repeat

    def _attempt(self, delivery: Delivery) -> Outcome | None:
        """Try to send. Return None if a short wait is likely to help."""
        store, volunteer_id = self.context.store, delivery.volunteer_id
        person, preferences = store.people.look_up([volunteer_id])[volunteer_id]
        if person is None or (self.channel is SMS and not store.phones.is_replicated(volunteer_id)):
            self._retry(delivery, "the person's details have not arrived")
            return "failed" if delivery.tries else None
        if self.channel is SMS:
            to = store.phones.get_number(volunteer_id) if person.status != "left" else None
        else:
            to = person.email if can_mail(person) else None
        if person.closed or not to:
            self._queue.finish(delivery, "unwanted", self.context.clock())
            return "failed"
        outgoing = render_delivery(delivery, to, language_of(person, preferences), None)
        try:
            with self.sender.connect() as connection:
                connection.send(outgoing)
        except Refused as error:
            self._queue.finish(delivery, "refused", self.context.clock(), str(error))
        except (TemporaryFailure, ServerDown) as error:
            self._retry(delivery, str(error))
            if isinstance(error, TooSoon) and not delivery.tries:
                return None
        else:
            return "sent"
        logger().warning("alert_not_sent", by=self.channel.name, delivery=delivery.id)
        return "failed"

    def _retry(self, delivery: Delivery, error: str) -> None:
        self._queue.postpone(delivery, self.context.clock() + retry_delay(delivery.tries), error)

    def _report(self, volunteer_id: str, alerts: list[Alert], outcome: Outcome) -> None:
        def record(change: AlertsChange) -> None:
            for alert in alerts:
                current = change.alerts.get(alert["number"])
                # An alert that began during the attempt has a delivery of its own.
                if current and is_open(current) and current["started"] == alert["started"]:
                    change.record_outcome(current, self.channel.name, outcome, self.context.clock())

        if alerts:
            self.context.store.alerts.update(volunteer_id, record)
