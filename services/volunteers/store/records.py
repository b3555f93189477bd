"""Optimistic locking helpers that save a record and its outbox events in one write."""

import random
import re
import time
from collections.abc import Callable, Sequence
from typing import Any, TypeVar

from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry
from shared.storage.repeats import marking

Result = TypeVar("Result")

_MAX_RETRIES = 8
WITHOUT_OUTBOX = {"outbox": 0}


def save(
    collection: Collection[Document],
    record: Document,
    changes: dict[str, Any],
    events: Sequence[OutboxEntry],
    session: ClientSession | None = None,
) -> Document:
    """Write ``changes`` and ``events`` if the revision is unchanged; return the updated record.

    Raises Changed, and DuplicateKeyError from unique indexes.
    """
    updates = {**changes, "revision": record["revision"] + 1}
    update = {"$set": updates, "$push": {"outbox": {"$each": list(events)}, **marking()}}
    result = collection.update_one(
        {"_id": record["_id"], "revision": record["revision"]}, update, session=session
    )
    if not result.matched_count:
        raise Changed()
    return {**record, **updates}


def starts_with(text: str) -> dict[str, str]:
    """Build a prefix condition that can use an index."""
    return {"$regex": "^" + re.escape(text)}


def again(work: Callable[[], Result]) -> Result:
    """Retry ``work`` with backoff on write conflicts. Raises Changed after the last attempt."""
    for attempt in range(_MAX_RETRIES):
        try:
            return work()
        except Changed:
            time.sleep(random.uniform(0, 0.005 * 2**attempt))
    return work()
