"""Event handlers of the notifications service.

Handlers named ``keep_*`` update a local replica, and those named ``tell_*`` queue notifications.

The volunteers service supplies contact details; the other services publish the events that
volunteers and the WeCom group are notified of. No handler needs compensation: a correction is a new
notification.
"""

from collections.abc import Callable, Collection, Sequence
from functools import partial

from services.notifications.channels.domain.channels import Channel
from services.notifications.channels.operations.queue import queue_alerts, send_code, tell_group
from services.notifications.context import Context
from services.notifications.erasure.operations import erase_names
from services.notifications.inbox.operations import notify_volunteers
from services.notifications.store import OUTBOXES
from services.notifications.store.inventory import INVENTORY
from services.notifications.store.references import REFERENCES
from services.notifications.webhooks.operations.queue import queue_webhooks
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.privacy.erasure import ServiceData
from shared.privacy.handler import data_request_handler
from shared.replicas import site
from shared.replicas.replica import State
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.storage import revocations
from shared.storage.clock_guard import save_confirmations


def handlers(
    context: Context, *, by: Callable[[], Collection[Channel]], amqp_uri: str = ""
) -> dict[str, Handler]:
    """Return the handlers by catalogue name; ``by`` returns the currently configured channels.

    All are idempotent without an event inbox: replicas compare revisions, and message and delivery
    ids are derived from event, recipient and channel.
    """

    def handle_volunteer_events(batch: Batch) -> None:
        # Skip events that another message covers: credits moved by a merge of profiles
        # (``merged_ids``), a duty's or series' single shifts, and replaced credits
        # (``summarised``).
        covered = {"merged_ids", "summarised"}
        if events := [event for event in batch.events if covered.isdisjoint(event["data"])]:
            notify_volunteers(events, context=context, by=by())

    def replicate_volunteers(states: Sequence[State]) -> None:
        context.store.people.keep(states)
        # Move inbox messages when duplicate profiles are merged, or the merge is undone.
        context.store.merges.follow(
            state["volunteer_id"] for state in states if state.get("merge_targets")
        )

    def handle_group_events(batch: Batch) -> None:
        tell_group(batch.events, context=context, by=by())

    return {
        "notifications.handle_data_request": data_request_handler(
            ServiceData(
                "notifications",
                context.store.database,
                INVENTORY,
                OUTBOXES,
                amqp_uri,
                partial(erase_names, context=context),
            ),
            context.clock,
        ),
        "notifications.confirm_clock": replication_handler(
            partial(save_confirmations, context.store.database)
        ),
        "notifications.end_access": replication_handler(
            partial(revocations.save_revocations, context.store.database)
        ),
        "notifications.keep_organisation": replication_handler(
            context.store.replicas.kept["organisations"].keep
        ),
        "notifications.keep_phone": replication_handler(context.store.phones.keep),
        "notifications.keep_name": replication_handler(context.store.names.keep),
        "notifications.keep_left_off_names": replication_handler(context.store.names.left_off.keep),
        "notifications.keep_usage": usage_handler(context.store.database),
        "notifications.keep_site": replication_handler(
            site.create_replica(context.store.database).keep
        ),
        "notifications.keep_volunteer": replication_handler(replicate_volunteers),
        "notifications.keep_wechat_link": replication_handler(context.store.wechat_links.keep),
        "notifications.queue_alerts": Handler(
            lambda batch: queue_alerts(batch.events, context=context, by=by()), urgent=True
        ),
        "notifications.queue_webhooks": Handler(
            lambda batch: queue_webhooks(batch.events, context=context), gathers=True
        ),
        "notifications.send_code": Handler(
            lambda batch: send_code(batch.events, store=context.store, by=by())
        ),
        "notifications.tell_group": Handler(handle_group_events),
        "notifications.tell_volunteer": Handler(handle_volunteer_events, gathers=True),
        "notifications.check_uses": use_check_handler(
            "notifications", context.store.database, REFERENCES, context.clock
        ),
    }
