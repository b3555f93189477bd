"""Blocks prove their journals: each way to cheat is found and named."""

from collections.abc import Callable, Iterable
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.hours.audit.domain import LedgerVerifier, group_expected_digests
from services.hours.ledger.domain.blocks import (
    Block,
    Head,
    block_id,
    block_journal_ids,
    build_next_block,
    journal_digest,
)

AT = datetime(2026, 5, 3, 12, 0, 0, 123_000, tzinfo=UTC)
CHAIN = "record:0"
Book = list[tuple[str, Any]]
"""(id, bytes) of a journal, (id, block) of a block, in the order they were written."""


def written(lots: Iterable[Iterable[str]], chain: str = CHAIN) -> Book:
    """A book of these journals, a block a lot."""
    book: Book = []
    head = Head()
    for number, lot in enumerate(lots):
        ids = list(lot)
        stored = [f"journal {one}".encode() for one in ids]
        block = build_next_block(head, chain, ids, [journal_digest(one) for one in stored], AT)
        book += [*zip(ids, stored, strict=True), (block["_id"], block)]
        head = Head(number + 1, block["digest"])
    return book


def faults(book: Book, *said: tuple[str, str, int, bytes]) -> list[str]:
    proof = LedgerVerifier(group_expected_digests(*said))
    found: list[str] = []
    for key, one in book:
        if isinstance(one, bytes):
            proof.add_journal(key, journal_digest(one))
        else:
            found += proof.check_block(one)
    return [*found, *proof.finish()]


def three() -> Book:
    return written([["a", "b"], ["c"], ["d", "e", "f"]])


def block(book: Book, number: int) -> Block:
    return next(one for key, one in book if key == block_id(CHAIN, number))


BLOCK = [block_id(CHAIN, number) for number in range(5)]


def tamper(book: Book) -> None:
    book[1] = ("b", b"another")


def forge(book: Book) -> None:
    book.insert(4, ("z", b"forged"))


def rewrite(book: Book) -> None:
    """A block made anew over a changed journal: its own digest is right, the next one's is not."""
    ids, stored = ["c"], [b"another"]
    book[3] = ("c", stored[0])
    digests = [journal_digest(one) for one in stored]
    before = block(book, 1)
    book[4] = (BLOCK[2], build_next_block(Head(1, before["digest"]), CHAIN, ids, digests, AT))


def swap(book: Book) -> None:
    block(book, 3)["at"] = AT + timedelta(seconds=1)


def blur(book: Book) -> None:
    block(book, 2)["names"] = b"nothing"


@pytest.mark.parametrize(
    ("cheat", "found"),
    [
        (lambda book: None, []),
        (tamper, [f"journal b was changed after block {BLOCK[1]} was written"]),
        (lambda book: book.pop(0), [f"journal a is missing from block {BLOCK[1]}"]),
        (forge, ["journal z is not in any block"]),
        (rewrite, [f"block {BLOCK[3]} does not follow {BLOCK[2]}"]),
        (swap, [f"block {BLOCK[3]} was changed"]),
        (lambda book: block(book, 3).update(count=2), [f"block {BLOCK[3]} was changed"]),
        (lambda book: block(book, 3).update(marks=bytes(12)), [f"block {BLOCK[3]} was changed"]),
        (lambda book: block(book, 3).update(previous="x"),
         [f"block {BLOCK[3]} was changed: it cannot be read",
          "journal d is not in any block", "journal e is not in any block",
          "journal f is not in any block"]),
        (blur, [f"block {BLOCK[2]} was changed: it cannot be read",
                f"block {BLOCK[2]} is missing", "journal c is not in any block"]),
        (lambda book: book.pop(4),
         [f"block {BLOCK[2]} is missing", "journal c is not in any block"]),
        (lambda book: block(book, 2).update(chain="record:1"),
         [f"block {BLOCK[2]} claims to be number 2 of record:1", f"block {BLOCK[2]} was changed",
          f"block {BLOCK[2]} is missing", "block page:record:1:000000000001 is missing"]),
    ],
)  # fmt: skip
def test_verifier_names_each_kind_of_tampering(cheat: Callable[[Book], None], found: list[str]) -> None:
    book = three()
    cheat(book)
    assert faults(book) == found


def test_seal_reveals_a_deleted_last_block() -> None:
    book = three()
    said = ("the seal of 2026-05-03", CHAIN, 3, block(book, 3)["digest"])
    assert faults(book, said) == []
    missing = [f"block {BLOCK[3]} is missing: the seal of 2026-05-03 names it"]
    assert faults(book[:5], said) == missing


def test_seal_reveals_a_rewritten_chain() -> None:
    said = ("the seal of 2026-05-03", CHAIN, 3, block(three(), 3)["digest"])
    assert faults(written([["a", "b"], ["c"], ["d", "e", "g"]]), said) == [
        f"block {BLOCK[3]} is not the one that the seal of 2026-05-03 names"
    ]


@given(st.permutations(range(9)), st.booleans())
def test_result_does_not_depend_on_read_order(order: list[int], sound: bool) -> None:
    book = three()
    if not sound:
        tamper(book)
    mixed = [book[place] for place in order]
    assert faults(mixed) == faults(book)


def test_interleaved_chains_are_verified_independently() -> None:
    one, other = three(), written([["x"], ["y"]], "record:web")
    mixed = [*one[:2], *other, *one[2:]]
    assert faults(mixed) == []
    assert [block_journal_ids(entry) for _, entry in mixed if isinstance(entry, dict)] == [
        ["x"], ["y"], ["a", "b"], ["c"], ["d", "e", "f"],
    ]  # fmt: skip


def test_block_time_is_truncated_to_milliseconds() -> None:
    at = AT + timedelta(microseconds=789)
    assert build_next_block(Head(), CHAIN, ["a"], [journal_digest(b"a")], at)["at"] == AT
