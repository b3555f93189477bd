"""Check the ledgers' hash chains and their signed seals (invariant I8).

Heads and seals each name a block that must exist. With a checkpoint, only the blocks after its
heads are read.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from itertools import groupby
from typing import NamedTuple, cast

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from pymongo import ASCENDING

from deploy.verify.findings import check
from deploy.verify.readers import Databases, Document
from services.hours.core.ledger.domain.blocks import Block, Head, block_id, block_journal_ids
from services.hours.core.ledger.store.chains import LEDGERS, Ledger
from services.hours.oversight.ledger_audit.domain import (
    INITIAL_DIGEST,
    LedgerVerifier,
    group_expected_digests,
    seal_digest,
)
from services.hours.oversight.ledger_audit.store.keys import key_id_of
from services.hours.oversight.ledger_audit.store.scans import blocks_after, heads, scan_ledger


class ExpectedBlock(NamedTuple):
    """A block that must exist, because ``source``, a head or a seal, names it."""

    source: str
    chain: str
    number: int
    digest: bytes


@check("I8")
def check_hash_chains(databases: Databases) -> Iterator[str]:
    """Check that no journal, block or seal in either ledger was changed, removed or added."""
    for ledger in LEDGERS:
        yield from find_chain_faults(databases, ledger)
    yield from find_seal_faults(databases)


def find_chain_faults(
    databases: Databases,
    ledger: Ledger,
    advance: Callable[[int], object] = lambda _: None,
    *,
    check_heads: bool = True,
) -> Iterator[str]:
    """Yield the faults in one ledger's hash chains, calling ``advance`` for each record read."""
    stored_heads = heads(databases.hours, ledger, databases.session) if check_heads else {}
    checked = databases.scope.checkpoint.heads if databases.scope.checkpoint else {}
    start = {chain: head for chain, head in checked.items() if chain.startswith(f"{ledger.name}:")}
    expected = []
    for block in (*_expected_by_heads(stored_heads), *_expected_by_seals(databases, ledger)):
        verified = start.get(block.chain)
        if verified is None or block.number > verified.number:
            expected.append(block)
        elif block.number == verified.number and block.digest != verified.digest:
            name = block_id(block.chain, block.number)
            yield f"block {name} is not the one that {block.source} names"
    verifier = LedgerVerifier(group_expected_digests(*expected), start)
    ids = _ids_after(databases, ledger, start) if databases.scope.checkpoint else None
    for entry, digest in scan_ledger(databases.hours, ledger, databases.session, ids):
        if digest is None:
            yield from verifier.check_block(cast(Block, entry))
        else:
            verifier.add_journal(entry["_id"], digest)
        advance(1)
    yield from verifier.finish()
    if not check_heads:
        return
    for chain, last in verifier.last_block_numbers().items():
        head_number = stored_heads.get(chain, Head()).number
        if head_number < last:
            yield f"chain {chain} goes on to block {last}, but its head is at {head_number}"


def _ids_after(databases: Databases, ledger: Ledger, start: dict[str, Head]) -> list[str]:
    """Return the ids of the blocks that follow these heads, and of their journals."""
    blocks = list(blocks_after(databases.hours, ledger, start))
    return [*(block["_id"] for block in blocks), *journal_ids_in(blocks)]


def journal_ids_in(blocks: Iterable[Block]) -> Iterator[str]:
    """Yield the ids in the blocks that can be read. The check reports the others."""
    for block in blocks:
        with suppress(KeyError, TypeError, ValueError):
            yield from block_journal_ids(block)


def _expected_by_heads(stored_heads: dict[str, Head]) -> Iterator[ExpectedBlock]:
    for chain, head in stored_heads.items():
        yield ExpectedBlock("its head", chain, head.number, head.digest)


def _expected_by_seals(databases: Databases, ledger: Ledger) -> Iterator[ExpectedBlock]:
    for seal in _seals(databases):
        if seal["chain"].startswith(f"{ledger.name}:"):
            source = f"the seal of {seal['day']}"
            yield ExpectedBlock(source, seal["chain"], seal["page"], seal["digest"])


def _seals(databases: Databases) -> Iterator[Document]:
    rows = databases.hours["seals"].find(session=databases.session)
    yield from rows.sort([("chain", ASCENDING), ("page", ASCENDING)])


def find_seal_faults(databases: Databases) -> Iterator[str]:
    """Yield the faults in the seals' order, digests and signatures."""
    rows = databases.hours["signing_keys"].find(session=databases.session)
    keys = {row["_id"]: row["public"] for row in rows}
    for _, seals in groupby(_seals(databases), lambda seal: seal["chain"]):
        previous = INITIAL_DIGEST
        signed = False
        for seal in seals:
            signed |= seal["key_id"] is not None
            if fault := _find_seal_fault(seal, previous, keys, signed):
                yield f"seal {seal['_id']} {fault}"
            previous = seal["seal"]


def _find_seal_fault(
    seal: Document, previous: bytes, keys: dict[str, bytes], must_be_signed: bool
) -> str | None:
    if seal["previous"] != previous:
        return "does not follow the one before: one is missing, or was changed"
    if seal_digest(seal) != seal["seal"]:
        return "was changed"
    if seal["key_id"] is None:
        return "is not signed" if must_be_signed else None
    public = keys.get(seal["key_id"])
    if public is None or key_id_of(public) != seal["key_id"]:
        return f"is signed with an unknown key: {seal['key_id']}"
    try:
        Ed25519PublicKey.from_public_bytes(public).verify(seal["signature"], seal["seal"])
    except InvalidSignature:
        return "has an invalid signature"
    return None
