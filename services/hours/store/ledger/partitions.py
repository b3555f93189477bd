"""Lease one ledger partition to each worker process, so that no two write to the same chains.

A crashed worker's lease expires, and the next worker to start takes the lowest free partition.
"""

from itertools import count

from shared.storage import leases
from shared.storage.mongo import Db

SECONDS = 15.0


def take(database: Db, owner: str) -> str:
    """Lease and return the lowest free partition."""
    return next(str(number) for number in count() if keep(database, str(number), owner))


def keep(database: Db, partition: str, owner: str) -> bool:
    """Acquire or extend the lease; return False if another worker holds it."""
    return leases.hold(database, f"shelf:{partition}", owner, SECONDS)
