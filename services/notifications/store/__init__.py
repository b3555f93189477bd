"""MongoDB access for the notifications service."""

from datetime import datetime

from services.notifications.channels.domain.channels import CHANNELS, EMAIL, SMS
from services.notifications.channels.domain.deliveries import Allowance, usage_start
from services.notifications.channels.store import alerts, configuration
from services.notifications.channels.store.alerts import Alerts
from services.notifications.channels.store.configuration import ChannelSettings
from services.notifications.channels.store.deliveries import Deliveries
from services.notifications.channels.store.names import Names
from services.notifications.channels.store.recipients import PREFERENCES, People, Phones
from services.notifications.channels.store.sms_reports import SmsReports
from services.notifications.channels.store.wechat import WeChatDeliveries, WeChatLinks
from services.notifications.channels.store.wechat_pushes import WeChatPushes
from services.notifications.messages.store import Inbox
from services.notifications.settings import NotificationSettings
from services.notifications.store.format import FORMAT
from services.notifications.store.inventory import INVENTORY
from services.notifications.webhooks.store import Endpoints, WebhookDeliveries
from shared.replicas.merges import Merges
from shared.replicas.volunteers import Replicas
from shared.storage.format import migrate
from shared.storage.kernel import DATA_REPLIES, IMPORTS_OUTBOX
from shared.storage.mongo import Db
from shared.time.clock import TOLERANCE

OUTBOXES = (alerts.COLLECTION, configuration.COLLECTION, PREFERENCES, DATA_REPLIES, IMPORTS_OUTBOX)


class Store:
    """The service's collections; ``queues`` holds one delivery queue per channel."""

    def __init__(self, database: Db, settings: NotificationSettings | None = None) -> None:
        settings = settings or NotificationSettings()
        self.database = database
        self.replicas = Replicas(database)
        self.alerts = Alerts(database)
        self.inbox = Inbox(database)
        self.people = People(database)
        self.merges = Merges(database, INVENTORY)
        self.phones = Phones(database)
        self.names = Names(database)
        self.queues = {channel.name: Deliveries(database, channel) for channel in CHANNELS}
        self.deliveries = self.queues[EMAIL.name]
        self.sms_reports = SmsReports(database)
        self.wechat_pushes = WeChatPushes(database)
        self.wechat_deliveries = WeChatDeliveries(database)
        self.wechat_links = WeChatLinks(database)
        self.sending = ChannelSettings(database, settings)
        self.webhook_endpoints = Endpoints(database, settings.keys)
        self.webhook_deliveries = WebhookDeliveries(database)

    def sms_allowance(self, volunteer_id: str, limit: int, now: datetime) -> Allowance:
        """Return the day's use of a person's number, which others may share."""
        holders = self.phones.sharing_number(volunteer_id)
        sent = self.queues[SMS.name].sent_times(holders, usage_start(now))
        return Allowance(limit, [at for at in sent if at <= now + TOLERANCE], now)

    def renew_secrets(self) -> int:
        """Re-encrypt the secrets of channels and webhooks, and return the number of records.

        At 0, older keys can be removed. Safe to interrupt and rerun. Raises KeyMissing if a key
        that is still in use is missing.
        """
        return self.sending.renew() + self.webhook_endpoints.renew()

    def purge_erased(self) -> None:
        """Delete messages that were being written while their recipient was erased."""
        volunteer_ids = self.people.rows.distinct("_id", {"closed": "erased"})
        for entry in INVENTORY.personal:
            if volunteer_ids and entry.erasure == "delete":
                self.database[entry.collection].delete_many(entry.query(volunteer_ids))

    def prepare(self) -> None:
        """Migrate the database to the current format. Idempotent."""
        migrate(self.database, FORMAT)
