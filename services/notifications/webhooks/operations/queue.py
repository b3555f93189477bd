"""Queue a delivery for each endpoint that subscribes to an event, and delete old deliveries."""

from collections.abc import Sequence
from datetime import datetime

from services.notifications.context import Context
from services.notifications.webhooks.domain.payloads import build_payload, topic_of
from services.notifications.webhooks.domain.records import RETENTION
from services.notifications.webhooks.store import new_delivery
from shared.contracts.envelope import Event
from shared.replicas.moves import current_paths


def queue_webhooks(events: Sequence[Event], *, context: Context) -> None:
    """Queue the events. Without an endpoint, this costs one query for the whole batch.

    A replay adds nothing: an event within the retention period finds its delivery, and older events
    are ignored, as are those from before the endpoint was added.
    """
    store = context.store
    now = context.clock()
    if not (endpoints := store.webhook_endpoints.list_all()):
        return
    paths = current_paths(store.database, {path for event in events for path in _paths(event)})
    public = [(event, payload) for event in events if (payload := build_payload(event))]
    for endpoint in endpoints:
        since = max(endpoint["created_at"], now - RETENTION)
        deliveries = [
            new_delivery(endpoint["_id"], event["id"], payload, now)
            for event, payload in public
            if topic_of(payload["type"]) in endpoint["topics"]
            and any(endpoint["organisation_id"] in paths[path].split("/") for path in _paths(event))
            and datetime.fromisoformat(event["time"]) >= since
        ]
        if deliveries and not store.webhook_deliveries.add(endpoint["_id"], deliveries):
            store.webhook_endpoints.record_dropped(endpoint["_id"], now)


def _paths(event: Event) -> list[str]:
    """Return the record's organisation and any that it has just left, whose copy must end."""
    names = ("organisation_path", "previous_organisation_path")
    return [event["data"][name] for name in names if name in event["data"]]


def delete_old_deliveries(*, context: Context) -> int:
    return context.store.webhook_deliveries.delete_before(context.clock() - RETENTION)
