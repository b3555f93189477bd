"""Indexes and migrations of the notifications database.

See docs/develop/storage.md for how to add a migration.
"""

from services.notifications.channels.domain.channels import CHANNELS, SMS, WECHAT
from services.notifications.channels.store import (
    alerts,
    configuration,
    deliveries,
    names,
    recipients,
    sms_reports,
    wechat,
    wechat_pushes,
)
from services.notifications.messages import store as messages_store
from services.notifications.webhooks import store as webhook_store
from shared.health import bus_store
from shared.replicas import volunteers
from shared.replicas.left_off_migration import left_off_migration
from shared.storage import kernel
from shared.storage.format import Format, Migration, cache_migration
from shared.storage.indexes import merge_indexes
from shared.storage.outbox import outbox_index

STEPS: tuple[Migration, ...] = (
    cache_migration(2),
    Migration(3, "notification settings are published", recipients.publish_preferences),
    left_off_migration(4),
)
FORMAT = Format(
    merge_indexes(
        kernel.INDEXES,
        bus_store.INDEXES,
        volunteers.INDEXES,
        {
            messages_store.COLLECTION: messages_store.INDEXES,
            configuration.COLLECTION: configuration.INDEXES,
            webhook_store.DELIVERIES: webhook_store.INDEXES,
            webhook_store.LOG: webhook_store.LOG_INDEXES,
        },
        {deliveries.collection_of(channel): deliveries.INDEXES for channel in CHANNELS},
        {deliveries.collection_of(SMS): [*deliveries.SMS_INDEXES, *sms_reports.INDEXES]},
        {deliveries.collection_of(WECHAT): wechat.INDEXES},
        wechat_pushes.INDEXES,
        {recipients.PREFERENCES: [outbox_index()]},
        {names.COLLECTION: names.INDEXES},
        {alerts.COLLECTION: alerts.INDEXES, recipients.COLLECTION: recipients.INDEXES},
    ),
    STEPS,
)
