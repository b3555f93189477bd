"""Leases: expiring locks in MongoDB that let one process at a time perform a task."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta

from pymongo.errors import DuplicateKeyError, PyMongoError

from shared.storage.mongo import Db
from shared.time.clock import system_clock

COLLECTION = "leases"
_MAX_SKEW = timedelta(minutes=1)


def acquire(database: Db, name: str, owner: str, seconds: float) -> bool:
    """Acquire or renew the lease for ``seconds``. Return False if another owner holds it."""
    now = system_clock()
    too_late = now + timedelta(seconds=seconds) + _MAX_SKEW  # written by a clock that was fast
    is_free = {"until": {"$not": {"$gt": now, "$lte": too_late}}}
    try:
        database[COLLECTION].update_one(
            {"_id": name, "$or": [{"owner": owner}, is_free]},
            {"$set": {"owner": owner, "until": now + timedelta(seconds=seconds)}},
            upsert=True,
        )
    except DuplicateKeyError:  # another owner's lease did not match, so the upsert tried to insert
        return False
    return True


def renew(database: Db, name: str, owner: str, seconds: float) -> bool:
    """Extend the lease. Unlike ``acquire``, return False if another owner has had it since."""
    until = system_clock() + timedelta(seconds=seconds)
    renewed = database[COLLECTION].update_one(
        {"_id": name, "owner": owner}, {"$set": {"until": until}}
    )
    return bool(renewed.matched_count)


def release(database: Db, name: str, owner: str) -> None:
    """Release a lease before it expires."""
    database[COLLECTION].delete_one({"_id": name, "owner": owner})


def release_all(database: Db, owner: str) -> None:
    """Release all the leases of ``owner``, so that others need not wait for them to expire."""
    database[COLLECTION].delete_many({"owner": owner})


@contextmanager
def held(database: Db, name: str, owner: str, seconds: float) -> Iterator[None]:
    """Wait until the lease ``name`` is free, and hold it until the block ends."""
    while not acquire(database, name, owner, seconds):
        time.sleep(0.5)
    done = threading.Event()

    def renew() -> None:
        while not done.wait(seconds / 3):
            with suppress(PyMongoError):
                acquire(database, name, owner, seconds)

    renewing = threading.Thread(target=renew, daemon=True)
    renewing.start()
    try:
        yield
    finally:
        done.set()
        renewing.join()
        release(database, name, owner)
