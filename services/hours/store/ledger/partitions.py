"""Lease one ledger partition to each worker process, so that no two write to the same chains.

A crashed worker's lease expires, and the next worker to start takes the lowest free partition.

A block is a batch of ledger entries written together; blocks are linked in hash chains.
"""

from itertools import count

from shared.storage import leases
from shared.storage.mongo import Db

LEASE_SECONDS = 15.0


def acquire_partition(database: Db, owner: str) -> str:
    """Lease and return the lowest free partition."""
    return next(str(number) for number in count() if renew_lease(database, str(number), owner))


def renew_lease(database: Db, partition: str, owner: str) -> bool:
    """Acquire or extend the lease; return False if another worker holds it."""
    return leases.acquire(database, f"shelf:{partition}", owner, LEASE_SECONDS)
