"""A history for both ledgers of the dataset, and ways to tamper with it."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.core.time_credits.domain.journals import (
    build_earning,
    build_earning_reversal,
    build_time_credit_journal,
    pool_wallet,
    volunteer_wallet,
)
from services.hours.core.time_credits.operations.posting import post_time_credits
from services.hours.oversight.ledger_audit.operations import seal_books
from services.hours.store import Store
from shared.storage.mongo import Document
from tests.integration.verify.dataset import ORGANISATION, PEOPLE, START, Dataset
from tests.support.contexts import make_context
from tests.unit.hours.attendances import ZONE

LI = volunteer_wallet(PEOPLE[0])
Tampering = Callable[[Dataset], None]


def write_history(dataset: Dataset) -> None:
    """Post four earnings, a reversal and donations, with two checkpoints and two later blocks."""
    dataset.databases.hours["organisations"].insert_one({"_id": ORGANISATION, "parent_id": None})
    store = Store(dataset.databases.hours, {1: bytes(32)})
    credits_ = [store.journals.find(f"{key}-000") or {} for key in dataset.attended]
    earns = [build_earning(credit, 120, START) for credit in credits_]
    post(store, *earns)
    seal_books(context=make_context(store=store, clock=lambda: START, zone=ZONE))
    post(store, build_earning_reversal(earns[3], "没有来", START), build_donation("1", 100))
    dataset.attend(PEOPLE[1], START + timedelta(days=2))
    seal_books(
        context=make_context(store=store, clock=lambda: START + timedelta(days=1), zone=ZONE)
    )
    post(store, build_donation("2", 5))
    dataset.attend(PEOPLE[2], START + timedelta(days=3))


def build_donation(key: str, minutes: int) -> Document:
    """Build a donation from LI's wallet, which earns 120 minutes and donates 105 in all."""
    lines = {LI: -minutes, pool_wallet(ORGANISATION): minutes}
    return build_time_credit_journal(f"donate:{key}", "donate", lines, at=START)


def post(store: Store, *journals: Document) -> None:
    def write(session: ClientSession) -> None:
        assert post_time_credits(journals, store=store, session=session, at=START)

    store.transaction(write)


def change(collection: str, key: str, **fields: Any) -> Tampering:
    """Return a tampering that sets fields of a document in the hours database."""

    def tamper(dataset: Dataset) -> None:
        result = dataset.databases.hours[collection].update_one({"_id": key}, {"$set": fields})
        assert result.modified_count == 1

    return tamper


def remove(collection: str, *keys: str) -> Tampering:
    """Return a tampering that deletes documents from the hours database."""

    def tamper(dataset: Dataset) -> None:
        result = dataset.databases.hours[collection].delete_many({"_id": {"$in": list(keys)}})
        assert result.deleted_count == len(keys)

    return tamper


def insert(collection: str, document: Document) -> Tampering:
    """Return a tampering that inserts a document into the hours database."""

    def tamper(dataset: Dataset) -> None:
        dataset.databases.hours[collection].insert_one(dict(document))

    return tamper
