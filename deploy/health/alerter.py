"""Message the administrators about failing checks, straight from ``kindhours watch``.

Neither the broker nor a worker is needed. While the database is down, the contacts last loaded are
used, and the writes wait in memory. The history is stored so that a restart repeats no message:

bus_seen   _id "health_alerts", history (see alert_policy), has_reached: whether the last message
           went out on any channel

Every administrator gets a message in the inbox. It also goes to each email address and phone and to
the WeCom group, of which one must work.
"""

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, replace
from datetime import datetime, timedelta

import pymongo
from pymongo.errors import PyMongoError

from deploy.health.alert_policy import AlertHistory, Occasion
from deploy.health.alert_texts import build_texts
from deploy.health.contacts import Contacts, Route, load_contacts
from services.notifications.channels.domain.channels import GROUP, SMS, SYSTEM_STATUS
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.senders.factory import create_sender
from services.notifications.messages.domain.builders import Message
from services.notifications.settings import NotificationSettings
from services.notifications.store import Store
from shared.health import store as health_store
from shared.health.checks import CONTACT, TIMEOUT_SECONDS, Check, Status
from shared.ids import id_from, new_id
from shared.observability.logs import logger
from shared.pages import Bilingual
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db

_KEY = {"_id": "health_alerts"}
RETRY_AFTER = timedelta(minutes=10)
_MAX_TRIES = 6
_REACHABLE = Bilingual(
    "出现故障时将通知系统管理员。", "Administrators get a message about a fault."
)
_NO_ROUTE = Bilingual(
    "出现故障时，目前只能发站内消息。请设置邮件发送，并在系统管理员的“我的资料”中填写邮箱，"
    "或设置企业微信群。短信仅在不占用紧急提醒的额度时发送。",
    "A fault can currently be reported only in the inbox. Set up email and add an address to an "
    "administrator's profile, or set up a WeCom group. An SMS may not be sent, because the "
    "daily allowance is kept for danger alerts.",
)
_HELD = Bilingual(
    "本系统由备份恢复，确认为正式系统之前不发送故障通知。",
    "No fault messages are sent until this restored copy is confirmed as live.",
)
_NOT_REACHED = Bilingual(
    "上一条故障通知未能通过邮件、短信或企业微信发出。请在发送设置中发送测试消息，查明原因。",
    "The last message about a fault could not be sent by email, SMS or WeCom. Send a test message "
    "from the sending settings to find the cause.",
)


@dataclass(slots=True)
class _Notice:
    """A message that has yet to reach anyone."""

    id: str
    occasion: Occasion
    due_at: datetime
    tries: int = 0


