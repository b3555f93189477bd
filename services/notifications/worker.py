"""Entry point of the notifications worker: consume events, send deliveries, delete old data."""

from shared.worker import WorkerConfig, run  # isort: skip  (first: it prepares for eventlet)

import os
from functools import partial

from services.notifications import settings
from services.notifications.consumers import handlers
from services.notifications.context import Context
from services.notifications.domain.channels import CHANNELS, EMAIL, GROUP, GROUP_SECONDS
from services.notifications.operations.delete_expired import delete_expired
from services.notifications.operations.renew_secrets import renew_secrets
from services.notifications.operations.run_channel import ChannelState, run_channel
from services.notifications.senders.factory import create_sender
from services.notifications.store import OUTBOXES, Store
from services.notifications.store.format import FORMAT
from shared.jobs import Job
from shared.settings import Settings
from shared.storage.mongo import connect


def build(general: Settings) -> WorkerConfig:
    """Build the worker's handlers and jobs on one database connection."""
    service_settings = settings.read()
    context = Context.from_settings(
        general, Store(connect(general), service_settings), service_settings
    )
    context.store.prepare()
    if service_settings.sms:
        create_sender(service_settings.sms)  # fail at start-up if the SMS library is missing
    jobs = [
        Job("forget_old", 3600, lambda: delete_expired(context=context)),
        Job("renew_secrets", 300, lambda: renew_secrets(store=context.store)),
    ]
    for channel in CHANNELS:
        name = "send_deliveries" if channel is EMAIL else f"send_deliveries_{channel.name}"
        seconds = GROUP_SECONDS if channel is GROUP else 1
        jobs.append(Job(name, seconds, partial(run_channel, ChannelState(channel, context))))
    return WorkerConfig(
        database=context.store.database,
        handlers=handlers(context, by=context.store.sending.channels, amqp_uri=general.amqp_uri),
        outboxes=OUTBOXES,
        jobs=tuple(jobs),
    )


if __name__ == "__main__":
    os.nice(5)  # crediting hours has priority
    run("notifications", build, FORMAT)
