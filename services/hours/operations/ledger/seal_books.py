"""Write a signed daily checkpoint (seal) for each hash chain in the ledgers.

A block is a hashed batch of ledger entries, linked to the previous block to form a tamper-evident
chain; the chain's head is its last block. A book is one of the two ledgers: hours or time credits.
"""

from services.hours.context import Context
from services.hours.domain.ledger.seals import Seal, build_seal, seal_id
from services.hours.store import Store
from shared.logs import logger


def seal_books(*, context: Context) -> list[Seal]:
    """Seal each chain that has grown, at most once per local day, and return the new seals.

    Each seal is also logged, so external logs hold a copy that database access cannot alter. Raises
    KeyMissing.
    """
    at = context.clock()
    day = at.astimezone(context.zone).date()
    new_seals = []
    for chain, head in context.store.seals.heads().items():
        previous = context.store.seals.last(chain)
        if previous and (previous["_id"] >= seal_id(chain, day) or previous["page"] >= head.number):
            continue
        journals = context.store.seals.count_journals(
            chain, previous["page"] if previous else 0, head.number
        )
        seal = build_seal(chain, day, head, previous, journals=journals, at=at)
        seal |= _signature_fields(seal["seal"], context.store)
        if context.store.seals.add(seal):
            new_seals.append(seal)
            logger().info(
                "ledger sealed",
                chain=chain,
                day=seal["day"],
                block=seal["page"],
                seal=seal["seal"].hex(),
            )
    return new_seals


def _signature_fields(digest: bytes, store: Store) -> Seal:
    root = store.copies.root()
    if root is None:
        return {"key_id": None, "signature": None}
    signer = store.keys.signer(root["_id"])
    return {"key_id": signer.key_id, "signature": signer.key.sign(digest)}
