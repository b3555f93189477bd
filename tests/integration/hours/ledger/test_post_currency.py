"""The one road into the currency's book, over a real MongoDB."""

import contextlib
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from pymongo.client_session import ClientSession

from services.hours.ledger.domain.blocks import block_journal_ids
from services.hours.time_credits.domain.journals import TimeCreditJournal, build_time_credit_journal
from services.hours.time_credits.domain.refusals import InsufficientBalance, WalletFrozen
from services.hours.time_credits.operations import post_time_credits
from tests.integration.hours.conftest import AT, Bank

LI, WANG, POOL, MINTED = "volunteer:li", "volunteer:wang", "pool:a", "minted:a:2026-05"


def earn(key: str, minutes: int, wallet: str = LI) -> TimeCreditJournal:
    return build_time_credit_journal(
        f"earn:{key}", "earn", {wallet: minutes, MINTED: -minutes}, at=AT, refers=key
    )


def donate(key: str, minutes: int, wallet: str = LI) -> TimeCreditJournal:
    return build_time_credit_journal(
        f"donate:{key}", "donate", {wallet: -minutes, POOL: minutes}, at=AT
    )


def post(bank: Bank, *journals: TimeCreditJournal, **more: Any) -> list[str]:
    def write(session: ClientSession) -> list[str]:
        written = post_time_credits(journals, store=bank.store, session=session, at=AT, **more)
        return [one["_id"] for one in written]

    return bank.store.transaction(write)


def freeze(bank: Bank) -> None:
    def write(session: ClientSession) -> None:
        bank.store.wallets.freeze(LI, by="auditor", at=AT, reason="核查", session=session)

    bank.store.transaction(write)


def minutes(bank: Bank) -> dict[str, int]:
    rows = bank.database["purses"].find({"minutes": {"$exists": True}})
    return {row["_id"]: row["minutes"] for row in rows}


def blocks(bank: Bank) -> list[dict[str, Any]]:
    return list(bank.database["currency_journals"].find({"kind": "page"}).sort("_id", 1))


def test_journals_wallets_and_their_block_are_written_together(bank: Bank) -> None:
    assert post(bank, earn("1", 90), donate("1", 30)) == ["earn:1", "donate:1"]
    assert minutes(bank) == {LI: 60, POOL: 30, MINTED: -90}
    wallet = bank.store.wallets.find(LI)
    assert (wallet["earned"], wallet["spent"], wallet["journals"]) == (90, 30, 2)
    [block] = blocks(bank)
    assert (block_journal_ids(block), block["number"]) == (["earn:1", "donate:1"], 1)
    head = bank.database["purses"].find_one({"_id": "chain:currency:0"})
    assert head == {"_id": "chain:currency:0", "number": 1, "digest": block["digest"]}


def test_each_block_names_the_one_before(bank: Bank) -> None:
    for number in range(3):
        post(bank, earn(f"{number}", 10))
    found = blocks(bank)
    assert [one["number"] for one in found] == [1, 2, 3]
    assert [one["previous"] for one in found[1:]] == [one["digest"] for one in found[:-1]]
    assert found[0]["previous"] == bytes(32)


def test_repeats_are_harmless(bank: Bank) -> None:
    batch = [earn("1", 90), donate("1", 30), donate("1", 30)]
    post(bank, *batch)
    assert post(bank, *batch) == []
    assert post(bank, *batch, donate("2", 10)) == ["donate:2"]
    assert minutes(bank)[LI] == 50
    assert len(blocks(bank)) == 2
    assert post(bank) == []


def test_a_refusal_leaves_nothing_half_done(bank: Bank) -> None:
    post(bank, earn("1", 90))
    with pytest.raises(InsufficientBalance):
        post(bank, donate("1", 60), earn("9", 5, WANG), donate("2", 60))
    assert minutes(bank) == {LI: 90, MINTED: -90}
    assert len(blocks(bank)) == 1


def test_a_frozen_wallet_gives_nothing_until_it_is_opened(bank: Bank) -> None:
    post(bank, earn("1", 90))
    bank.store.transaction(
        lambda session: bank.store.wallets.freeze(
            LI, by="auditor", at=AT, reason="核查", session=session
        )
    )
    with pytest.raises(WalletFrozen):
        post(bank, donate("1", 30))
    post(bank, earn("2", 10))
    assert bank.store.wallets.find(LI)["frozen"] == {"by": "auditor", "at": AT, "reason": "核查"}
    bank.store.transaction(lambda session: bank.store.wallets.unfreeze(LI, session))
    post(bank, donate("1", 30))
    assert minutes(bank)[LI] == 70


def test_a_wallet_may_be_frozen_before_anything_is_in_it(bank: Bank) -> None:
    bank.store.transaction(
        lambda session: bank.store.wallets.freeze(
            LI, by="auditor", at=AT, reason="核查", session=session
        )
    )
    post(bank, earn("1", 90))
    with pytest.raises(WalletFrozen):
        post(bank, donate("1", 30))


def test_a_spend_never_overdraws(bank: Bank) -> None:
    """60 at once, each for 30 of 600 minutes: exactly 20 are written, however they meet."""
    post(bank, earn("1", 600))

    def spend(number: int) -> str:
        try:
            return f"written {post(bank, donate(f'{number}', 30))}"
        except InsufficientBalance:
            return "too low"

    with ThreadPoolExecutor(60) as threads:
        answers = list(threads.map(spend, range(60)))
    assert answers.count("too low") == 40
    assert minutes(bank) == {LI: 0, POOL: 600, MINTED: -600}
    assert bank.database["currency_journals"].count_documents({"kind": "donate"}) == 20


def test_parallel_spends_of_different_sizes_repeats_and_a_freeze(bank: Bank) -> None:
    """Each is sent twice at once, while the wallet is frozen in the middle."""
    post(bank, earn("1", 500))
    amounts = [7, 11, 13, 40, 90]

    def spend(number: int) -> None:
        if number == 50:
            freeze(bank)
        with contextlib.suppress(InsufficientBalance, WalletFrozen):
            post(bank, donate(f"{number % 60}", amounts[number % 5]))

    with ThreadPoolExecutor(24) as threads:
        list(threads.map(spend, range(120)))
    kept = minutes(bank)
    written = bank.database["currency_journals"].find({"kind": "donate"})
    spent = sum(row["lines"][1]["minutes"] for row in written)
    assert kept[LI] == 500 - spent >= 0
    assert sum(kept.values()) == 0
    names = [name for block in blocks(bank) for name in block_journal_ids(block)]
    assert (
        len(names)
        == len(set(names))
        == bank.database["currency_journals"].count_documents({"kind": {"$ne": "page"}})
    )
