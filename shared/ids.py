"""Id generation. New ids are 24 time-ordered hex digits, so inserts append to indexes."""

import hashlib
import os

from bson import ObjectId

from shared.context import command_key


def new_id() -> str:
    """Return a new id. Ids are ordered by second, and within a second only per process."""
    return str(ObjectId())


# After a fork, the driver reseeds its five random bytes on first use. A concurrent thread could
# still get the parent's bytes and duplicate its ids, so each child generates an id immediately.
os.register_at_fork(after_in_child=new_id)


def id_from(*parts: str) -> str:
    """Derive a deterministic id of 24 hex digits from ``parts``."""
    return hashlib.sha256("\x1f".join(parts).encode()).hexdigest()[:24]


def command_id() -> str:
    """Return the id for the record that the current command creates.

    With an ``Idempotency-Key`` it is derived from the key, so a retry after a crash finds the first
    attempt's record instead of creating a duplicate.
    """
    return command_key.get() or new_id()
