"""Hash-chained blocks that make the ledger tamper-evident.

Each block covers the journals written together and includes the previous block's digest. Changing,
removing or adding a journal invalidates its block; changing a block invalidates all later ones.

    digest = sha256(previous, "<chain>:<number>:<milliseconds>:<count>", the ids, the journals'
             sha256 in that order)
"""

import hashlib
import zlib
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple, TypedDict, cast

# The stored ``kind`` of a block. Blocks share a collection with the journals (ledger entries).
BLOCK = "page"
FINGERPRINT_BYTES = 4
_MAX_UNCOMPRESSED_BYTES = 2**24


class Block(TypedDict):
    """A stored block, without its outbox. A query with a projection returns only some fields."""

    _id: str  # see ``block_id``
    kind: str  # always BLOCK
    chain: str  # "record:0"
    number: int  # from 1
    previous: bytes  # the digest of the block before
    count: int  # number of journals
    at: datetime
    names: bytes  # the journals' ids, compressed
    marks: bytes  # the first bytes of each journal's digest, to identify an altered one
    digest: bytes


class Head(NamedTuple):
    """The number and digest of a chain's last block; zeros for an empty chain."""

    number: int = 0
    digest: bytes = bytes(32)


def block_id(chain: str, number: int) -> str:
    """Return an id that sorts by block number within the chain."""
    return f"page:{chain}:{number:012d}"


def journal_digest(journal: bytes) -> bytes:
    """Return the SHA-256 of a journal's stored BSON."""
    return hashlib.sha256(journal).digest()


def build_next_block(
    head: Head, chain: str, ids: Sequence[str], digests: Sequence[bytes], at: datetime
) -> Block:
    """Build the block that follows ``head`` and covers these journals."""
    names = "\n".join(ids)
    block = {
        "_id": block_id(chain, head.number + 1),
        "kind": BLOCK,
        "chain": chain,
        "number": head.number + 1,
        "previous": head.digest,
        "count": len(ids),
        # MongoDB stores whole milliseconds, and the digest must match what is read back.
        "at": at.replace(microsecond=at.microsecond // 1000 * 1000),
        "names": zlib.compress(names.encode(), 1),
        "marks": b"".join(digest[:FINGERPRINT_BYTES] for digest in digests),
    }
    return cast(Block, block | {"digest": block_digest(block, names, digests)})


def block_digest(block: Mapping[str, Any], names: str, digests: Sequence[bytes]) -> bytes:
    """Compute a block's digest; ``names`` is the uncompressed list of ids."""
    milliseconds = round(block["at"].timestamp() * 1000)
    header = f"{block['chain']}:{block['number']}:{milliseconds}:{block['count']}\n{names}\n"
    return hashlib.sha256(b"".join((block["previous"], header.encode(), *digests))).digest()


def block_journal_ids(block: Mapping[str, Any]) -> list[str]:
    """Return the block's journal ids in order. Raises ValueError if they are corrupt."""
    try:
        return (
            zlib.decompressobj()
            .decompress(block["names"], _MAX_UNCOMPRESSED_BYTES)
            .decode()
            .split("\n")
        )
    except zlib.error as error:
        raise ValueError(str(error)) from None
