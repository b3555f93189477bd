"""Helpers that test_privacy.py shares with other test files."""

from services.volunteers.consumers import handlers
from services.volunteers.store import OUTBOXES
from shared.contracts.privacy import REPLIES
from shared.messaging.batch import Batch
from shared.storage import outbox


def publish(service):
    """Move the outboxes' events to the event history, as the relay does."""
    database = service.store.database
    for name in OUTBOXES:
        if records := outbox.pending(database, name, 1000):
            outbox.archive_messages(database, outbox.build_messages(records))
            outbox.clear(database, name, records)


def reply(service, person, kind="erasure", **data):
    """Deliver every service's reply to the person's request.

    ``retained`` is the number of records, such as hours served, that a service must keep.
    """
    data["request_id"] = service.store.data_requests.find(person["_id"], kind)["_id"]
    events = [{"type": contract.type, "data": data} for contract in REPLIES.values()]
    handlers(service.context)["volunteers.collect_data_replies"].work(Batch(events))
