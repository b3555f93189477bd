"""Entry point of the notifications worker: consume events, send deliveries, delete old data."""

from shared.worker import Parts, run  # isort: skip  (first: it prepares for eventlet)

import os
from functools import partial

from services.notifications import settings
from services.notifications.consumers import handlers
from services.notifications.context import Context
from services.notifications.domain.channels import CHANNELS, EMAIL, GROUP, GROUP_SECONDS
from services.notifications.operations.forget_old import forget_old
from services.notifications.operations.renew_secrets import renew_secrets
from services.notifications.operations.send_by import Turns, send_by
from services.notifications.senders.ways import way_by
from services.notifications.store import OUTBOXES, Store
from services.notifications.store.format import FORMAT
from shared.jobs import Job
from shared.settings import Settings
from shared.storage.mongo import connect


def build(general: Settings) -> Parts:
    """Build the worker's handlers and jobs on one database connection."""
    service_settings = settings.read()
    context = Context.of(general, Store(connect(general), service_settings), service_settings)
    context.store.prepare()
    if service_settings.sms:
        way_by(service_settings.sms)  # fail at start-up if the SMS library is missing
    jobs = [
        Job("forget_old", 3600, lambda: forget_old(context=context)),
        Job("renew_secrets", 300, lambda: renew_secrets(store=context.store)),
    ]
    for channel in CHANNELS:
        name = "send_deliveries" if channel is EMAIL else f"send_deliveries_{channel.name}"
        seconds = GROUP_SECONDS if channel is GROUP else 1
        jobs.append(Job(name, seconds, partial(send_by, Turns(channel, context))))
    return Parts(
        database=context.store.database,
        handlers=handlers(context, by=context.store.sending.channels),
        outboxes=OUTBOXES,
        jobs=tuple(jobs),
    )


if __name__ == "__main__":
    os.nice(5)  # crediting hours has priority
    run("notifications", build, FORMAT)
