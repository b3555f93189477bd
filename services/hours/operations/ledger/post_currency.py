"""Post time-credit journals. All writes to the time-credit ledger go through this module.

A journal is one double-entry ledger record. Time credits (``currency`` in code) are spendable
minutes earned by volunteering. A purse is a time-credit wallet.
"""

from collections.abc import Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.domain.ledger.currency import CurrencyJournal
from services.hours.domain.ledger.wallet_deltas import forwarding_journals, validated_deltas
from services.hours.store import Store
from shared.contracts.envelope import Event

MAX_BATCH_SIZE = 5_000


def post_currency(
    journals: Sequence[CurrencyJournal],
    *,
    store: Store,
    session: ClientSession,
    at: datetime,
    events: Sequence[Event] = (),
) -> list[CurrencyJournal]:
    """Write and return the journals not yet stored, in the caller's transaction.

    Takes four round trips. Duplicates are skipped by ``_id``; ``events`` are published only if
    something is written. Debits are checked within the transaction, so concurrent debits of a
    wallet conflict and the later one is retried. Raises InsufficientBalance, WalletFrozen,
    TeamMayOnlyDonate, or ValueError if the batch is too large.
    """
    if len(journals) > MAX_BATCH_SIZE:
        raise ValueError(f"{len(journals)} journals in one batch")
    batch: dict[str, CurrencyJournal] = {}
    for journal in journals:
        batch.setdefault(journal["_id"], journal)
    existing_ids = store.time_credit_journals.existing_ids(list(batch), session) if batch else set()
    fresh = [journal for key, journal in batch.items() if key not in existing_ids]
    if not fresh:
        return []
    names = {line["purse"] for journal in fresh for line in journal["lines"]}
    wallets = store.wallets.get_many(sorted(names), session)
    fresh += forwarding_journals(fresh, wallets)
    deltas = validated_deltas(fresh, wallets)
    block = store.time_credit_journals.append(fresh, wallets, events, at, session)
    store.wallets.add(deltas, block, session)
    return fresh
