"""Entry point of the notifications worker: consume events, send deliveries, delete old data.

Danger alerts have jobs of their own, so that they never wait behind other messages. A job with
``on_any_clock`` keeps running while the server's clock is in doubt (docs/operate/clock.md).
"""

from shared.background.worker import WorkerConfig  # isort: skip  (first: it prepares for eventlet)
from shared.background.worker import run  # isort: skip  (first: it prepares for eventlet)

import os
import time
from functools import partial

from services.notifications import settings
from services.notifications.branch_groups.operations import BranchGroupSender
from services.notifications.channels.domain.channels import (
    EMAIL,
    GROUP,
    GROUP_SECONDS,
    SMS,
    TEXT_CHANNELS,
)
from services.notifications.channels.operations.check_reports import ReportChecker
from services.notifications.channels.operations.send import ChannelState, run_channel
from services.notifications.channels.operations.send_wechat import WeChatSender
from services.notifications.channels.senders.factory import create_sender
from services.notifications.consumers import handlers
from services.notifications.context import Context
from services.notifications.jobs import jobs
from services.notifications.store import OUTBOXES, Store
from services.notifications.store.format import FORMAT
from services.notifications.webhooks.operations.send import WebhookSender
from shared.background.jobs import Job
from shared.settings import Settings
from shared.storage.mongo import connect

# After a start, the acknowledgements that came in meanwhile must cancel their alerts first.
_CATCH_UP_SECONDS = 5


def _run_not_before(start: float, state: ChannelState) -> None:
    time.sleep(max(0, start - time.monotonic()))
    run_channel(state)


def build(general: Settings) -> WorkerConfig:
    """Build the worker's handlers and jobs on one database connection."""
    service_settings = settings.read()
    context = Context.from_settings(
        general, Store(connect(general), service_settings), service_settings
    )
    context.store.prepare()
    if service_settings.sms:
        create_sender(service_settings.sms)  # fail at start-up if the SMS library is missing
    senders = []
    for channel in TEXT_CHANNELS:
        name = "send_deliveries" if channel is EMAIL else f"send_deliveries_{channel.name}"
        seconds = GROUP_SECONDS if channel is GROUP else 1
        state = ChannelState(channel, context, lanes=("codes", "notices"))
        senders.append(Job(name, seconds, partial(run_channel, state), on_any_clock=True))
    groups = BranchGroupSender(context)
    senders.append(Job("send_branch_groups", GROUP_SECONDS, groups.send_due, on_any_clock=True))
    wechat = WeChatSender(context)
    senders.append(Job("send_deliveries_wechat", 1, wechat.send_due, on_any_clock=True))
    senders.append(Job("check_wechat_results", 5, wechat.hand_over_undelivered, on_any_clock=True))
    senders.append(Job("check_sms_reports", 5, ReportChecker(context).check_due, on_any_clock=True))
    senders.append(Job("send_webhooks", 1, WebhookSender(context).start_due))
    first_alerts_at = time.monotonic() + _CATCH_UP_SECONDS
    for channel in (SMS, EMAIL):
        state = ChannelState(channel, context, lanes=("alerts",))
        work = partial(_run_not_before, first_alerts_at, state)
        senders.append(Job(f"send_alerts_{channel.name}", 1, work, on_any_clock=True))
    return WorkerConfig(
        database=context.store.database,
        handlers=handlers(context, by=context.store.sending.channels, amqp_uri=general.amqp_uri),
        outboxes=OUTBOXES,
        jobs=(*jobs(context), *senders),
    )


if __name__ == "__main__":
    os.nice(5)  # crediting hours has priority
    run("notifications", build, FORMAT)
