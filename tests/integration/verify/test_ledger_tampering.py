"""Verification reports direct changes to journals, blocks, checkpoints and balances.

``sealed_dataset`` holds the hours ledger ("record") and the time-credit ledger ("currency").
Their journals (entries) are hash-chained in blocks (ids "page:..."), with signed daily
checkpoints ("seals"). LI is a volunteer's wallet in "purses", which earned 120 minutes and
donated 105. ``change``, ``insert`` and ``remove`` take a collection and return a function that
tampers with it.
"""

from collections.abc import Callable
from datetime import timedelta

import pytest

from deploy.verify import chain, currency, ledger
from deploy.verify.findings import Finding
from deploy.verify.readers import snapshot_of
from services.hours.core.time_credits.domain.journals import build_earning
from services.hours.store import Store
from shared.storage.mongo import Document
from tests.integration.verify.dataset import ORGANISATION, PEOPLE, START, Dataset
from tests.integration.verify.ledgers import (
    LI,
    Tampering,
    build_donation,
    change,
    insert,
    post,
    remove,
)

CHECKS: dict[str, Callable[[Dataset], list[Finding]]] = {
    "chained": lambda dataset: chain.check_hash_chains(dataset.databases),
    "earned": lambda dataset: currency.check_earnings(dataset.databases),
    "balanced": lambda dataset: currency.check_zero_sums(dataset.databases),
    "recounted": lambda dataset: currency.check_balances(dataset.databases),
    "record balanced": lambda dataset: ledger.check_zero_sums(dataset.databases),
    "record recounted": lambda dataset: ledger.check_balances(dataset.databases),
}
FIRST = "page:currency:0:000000000001"


def faults_by_check(dataset: Dataset) -> dict[str, list[str]]:
    results = {name: [finding.what for finding in check(dataset)] for name, check in CHECKS.items()}
    return {name: faults for name, faults in results.items() if faults}


def test_intact_ledgers_verify_and_a_snapshot_ignores_later_changes(
    sealed_dataset: Dataset,
) -> None:
    assert faults_by_check(sealed_dataset) == {}
    with snapshot_of(sealed_dataset.databases) as snapshot:
        before = chain.check_hash_chains(snapshot) + currency.check_balances(snapshot)
        sealed_dataset.databases.hours["purses"].update_one({"_id": LI}, {"$inc": {"minutes": 1}})
        assert before == currency.check_balances(snapshot) == []
    assert currency.check_balances(sealed_dataset.databases) != []


def truncate_ledger(dataset: Dataset) -> None:
    """Truncate the time-credit ledger after its first block, and adjust its head and wallets."""
    hours = dataset.databases.hours
    donations = {"_id": {"$in": ["donate:1", "donate:2"]}}
    hours["currency_journals"].delete_many(donations)
    hours["currency_journals"].delete_one({"_id": {"$regex": "^earn_reversal"}})
    hours["currency_journals"].delete_many({"number": {"$gt": 1}})
    page = hours["currency_journals"].find_one({"_id": FIRST}) or {}
    head = {"number": 1, "digest": page["digest"]}
    hours["purses"].update_one({"_id": "chain:currency:0"}, {"$set": head})
    hours["purses"].delete_one({"_id": f"pool:{ORGANISATION}"})
    balance = {"minutes": 120, "journals": 1, "earned": 120, "spent": 0}
    hours["purses"].update_many({"_id": {"$regex": "^volunteer"}}, {"$set": balance})
    minted = {"minutes": -480, "journals": 4, "earned": -480}
    hours["purses"].update_many({"_id": {"$regex": "^minted"}}, {"$set": minted})


def earn_twice(dataset: Dataset) -> None:
    store = Store(dataset.databases.hours)
    again = build_earning(store.journals.find(f"{dataset.attended[0]}-000") or {}, 120, START)
    post(store, again | {"_id": "earn:again"})


