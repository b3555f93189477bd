"""Scan a whole ledger and read its chain heads, for verification and repair.

A ledger's collection holds its journals and its blocks, whose ids look like
"page:record:0:000000000007". ";" follows ":" in ASCII, so the range from "page:" to "page;" matches
every block.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import cast

import bson
from bson.codec_options import CodecOptions
from bson.raw_bson import RawBSONDocument
from pymongo import ASCENDING
from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.blocks import BLOCK, Block, Head, block_id, journal_digest
from services.hours.core.ledger.store.chains import HEAD_PREFIX, Ledger
from shared.storage.mongo import Db, Document

MATCH_HEADS: Document = {"_id": {"$gte": HEAD_PREFIX, "$lt": HEAD_PREFIX[:-1] + ";"}}
_BATCH_SIZE = 5_000
_RAW: CodecOptions[RawBSONDocument] = CodecOptions(document_class=RawBSONDocument, tz_aware=True)
_DECODED: CodecOptions[Document] = CodecOptions(tz_aware=True)


def scan_ledger(
    database: Db,
    book: Ledger,
    session: ClientSession | None = None,
    ids: Sequence[str] | None = None,
) -> Iterator[tuple[Document, bytes | None]]:
    """Yield (journal, digest) and (block, None) in the order they were written, or by ``ids``."""
    # Read raw BSON, because the digests cover the exact stored bytes.
    rows = database[book.journals].with_options(codec_options=_RAW)
    query, order = ({}, "$natural") if ids is None else ({"_id": {"$in": list(ids)}}, "_id")
    cursor = rows.find(query, session=session, batch_size=_BATCH_SIZE, hint=[(order, 1)])
    for row in cursor:
        stored = bytes(row.raw)
        entry = bson.decode(stored, _DECODED)
        yield entry, None if entry.get("kind") == BLOCK else journal_digest(stored)


def blocks_after(database: Db, book: Ledger, start: Mapping[str, Head]) -> Iterator[Block]:
    """Yield the ledger's blocks that follow these heads, and all blocks of other chains."""
    # List the id ranges to skip, one per chain, and query the gaps around them.
    earlier = sorted(
        (block_id(name, 0), block_id(name, head.number)) for name, head in start.items()
    )
    bounds = ["page:", *(bound for pair in earlier for bound in pair), "page;"]
    for after, before in zip(bounds[::2], bounds[1::2], strict=True):
        blocks = database[book.journals].find({"_id": {"$gt": after, "$lt": before}})
        yield from cast("Iterator[Block]", blocks)


def last_blocks(
    database: Db, book: Ledger, session: ClientSession | None = None
) -> dict[str, Head]:
    """Return the last block of each of the ledger's chains, by chain name."""
    pipeline: list[Document] = [
        {"$match": {"_id": {"$gte": "page:", "$lt": "page;"}, "kind": BLOCK}},
        {"$sort": {"_id": ASCENDING}},
        {"$project": {"chain": 1, "number": 1, "digest": 1}},
        {"$group": {"_id": "$chain", "last": {"$last": "$$ROOT"}}},
    ]
    rows = database[book.journals].aggregate(pipeline, session=session)
    return {row["_id"]: Head(row["last"]["number"], row["last"]["digest"]) for row in rows}


def heads(database: Db, book: Ledger, session: ClientSession | None = None) -> dict[str, Head]:
    """Return the stored head of each of the ledger's chains, by chain name."""
    return as_heads(database[book.accounts].find(MATCH_HEADS, session=session))


def as_heads(rows: Iterable[Document]) -> dict[str, Head]:
    """Return the heads by chain name, given the accounts that ``MATCH_HEADS`` finds."""
    return {
        row["_id"].removeprefix(HEAD_PREFIX): Head(row.get("number", 0), row.get("digest", b""))
        for row in rows
    }
