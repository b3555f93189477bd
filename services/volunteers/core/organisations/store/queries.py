"""Helpers shared by the repositories: optimistic locking and query conditions."""

import random
import re
import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeVar, cast

from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.volunteers.core.organisations.domain.tree import split_path
from shared.refusal import Changed
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry
from shared.storage.repeats import push_command_id

Result = TypeVar("Result")
Record = TypeVar("Record", bound=Mapping[str, Any])

_MAX_RETRIES = 8
WITHOUT_OUTBOX = {"outbox": 0}


def save(
    collection: Collection[Record],
    record: Record,
    changes: Mapping[str, Any],
    events: Sequence[OutboxEntry],
    session: ClientSession | None = None,
) -> Record:
    """Write ``changes`` and ``events`` if the revision is unchanged; return the updated record.

    Raises Changed, and DuplicateKeyError from unique indexes.
    """
    query, update = build_save(record, changes, events)
    if not collection.update_one(query, update, session=session).matched_count:
        raise Changed()
    return cast(Record, {**record, **update["$set"]})


def build_save(
    record: Mapping[str, Any], changes: Mapping[str, Any], events: Sequence[OutboxEntry]
) -> tuple[Document, Document]:
    """Return the filter and the update of ``save``."""
    updates = {**changes, "revision": record["revision"] + 1}
    update = {"$set": updates, "$push": {"outbox": {"$each": list(events)}, **push_command_id()}}
    return {"_id": record["_id"], "revision": record["revision"]}, update


def with_event(record: Record, event: OutboxEntry) -> Record:
    """Return a new record with its first event in the outbox, ready to insert."""
    return cast(Record, {**record, "outbox": [event]})


def changed_fields(record: Mapping[str, object], updates: Record) -> Record:
    """Return the updates that differ from the stored values."""
    return cast(Record, {key: value for key, value in updates.items() if record.get(key) != value})


def within(paths: Sequence[str]) -> Document:
    """Build a filter for the volunteers or teams in these subtrees. "/" matches all.

    Unlike ``in_subtrees``, it matches ancestors' ids, so an index can also deliver a sort order.
    """
    return {} if "/" in paths else {"ancestors": {"$in": [split_path(path)[-1] for path in paths]}}


def starts_with(text: str) -> dict[str, str]:
    """Build a prefix condition that can use an index."""
    return {"$regex": "^" + re.escape(text)}


def retry_on_conflict(work: Callable[[], Result]) -> Result:
    """Retry ``work`` with backoff on write conflicts. Raises Changed after the last attempt."""
    for attempt in range(_MAX_RETRIES):
        try:
            return work()
        except Changed:
            time.sleep(random.uniform(0, 0.005 * 2**attempt))
    return work()
