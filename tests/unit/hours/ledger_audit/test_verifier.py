"""The ledger verifier detects and names each kind of tampering.

Journals (ledger entries) are grouped in hash-chained blocks. A block stores its journals' ids
(``names``), fingerprints (``marks``) and the previous block's digest. ``three_blocks()`` is the
list a, b, block 1, c, block 2, d, e, f, block 3; BLOCK[n] is block n's id. A seal is a
checkpoint: (label, chain, block number, block digest). ``faults`` returns the verifier's
messages.
"""

from collections.abc import Callable, Iterable
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.hours.core.ledger.domain.blocks import (
    Block,
    Head,
    block_id,
    block_journal_ids,
    build_next_block,
    journal_digest,
)
from services.hours.oversight.ledger_audit.domain import LedgerVerifier, group_expected_digests

AT = datetime(2026, 5, 3, 12, 0, 0, 123_000, tzinfo=UTC)
CHAIN = "record:0"
Ledger = list[tuple[str, Any]]
"""(id, bytes) of a journal, (id, block) of a block, in the order they were written."""


def build_ledger(batches: Iterable[Iterable[str]], chain: str = CHAIN) -> Ledger:
    """Build a ledger with one block for each batch of journal ids."""
    ledger: Ledger = []
    head = Head()
    for number, batch in enumerate(batches):
        ids = list(batch)
        stored = [f"journal {key}".encode() for key in ids]
        block = build_next_block(head, chain, ids, [journal_digest(raw) for raw in stored], AT)
        ledger += [*zip(ids, stored, strict=True), (block["_id"], block)]
        head = Head(number + 1, block["digest"])
    return ledger


def faults(ledger: Ledger, *seal: tuple[str, str, int, bytes]) -> list[str]:
    verifier = LedgerVerifier(group_expected_digests(*seal))
    messages: list[str] = []
    for key, record in ledger:
        if isinstance(record, bytes):
            verifier.add_journal(key, journal_digest(record))
        else:
            messages += verifier.check_block(record)
    return [*messages, *verifier.finish()]


def three_blocks() -> Ledger:
    return build_ledger([["a", "b"], ["c"], ["d", "e", "f"]])


def block(ledger: Ledger, number: int) -> Block:
    return next(record for key, record in ledger if key == block_id(CHAIN, number))


BLOCK = [block_id(CHAIN, number) for number in range(5)]


def tamper(ledger: Ledger) -> None:
    ledger[1] = ("b", b"another")


def forge(ledger: Ledger) -> None:
    ledger.insert(4, ("z", b"forged"))


def rewrite(ledger: Ledger) -> None:
    """Rebuild a block over a changed journal, so that only the next block's link is wrong."""
    ids, stored = ["c"], [b"another"]
    ledger[3] = ("c", stored[0])
    digests = [journal_digest(raw) for raw in stored]
    before = block(ledger, 1)
    ledger[4] = (BLOCK[2], build_next_block(Head(1, before["digest"]), CHAIN, ids, digests, AT))


def change_time(ledger: Ledger) -> None:
    block(ledger, 3)["at"] = AT + timedelta(seconds=1)


def corrupt_ids(ledger: Ledger) -> None:
    block(ledger, 2)["names"] = b"nothing"


@pytest.mark.parametrize(
    ("corrupt", "messages"),
    [
        (lambda ledger: None, []),
        (tamper, [f"journal b was changed after block {BLOCK[1]} was written"]),
        (lambda ledger: ledger.pop(0), [f"journal a is missing from block {BLOCK[1]}"]),
        (forge, ["journal z is not in any block"]),
        (rewrite, [f"block {BLOCK[3]} does not follow {BLOCK[2]}"]),
        (change_time, [f"block {BLOCK[3]} was changed"]),
        (lambda ledger: block(ledger, 3).update(count=2), [f"block {BLOCK[3]} was changed"]),
        (lambda ledger: block(ledger, 3).update(marks=bytes(12)),
         [f"block {BLOCK[3]} was changed"]),
        (lambda ledger: block(ledger, 3).update(previous="x"),
         [f"block {BLOCK[3]} was changed: it cannot be read",
          "journal d is not in any block", "journal e is not in any block",
          "journal f is not in any block"]),
        (corrupt_ids, [f"block {BLOCK[2]} was changed: it cannot be read",
                f"block {BLOCK[2]} is missing", "journal c is not in any block"]),
        (lambda ledger: ledger.pop(4),
         [f"block {BLOCK[2]} is missing", "journal c is not in any block"]),
        (lambda ledger: block(ledger, 2).update(chain="record:1"),
         [f"block {BLOCK[2]} claims to be number 2 of record:1", f"block {BLOCK[2]} was changed",
          f"block {BLOCK[2]} is missing", "block page:record:1:000000000001 is missing"]),
    ],
)  # fmt: skip
def test_verifier_names_each_kind_of_tampering(
    corrupt: Callable[[Ledger], None], messages: list[str]
) -> None:
    ledger = three_blocks()
    corrupt(ledger)
    assert faults(ledger) == messages


def test_seal_reveals_a_deleted_last_block() -> None:
    ledger = three_blocks()
    seal = ("the seal of 2026-05-03", CHAIN, 3, block(ledger, 3)["digest"])
    assert faults(ledger, seal) == []
    missing = [f"block {BLOCK[3]} is missing: the seal of 2026-05-03 names it"]
    assert faults(ledger[:5], seal) == missing


def test_seal_reveals_a_rewritten_chain() -> None:
    seal = ("the seal of 2026-05-03", CHAIN, 3, block(three_blocks(), 3)["digest"])
    assert faults(build_ledger([["a", "b"], ["c"], ["d", "e", "g"]]), seal) == [
        f"block {BLOCK[3]} is not the one that the seal of 2026-05-03 names"
    ]


@given(st.permutations(range(9)), st.booleans())
def test_result_does_not_depend_on_read_order(order: list[int], sound: bool) -> None:
    ledger = three_blocks()
    if not sound:
        tamper(ledger)
    mixed = [ledger[place] for place in order]
    assert faults(mixed) == faults(ledger)


def test_interleaved_chains_are_verified_independently() -> None:
    first, other = three_blocks(), build_ledger([["x"], ["y"]], "record:web")
    mixed = [*first[:2], *other, *first[2:]]
    assert faults(mixed) == []
    assert [block_journal_ids(entry) for _, entry in mixed if isinstance(entry, dict)] == [
        ["x"], ["y"], ["a", "b"], ["c"], ["d", "e", "f"],
    ]  # fmt: skip


def test_block_time_is_truncated_to_milliseconds() -> None:
    at = AT + timedelta(microseconds=789)
    assert build_next_block(Head(), CHAIN, ["a"], [journal_digest(b"a")], at)["at"] == AT
