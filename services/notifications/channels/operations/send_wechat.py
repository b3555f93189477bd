"""Queue and send WeChat template messages, handing over to SMS those that WeChat cannot deliver.

WeChat can refuse a message at once, or accept it and later push a result that reports a failure.
The result's key matches it to the delivery.

In the channel's stored record, ``said`` holds the settings and exists only while WeChat is on.
``account`` remains after it is turned off.

A delivery that is not sent ends as "refused" if the recipient is the cause, "failed" if WeChat or
the settings are, and "unwanted" if WeChat is not in use for it. PASSING_ERRORS (busy, or a rate
limit) are retried first. Only FALLBACK_KINDS go on to SMS; credited hours do not.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import timedelta

from services.notifications.channels.domain.channels import (
    SMS,
    WECHAT,
    language_of,
    wants_wechat,
)
from services.notifications.channels.domain.deliveries import (
    LONGEST_WAIT,
    Backoff,
    Delivery,
    is_stale,
    retry_delay,
)
from services.notifications.channels.domain.wechat import (
    FALLBACK_KINDS,
    RETRY_WINDOW,
    SUPERSEDING_KINDS,
    TOPICS,
    details_of,
    fill_template,
    quiet_until,
    template_of,
)
from services.notifications.channels.domain.wechat_errors import (
    BUSY,
    PASSING_ERRORS,
    RECIPIENT_ERRORS,
    WeChatError,
)
from services.notifications.channels.domain.wechat_pushes import result_key
from services.notifications.channels.operations.send import LEASE
from services.notifications.channels.senders.wechat import WeChatClient
from services.notifications.channels.store.wechat import Content
from services.notifications.context import Context
from services.notifications.messages.domain.builders import Message
from services.notifications.settings import WeChat
from services.notifications.store import Store
from shared.contracts.envelope import Event
from shared.observability.logs import logger
from shared.security.keyring import KeyMissing
from shared.storage import restore_hold
from shared.storage.clock_guard import is_trusted

# After this, a result without a message is about a test, or about another system's message.
_MATCH_WINDOW = timedelta(hours=1)


def queue_for_wechat(
    events: Sequence[Event], messages: Sequence[Message], *, store: Store
) -> set[str]:
    """Queue the messages that WeChat should carry, and return the ids of their events.

    A repeated event stays with the channel that first took it, whatever has changed since.
    """
    details = {event["id"]: values for event in events if (values := details_of(event))}
    allowed = [message for message in messages if message.event_id in details]
    record = store.sending.get_record(WECHAT) if allowed else {}
    if "said" in record:
        account_id = record["account"]["id"]
        linked = store.wechat_links.open_ids((row.volunteer_id for row in allowed), account_id)
        people = store.people.look_up(linked)
        wanted = [
            message
            for message in allowed
            if message.volunteer_id in linked
            # ``people`` maps each id to (person, preferences).
            and wants_wechat(people[message.volunteer_id][1])
            and template_of(TOPICS[message.kind], record["said"])
        ]
        by_sms = store.wechat_deliveries.queued_event_ids(wanted, SMS)
        store.wechat_deliveries.add_with_details(
            [(row, details[row.event_id]) for row in wanted if row.event_id not in by_sms]
        )
    return store.wechat_deliveries.queued_event_ids(allowed) if "account" in record else set()


@dataclass
class WeChatSender:
    """The worker's jobs, which keep their token and back-off between runs."""

    context: Context
    _account: WeChat | None = None
    _client: WeChatClient | None = None
    _backoff: Backoff = field(default_factory=Backoff)

    def send_due(self) -> None:
        queue = self.context.store.wechat_deliveries
        database = self.context.store.database
        if not queue.any_due(self.context.clock()) or restore_hold.is_held(database):
            return
        for _ in range(WECHAT.rounds):
            now = self.context.clock()
            if not (leased := queue.lease(now, now + LEASE, WECHAT.batch_size)):
                return
            self._load_settings()
            for delivery in leased:
                if content := queue.find_content(delivery):
                    self._process(delivery, content)

    def hand_over_undelivered(self) -> None:
        """Send by SMS what WeChat accepted and then reported as failed. Safe to rerun."""
        store = self.context.store
        now = self.context.clock()
        if not (failures := store.wechat_pushes.list_failures()):
            return
        submitted = store.wechat_deliveries.find_submitted([result.key for result, _ in failures])
        for result, received_at in failures:
            if result.key in submitted:
                delivery, content = submitted[result.key]
                state = "refused" if result.is_blocked else "failed"
                if self._is_superseded(delivery, content):
                    store.wechat_deliveries.finish(delivery, state, now, result.status)
                else:
                    self._hand_over(delivery, content, state, result.status)
            # A result can arrive before ``_send`` has stored its key, so wait for a match.
            elif now < received_at + _MATCH_WINDOW or not is_trusted(store.database, now):
                continue
            store.wechat_pushes.record_handled(result)

    def _load_settings(self) -> None:
        try:
            account = self.context.store.sending.get_wechat()
        except KeyMissing:
            account = None
        if account != self._account:
            self._account = account
            self._backoff = Backoff()
            self._client = WeChatClient(account) if account else None

    def _process(self, delivery: Delivery, content: Content) -> None:
        store = self.context.store
        now = self.context.clock()
        details = content.details
        person, preferences = store.people.look_up([delivery.volunteer_id])[delivery.volunteer_id]
        queue = store.wechat_deliveries
        if is_stale(delivery, now) and is_trusted(store.database, now):
            queue.finish(delivery, "expired", now)
        elif person and (person.closed or person.status == "left"):
            queue.finish(delivery, "unwanted", now)
        elif self._is_superseded(delivery, content):
            queue.finish(delivery, "cancelled", now)
        elif not wants_wechat(preferences):
            self._hand_over(delivery, content, "unwanted")
        elif content.first_tried_at and now > content.first_tried_at + RETRY_WINDOW:
            # WeChat detects a repeat for only ten minutes. A later try could deliver it twice.
            self._hand_over(delivery, content, "failed", "WeChat did not answer in time")
        elif not content.first_tried_at and (
            morning := quiet_until(delivery.kind, details, now, self.context.zone)
        ):
            # Wait for the morning in steps. The queue takes a time too far ahead for a clock error,
            # and would return the delivery at once.
            queue.defer(delivery, min(morning, now + LONGEST_WAIT))
        else:
            self._send(delivery, content, language_of(person, preferences))

    def _is_superseded(self, delivery: Delivery, content: Content) -> bool:
        """Check whether a later message has changed or ended the sign-up that this is about."""
        sign_up_id = content.details["sign_up_id"]
        if not sign_up_id or delivery.kind in SUPERSEDING_KINDS:
            return False
        return self.context.store.inbox.has_later(
            delivery.volunteer_id, sign_up_id, SUPERSEDING_KINDS, delivery.at
        )

    def _send(self, delivery: Delivery, content: Content, language: str) -> None:
        account = self._account
        client = self._client
        topic = TOPICS[delivery.kind]
        store = self.context.store
        now = self.context.clock()
        linked = store.wechat_links.open_ids([delivery.volunteer_id], account.id) if account else {}
        if not (account and client and linked and template_of(topic, account.templates)):
            # WeChat is on but has no account if the key to its secrets is missing.
            is_unreadable = account is None and WECHAT in store.sending.channels()
            self._hand_over(delivery, content, "failed" if is_unreadable else "unwanted")
            return
        store.wechat_deliveries.note_attempt(delivery, now)  # first, in case the process dies
        if self._backoff.is_active(now):
            self._handle_error(delivery, content, WeChatError(BUSY))
            return
        zone = self.context.zone
        try:
            message_id = client.send(
                linked[delivery.volunteer_id],
                template_of(topic, account.templates),
                fill_template(topic, account.templates, content.details, language, zone),
                url=self.context.url.rstrip("/") + content.details["path"],
                message_id=delivery.id,
                now=now,
            )
        except WeChatError as error:
            logger().warning("wechat_not_sent", delivery=delivery.id, reason=str(error))
            if error.code in PASSING_ERRORS:
                self._backoff.record_failure(self.context.clock())
            self._handle_error(delivery, content, error)
        else:
            self._backoff.reset()
            key = result_key(account.id, linked[delivery.volunteer_id], message_id)
            store.wechat_deliveries.note_result_key(delivery, key)
            store.wechat_deliveries.finish(delivery, "sent", self.context.clock())

    def _handle_error(self, delivery: Delivery, content: Content, error: WeChatError) -> None:
        if error.code in PASSING_ERRORS:
            retry_at = self.context.clock() + retry_delay(delivery.tries)
            self.context.store.wechat_deliveries.postpone(delivery, retry_at, str(error))
        else:
            state = "refused" if error.code in RECIPIENT_ERRORS else "failed"
            self._hand_over(delivery, content, state, str(error))

    def _hand_over(
        self, delivery: Delivery, content: Content, state: str, error: str | None = None
    ) -> None:
        """Give up on WeChat. The SMS is queued first, so that a crash cannot lose the message."""
        store = self.context.store
        if delivery.kind in FALLBACK_KINDS and SMS in store.sending.channels():
            message = Message(
                content.event_id,
                delivery.volunteer_id,
                delivery.kind,
                delivery.at,
                {},
                delivery.texts,
            )
            store.queues[SMS.name].add([message])
        store.wechat_deliveries.finish(delivery, state, self.context.clock(), error)
