"""Notice an event reader whose queue does not move.

RabbitMQ 4.3 does not count ``basic.nack`` towards the delivery limit. A program that requeues with
it holds up its queue without causing a dead letter. AMQP tells only how many messages wait, so a
queue counts as moving whenever it is empty or shorter than at the last look.

AMQP cannot list queues either, so ``kindhours event-readers add`` records each name:

bus_seen   _id "reader.<name>"; waiting: the messages at the last look; moved_at
"""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import NamedTuple, TypedDict, cast

from deploy.admin.event_readers import PREFIX
from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db

_PATIENCE_WHILE_CONNECTED = timedelta(hours=1)
_PATIENCE_WHILE_AWAY = timedelta(days=2)  # a program may fetch its events once a night


class QueueState(NamedTuple):
    """The messages that wait to be delivered, and whether a program consumes them."""

    waiting: int
    has_consumer: bool


class _LastLook(TypedDict):
    _id: str
    waiting: int
    moved_at: datetime | None


def watch(database: Db, reader: str) -> None:
    """Start checking the queue of a reader, such as "reader.portal"."""
    first_look = {"waiting": 0, "moved_at": None}
    database[BUS_STATUS].update_one({"_id": reader}, {"$setOnInsert": first_look}, upsert=True)


def find_stalled(
    database: Db, inspect_queue: Callable[[str], QueueState | None], now: datetime
) -> list[str]:
    """Look at each reader's queue, store what was seen, and name the readers that are stalled."""
    stalled = []
    for row in database[BUS_STATUS].find({"_id": {"$regex": "^reader[.]"}}).sort("_id"):
        last = cast(_LastLook, row)
        state = inspect_queue(last["_id"])
        if state is None:  # the reader was removed
            database[BUS_STATUS].delete_one({"_id": last["_id"]})
            continue
        moved_at = last["moved_at"]
        # The wait starts when messages are first seen, not when the queue was last seen empty.
        if moved_at is None or not last["waiting"] or state.waiting < last["waiting"]:
            moved_at = now
        look = {"waiting": state.waiting, "moved_at": moved_at}
        database[BUS_STATUS].update_one({"_id": last["_id"]}, {"$set": look})
        patience = _PATIENCE_WHILE_CONNECTED if state.has_consumer else _PATIENCE_WHILE_AWAY
        if now - moved_at >= patience:
            stalled.append(last["_id"].removeprefix(PREFIX))
    return stalled
