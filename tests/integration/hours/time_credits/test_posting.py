"""Posting time-credit journals is atomic, idempotent and safe under concurrency.

A journal moves minutes between wallets: ``earn(id, minutes)`` from MINTED to a volunteer, and
``donate(id, minutes)`` from a volunteer to POOL. LI (the default) and WANG are volunteers'
wallets. ``post`` writes journals in one transaction, with one block of the ledger's hash chain,
and returns the ids that were new.
"""

import contextlib
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.blocks import block_journal_ids
from services.hours.core.time_credits.domain.journals import (
    TimeCreditJournal,
    build_time_credit_journal,
)
from services.hours.core.time_credits.domain.refusals import InsufficientBalance, WalletFrozen
from services.hours.core.time_credits.operations.posting import post_time_credits
from shared.storage.mongo import Busy
from tests.integration.hours.service import AT, HoursService

LI, WANG, POOL, MINTED = "volunteer:li", "volunteer:wang", "pool:a", "minted:a:2026-05"


def earn(key: str, minutes: int, wallet: str = LI) -> TimeCreditJournal:
    return build_time_credit_journal(
        f"earn:{key}", "earn", {wallet: minutes, MINTED: -minutes}, at=AT, refers=key
    )


def donate(key: str, minutes: int, wallet: str = LI) -> TimeCreditJournal:
    return build_time_credit_journal(
        f"donate:{key}", "donate", {wallet: -minutes, POOL: minutes}, at=AT
    )


def commit(service: HoursService, work):
    """Run a transaction, and repeat it when it is refused as busy, as a client does.

    How many of a crowd are refused depends on the machine's speed. What is written does not.
    """
    for _ in range(10):
        with contextlib.suppress(Busy):
            return service.store.transaction(work)
    raise AssertionError("The transaction was refused as busy ten times.")


def post(service: HoursService, *journals: TimeCreditJournal, **more: Any) -> list[str]:
    def write(session: ClientSession) -> list[str]:
        written = post_time_credits(journals, store=service.store, session=session, at=AT, **more)
        return [journal["_id"] for journal in written]

    return commit(service, write)


def freeze(service: HoursService) -> None:
    def write(session: ClientSession) -> None:
        service.store.wallets.freeze(LI, by="auditor", at=AT, reason="核查", session=session)

    commit(service, write)


def minutes(service: HoursService) -> dict[str, int]:
    rows = service.database["purses"].find({"minutes": {"$exists": True}})
    return {row["_id"]: row["minutes"] for row in rows}


def blocks(service: HoursService) -> list[dict[str, Any]]:
    return list(service.database["currency_journals"].find({"kind": "page"}).sort("_id", 1))


def test_journals_wallets_and_their_block_are_written_together(service: HoursService) -> None:
    assert post(service, earn("1", 90), donate("1", 30)) == ["earn:1", "donate:1"]
    assert minutes(service) == {LI: 60, POOL: 30, MINTED: -90}
    wallet = service.store.wallets.find(LI)
    assert (wallet["earned"], wallet["spent"], wallet["journals"]) == (90, 30, 2)
    [block] = blocks(service)
    assert (block_journal_ids(block), block["number"]) == (["earn:1", "donate:1"], 1)
    head = service.database["purses"].find_one({"_id": "chain:currency:0"})
    assert head == {"_id": "chain:currency:0", "number": 1, "digest": block["digest"]}


def test_each_block_holds_the_digest_of_the_previous_one(service: HoursService) -> None:
    for number in range(3):
        post(service, earn(f"{number}", 10))
    chain = blocks(service)
    assert [block["number"] for block in chain] == [1, 2, 3]
    assert [block["previous"] for block in chain[1:]] == [block["digest"] for block in chain[:-1]]
    assert chain[0]["previous"] == bytes(32)


def test_duplicate_journals_are_written_once(service: HoursService) -> None:
    batch = [earn("1", 90), donate("1", 30), donate("1", 30)]
    post(service, *batch)
    assert post(service, *batch) == []
    assert post(service, *batch, donate("2", 10)) == ["donate:2"]
    assert minutes(service)[LI] == 50
    assert len(blocks(service)) == 2
    assert post(service) == []


def test_refused_batch_writes_nothing(service: HoursService) -> None:
    post(service, earn("1", 90))
    with pytest.raises(InsufficientBalance):
        post(service, donate("1", 60), earn("9", 5, WANG), donate("2", 60))
    assert minutes(service) == {LI: 90, MINTED: -90}
    assert len(blocks(service)) == 1


def test_frozen_wallet_cannot_spend_until_unfrozen(service: HoursService) -> None:
    post(service, earn("1", 90))
    service.store.transaction(
        lambda session: service.store.wallets.freeze(
            LI, by="auditor", at=AT, reason="核查", session=session
        )
    )
    with pytest.raises(WalletFrozen):
        post(service, donate("1", 30))
    post(service, earn("2", 10))
    assert service.store.wallets.find(LI)["frozen"] == {"by": "auditor", "at": AT, "reason": "核查"}
    service.store.transaction(lambda session: service.store.wallets.unfreeze(LI, session))
    post(service, donate("1", 30))
    assert minutes(service)[LI] == 70


def test_empty_wallet_can_be_frozen(service: HoursService) -> None:
    service.store.transaction(
        lambda session: service.store.wallets.freeze(
            LI, by="auditor", at=AT, reason="核查", session=session
        )
    )
    post(service, earn("1", 90))
    with pytest.raises(WalletFrozen):
        post(service, donate("1", 30))


def test_concurrent_spends_never_overdraw(service: HoursService) -> None:
    """Of 60 concurrent spends of 30 from 600 minutes, exactly 20 succeed."""
    post(service, earn("1", 600))

    def spend(number: int) -> str:
        try:
            return f"written {post(service, donate(f'{number}', 30))}"
        except InsufficientBalance:
            return "too low"

    with ThreadPoolExecutor(60) as threads:
        responses = list(threads.map(spend, range(60)))
    assert responses.count("too low") == 40
    assert minutes(service) == {LI: 0, POOL: 600, MINTED: -600}
    assert service.database["currency_journals"].count_documents({"kind": "donate"}) == 20


@pytest.mark.slow
def test_concurrent_duplicate_spends_and_a_freeze_keep_the_ledger_balanced(
    service: HoursService,
) -> None:
    """Each spend is sent twice, and the wallet is frozen midway."""
    post(service, earn("1", 500))
    amounts = [7, 11, 13, 40, 90]

    def spend(number: int) -> None:
        if number == 50:
            freeze(service)
        with contextlib.suppress(InsufficientBalance, WalletFrozen):
            post(service, donate(f"{number % 60}", amounts[number % 5]))

    with ThreadPoolExecutor(24) as threads:
        list(threads.map(spend, range(120)))
    current_balances = minutes(service)
    written = service.database["currency_journals"].find({"kind": "donate"})
    spent = sum(row["lines"][1]["minutes"] for row in written)
    assert current_balances[LI] == 500 - spent >= 0
    assert sum(current_balances.values()) == 0
    names = [name for block in blocks(service) for name in block_journal_ids(block)]
    assert (
        len(names)
        == len(set(names))
        == service.database["currency_journals"].count_documents({"kind": {"$ne": "page"}})
    )
