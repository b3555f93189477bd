"""Seals of the hash chains, and verification of a ledger's journals against its chains.

A seal stores the number of the chain's last block as ``page``. In a block, ``names`` holds the
journals' ids, and ``marks`` a fingerprint of each: the first four bytes of its digest, which show
which journal was altered.

Rewriting a chain would also require forging its seals. Each seal includes the previous seal's
digest, so none can be removed from the middle.

Feed ``LedgerVerifier`` journals and blocks in the order they were written, so that a journal stays
in memory only until its block arrives. Any other order gives the same result but uses more memory.
"""

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from services.hours.core.ledger.domain.blocks import (
    FINGERPRINT_BYTES,
    Block,
    Head,
    block_digest,
    block_id,
    block_journal_ids,
)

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
    # Stored seals were signed over exactly this text. Any change makes them fail verification.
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


@dataclass(slots=True)
class _Chain:
    """A chain's last linked block (``head``) and blocks awaiting a predecessor (``unlinked``).

    A ``Head`` is a block's number and digest. ``unlinked`` maps a block's number to the digest that
    its predecessor should have, and its own ``Head``.
    """

    head: Head = field(default_factory=Head)
    unlinked: dict[int, tuple[bytes, Head]] = field(default_factory=dict)


class LedgerVerifier:
    """A streaming verifier for one ledger.

    ``expected`` maps (chain, number) to the block digests recorded in seals and chain heads.
    Each is a (source, digest) pair, whose source names the seal or head in a problem's text.
    ``start`` holds the heads from which to continue, if earlier blocks were verified before.
    """

    def __init__(
        self,
        expected: Mapping[tuple[str, int], Sequence[tuple[str, bytes]]],
        start: Mapping[str, Head] | None = None,
    ) -> None:
        self._expected = expected
        self._seen: set[tuple[str, int]] = set()
        # The digests of journals that no block has covered yet, by id.
        self._loose: dict[str, bytes] = {}
        # Blocks of which some journals had not been read when they arrived.
        self._waiting: list[Block] = []
        self._chains = {name: _Chain(head) for name, head in (start or {}).items()}
        self.journals = 0
        self.blocks = 0

    def add_journal(self, key: str, digest: bytes) -> None:
        """Record a stored journal's SHA-256."""
        self.journals += 1
        self._loose[key] = digest

    def check_block(self, block: Block) -> Iterator[str]:
        """Check a block and its journals, yielding any problems."""
        self.blocks += 1
        if not _is_readable(block):
            yield f"block {block['_id']} was changed: it cannot be read"
            return
        chain = block["chain"]
        number = block["number"]
        if block["_id"] != block_id(chain, number):
            yield f"block {block['_id']} claims to be number {number} of {chain}"
        self._link(chain, number, block["previous"], block["digest"])
        for source, digest in self._expected.get((chain, number), ()):
            self._seen.add((chain, number))
            if digest != block["digest"]:
                yield f"block {block['_id']} is not the one that {source} names"
        names = block_journal_ids(block)
        if all(name in self._loose for name in names):
            yield from self._check_journals(block, names)
        else:
            self._waiting.append(block)

    def finish(self) -> Iterator[str]:
        """Yield the remaining problems, such as missing or extra items, once all input is read."""
        for block in self._waiting:
            yield from self._check_journals(block, block_journal_ids(block))
        for name, chain in sorted(self._chains.items()):
            yield from _gaps(name, chain)
        for (name, number), references in sorted(self._expected.items()):
            if (name, number) not in self._seen:
                sources = " and ".join(source for source, _ in references)
                yield f"block {block_id(name, number)} is missing: {sources} names it"
        for key in self._loose:
            yield f"journal {key} is not in any block"

    def last_block_numbers(self) -> dict[str, int]:
        """Return the number of each chain's last block."""
        return {
            name: max(chain.head.number, *chain.unlinked, 0) for name, chain in self._chains.items()
        }

    def _check_journals(self, block: Block, names: Sequence[str]) -> Iterator[str]:
        """Yield the problems of a block's journals, and remove them from ``_loose``.

        If the recomputed digest ``fits``, the journals are intact, so a wrong mark means that the
        block was changed. If it does not fit, the marks show which journals were changed. If no
        journal is missing or changed, the block itself is reported.
        """
        loaded = [self._loose.pop(name, None) for name in names]
        digests = [digest for digest in loaded if digest is not None]
        fits = block_digest(block, "\n".join(names), digests) == block["digest"]
        fingerprints = [digest and digest[:FINGERPRINT_BYTES] for digest in loaded]
        if fits and b"".join(digest or b"" for digest in fingerprints) == block["marks"]:
            return
        reported = False
        for index, (name, fingerprint) in enumerate(zip(names, fingerprints, strict=True)):
            stored_fingerprint = block["marks"][
                index * FINGERPRINT_BYTES : (index + 1) * FINGERPRINT_BYTES
            ]
            if fingerprint is None:
                yield f"journal {name} is missing from block {block['_id']}"
            elif fingerprint != stored_fingerprint and not fits:
                yield f"journal {name} was changed after block {block['_id']} was written"
            else:
                continue
            reported = True
        if fits or not reported:
            yield f"block {block['_id']} was changed"

    def _link(self, name: str, number: int, previous: bytes, digest: bytes) -> None:
        """Add a block to its chain, and advance the head over every block that now follows it."""
        chain = self._chains.setdefault(name, _Chain())
        chain.unlinked[number] = (previous, Head(number, digest))
        while (after := chain.unlinked.get(chain.head.number + 1)) and after[
            0
        ] == chain.head.digest:
            chain.head = chain.unlinked.pop(chain.head.number + 1)[1]


def _is_readable(block: Block) -> bool:
    kinds = {"chain": str, "number": int, "count": int, "at": datetime}
    kinds |= dict.fromkeys(("previous", "digest", "names", "marks"), bytes)
    if not all(isinstance(block.get(name), kind) for name, kind in kinds.items()):
        return False
    try:
        return bool(block_journal_ids(block))
    except ValueError:
        return False


def _gaps(name: str, chain: _Chain) -> Iterator[str]:
    """Yield a problem for each missing block or broken link in the chain."""
    before = chain.head
    for number, (previous, head) in sorted(chain.unlinked.items()):
        if number > before.number + 1:
            first = block_id(name, before.number + 1)
            last = block_id(name, number - 1)
            yield (
                f"block {first} is missing"
                if first == last
                else f"blocks {first} to {last} are missing"
            )
        elif previous != before.digest:
            yield f"block {block_id(name, number)} does not follow {block_id(name, number - 1)}"
        before = head


def group_expected_digests(
    *references: tuple[str, str, int, bytes],
) -> dict[tuple[str, int], Any]:
    """Group (source, chain, block number, digest) tuples by chain and block number."""
    expected: dict[tuple[str, int], list[tuple[str, bytes]]] = {}
    for source, chain, number, digest in references:
        expected.setdefault((chain, number), []).append((source, digest))
    return expected