class Alerter:
    """The sender of health messages. ``url`` is the site's address, or empty if unknown."""

    def __init__(
        self,
        database_of: Callable[[str], Db],
        read_settings: Callable[[], NotificationSettings],
        url: str,
    ) -> None:
        self._database_of = database_of
        self._read_settings = read_settings
        self._url = url
        self._history: AlertHistory | None = None
        self._has_reached = True
        self._contacts = Contacts()
        self._notice: _Notice | None = None
        self._unsaved_inbox: list[Message] = []
        self._unsaved_sms: list[Message] = []

    def report(self, faults: Sequence[Check], now: datetime) -> Check | None:
        """Send the message that is due, if any, and return a check of whether messages can go out.

        Returns None until the database has responded once.
        """
        self._synchronise(now)
        if self._history is None:
            return None
        if occasion := self._history.advance([check.name for check in faults], now):
            # A new message replaces an earlier one that is still waiting for a retry.
            self._notice = _Notice(new_id(), occasion, now)
            texts = build_texts(occasion, faults, self._url)
            self._unsaved_inbox += [
                Message(self._notice.id, volunteer_id, SYSTEM_STATUS, now, {}, texts)
                for volunteer_id in self._contacts.administrators
            ]
            self._save()  # before sending, so that a crash cannot repeat the message
        notice = self._notice
        # A message about a fault is not retried while nothing is failing.
        if notice and notice.due_at <= now and (faults or notice.occasion == "all_clear"):
            self._send(notice, faults, now)
        self._save()
        return self._describe()

    def _store(self) -> Store:
        return Store(self._database_of("notifications"), self._read_settings())

    def _synchronise(self, now: datetime) -> None:
        try:
            with pymongo.timeout(TIMEOUT_SECONDS):
                if self._history is None:
                    row = self._database_of(health_store.SERVICE)[BUS_STATUS].find_one(_KEY) or {}
                    self._history = AlertHistory(**row.get("history", {}))
                    self._has_reached = row.get("has_reached", True)
                self._contacts = load_contacts(self._database_of("volunteers"), self._store(), now)
        except PyMongoError as error:
            logger().warning("using the last known contacts", reason=type(error).__name__)

    def _save(self) -> None:
        state = {"history": self._history and asdict(self._history)}
        try:
            with pymongo.timeout(TIMEOUT_SECONDS):
                self._database_of(health_store.SERVICE)[BUS_STATUS].replace_one(
                    _KEY, state | {"has_reached": self._has_reached}, upsert=True
                )
                store = self._store()
                store.queues[SMS.name].record_sent(self._unsaved_sms)
                store.inbox.put(self._unsaved_inbox)
        except PyMongoError as error:
            logger().warning("health messages are not yet stored", reason=type(error).__name__)
        else:
            self._unsaved_sms = []
            self._unsaved_inbox = []

    def _send(self, notice: _Notice, faults: Sequence[Check], now: datetime) -> None:
        """Try every route, and retry later if none works.

        Volunteers read the WeCom group, so it gets no details.

        An SMS has a fixed text, so it cannot give an all-clear. No SMS is sent while an earlier one
        is unsaved, because the daily SMS allowance counts only stored messages.
        """
        allows_sms = notice.occasion != "all_clear" and not self._unsaved_sms
        routes = [item for item in self._contacts.routes if allows_sms or item.channel is not SMS]
        texts = build_texts(notice.occasion, faults, self._url)
        public_texts = build_texts(notice.occasion, (), self._url)

        def attempt(route: Route) -> bool:
            text = (public_texts if route.channel is GROUP else texts)[route.language]
            message_id = id_from(notice.id, route.volunteer_id, route.channel.name)
            return _deliver(
                route, OutgoingMessage(message_id, route.to, text.title, text.body, now)
            )

        with ThreadPoolExecutor() as threads:
            results = list(threads.map(attempt, routes))
        self._unsaved_sms += [
            Message(notice.id, route.volunteer_id, SYSTEM_STATUS, now, {}, public_texts)
            for route, is_sent in zip(routes, results, strict=True)
            if is_sent and route.channel is SMS
        ]
        if routes:
            self._has_reached = any(results)
        is_done = any(results) or notice.tries + 1 >= _MAX_TRIES
        retry = replace(notice, due_at=now + RETRY_AFTER, tries=notice.tries + 1)
        self._notice = None if is_done else retry

    def _describe(self) -> Check:
        # ``sent`` holds the times of the last day's fault messages, so this warning ends a day
        # after the last one.
        has_failed = not self._has_reached and self._history and self._history.sent
        problem = _NOT_REACHED if has_failed else None
        if not self._contacts.routes:
            problem = _HELD if self._contacts.is_held else _NO_ROUTE
        status: Status = "warning" if problem else "ok"
        return Check(
            CONTACT, Bilingual("故障通知", "Fault messages"), status, problem or _REACHABLE
        )


def _deliver(route: Route, message: OutgoingMessage) -> bool:
    """Send a message. Log only an error's type, as its text may contain the address."""
    try:
        with create_sender(route.config).connect() as connection:
            connection.send(message)
    except Exception as error:
        reason = type(error).__name__
        logger().error("health message not sent", by=route.channel.name, reason=reason)
        return False
    return True