def earn_from_nothing(dataset: Dataset) -> None:
    credit: Document = {
        "_id": "ghost-000",
        "volunteer_id": PEOPLE[0],
        "lines": [{}, {"account": f"issued:{ORGANISATION}:2026-11"}],
    }
    post(Store(dataset.databases.hours), build_earning(credit, 120, START))


def earn_for_another(dataset: Dataset) -> None:
    store = Store(dataset.databases.hours)
    dataset.databases.hours["currency_journals"].delete_many({})
    dataset.databases.hours["purses"].delete_many({})
    dataset.databases.hours["seals"].delete_many({})
    credit = store.journals.find(f"{dataset.attended[0]}-000") or {}
    post(store, build_earning({**credit, "volunteer_id": PEOPLE[1]}, 120, START))


TWICE = "has an ID that does not match its credit: it may have earned twice"
DAY_1, DAY_2 = "currency:0:2026-11-21", "currency:0:2026-11-22"


@pytest.mark.parametrize(
    ("tamper", "checks", "message"),
    [
        (change("currency_journals", "donate:1", by="x" * 24), {"chained"},
         "journal donate:1 was changed after block page:currency:0:000000000002 was written"),
        (remove("currency_journals", "donate:2"), {"chained", "recounted"},
         "journal donate:2 is missing from block page:currency:0:000000000003"),
        (insert("currency_journals", build_donation("forged", 1)), {"chained", "recounted"},
         "journal donate:forged is not in any block"),
        (change("currency_journals", FIRST, at=START + timedelta(hours=1)), {"chained"},
         f"block {FIRST} was changed"),
        (change("purses", LI, minutes=5_000), {"balanced", "recounted"},
         f"wallet {LI} has 5000 minutes, its journals 15"),
        (change("purses", LI, spent=0), {"recounted"},
         f"wallet {LI} has 0 spent, its journals 105"),
        (change("purses", "chain:currency:0", number=9), {"chained"},
         "block page:currency:0:000000000009 is missing: its head names it"),
        (change("purses", "chain:currency:0", number=1), {"chained"},
         "chain currency:0 goes on to block 3, but its head is at 1"),
        (truncate_ledger, {"chained"},
         "block page:currency:0:000000000002 is missing: the seal of 2026-11-22 names it"),
        (change("seals", DAY_1, journals=99), {"chained"}, f"seal {DAY_1} was changed"),
        (remove("seals", DAY_1), {"chained"},
         f"seal {DAY_2} does not follow the one before: one is missing, or was changed"),
        (change("seals", DAY_2, signature=bytes(64)), {"chained"},
         f"seal {DAY_2} has an invalid signature"),
        (change("seals", DAY_2, key_id=None), {"chained"}, f"seal {DAY_2} is not signed"),
        (change("seals", DAY_2, key_id="f" * 16), {"chained"},
         f"seal {DAY_2} is signed with an unknown key: {'f' * 16}"),
        (earn_twice, {"earned"},
         f"currency journal earn:again {TWICE}"),
        (earn_from_nothing, {"earned"},
         "currency journal earn:ghost-000 refers to ghost-000, which is not a credit"),
    ],
)  # fmt: skip
def test_tampering_is_reported_by_the_matching_checks(
    sealed_dataset: Dataset, tamper: Tampering, checks: set[str], message: str
) -> None:
    tamper(sealed_dataset)
    faults = faults_by_check(sealed_dataset)
    assert set(faults) == checks
    assert message in [fault for messages in faults.values() for fault in messages]


def test_an_earning_for_the_wrong_volunteer_is_reported(sealed_dataset: Dataset) -> None:
    earn_for_another(sealed_dataset)
    [fault] = faults_by_check(sealed_dataset)["earned"]
    assert "which do not match its credit" in fault


def test_a_tampered_hours_journal_is_reported(sealed_dataset: Dataset) -> None:
    key = f"{sealed_dataset.attended[0]}-000"
    change("journals", key, checked_in_by="roll_call")(sealed_dataset)
    page = "page:record:0:000000000001"
    assert faults_by_check(sealed_dataset) == {
        "chained": [f"journal {key} was changed after block {page} was written"]
    }
