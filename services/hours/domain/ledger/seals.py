"""Seals: signed daily checkpoints of each hash chain in the ledger.

Rewriting a chain would also require forging its seals. Each seal includes the previous seal's
digest, so none can be removed from the middle.

A journal is one double-entry ledger record. A block is a hashed batch of ledger entries, linked to
the previous block to form a tamper-evident chain; the chain's head is its last block.
"""

import hashlib
from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from services.hours.domain.ledger.blocks import Head

Seal = dict[str, Any]
INITIAL_DIGEST = bytes(32)


def seal_id(chain: str, day: date) -> str:
    return f"{chain}:{day.isoformat()}"


def build_seal(
    chain: str,
    day: date,
    head: Head,
    before: Mapping[str, Any] | None,
    *,
    journals: int,
    at: datetime,
) -> Seal:
    """Build the unsigned seal for a chain's last block.

    ``before`` is the previous seal; ``journals`` is the number of journals added since.
    """
    seal = {
        "_id": seal_id(chain, day),
        "chain": chain,
        "day": day.isoformat(),
        "page": head.number,
        "digest": head.digest,
        "journals": journals + (before["journals"] if before else 0),
        "previous": before["seal"] if before else INITIAL_DIGEST,
        "at": at,
    }
    return seal | {"seal": seal_digest(seal)}


def seal_digest(seal: Mapping[str, Any]) -> bytes:
    """Return the SHA-256 of the seal's fields, which is the value that gets signed."""
    lines = (
        "kindhours ledger seal 1",
        seal["chain"],
        seal["day"],
        str(seal["page"]),
        seal["digest"].hex(),
        str(seal["journals"]),
        seal["previous"].hex(),
    )
    return hashlib.sha256("\n".join(lines).encode()).digest()
