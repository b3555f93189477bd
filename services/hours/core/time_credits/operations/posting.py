"""Write to the time-credit ledger, and build the journals that credited hours earn.

All writes go through ``post_time_credits``. A journal's id is derived from its cause, as in
"earn:<hours journal id>", so posting it again does nothing.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.imported import ImportedJournal
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.time_credits.domain.balances import forwarding_journals, validated_deltas
from services.hours.core.time_credits.domain.journals import (
    TimeCreditJournal,
    build_cap_donation,
    build_earning,
    build_earning_reversal,
    minutes_over_cap,
    volunteer_wallet,
)
from services.hours.store import Store
from shared.contracts.envelope import Event

MAX_BATCH_SIZE = 5_000


def post_time_credits(
    journals: Sequence[TimeCreditJournal],
    *,
    store: Store,
    session: ClientSession,
    at: datetime,
    events: Sequence[Event] = (),
) -> list[TimeCreditJournal]:
    """Write and return the journals not yet stored, in the caller's transaction.

    Takes four round trips. Duplicates are skipped by ``_id``; ``events`` are published only if
    something is written. Debits are checked within the transaction, so concurrent debits of a
    wallet conflict and the later one is retried. Raises InsufficientBalance, WalletFrozen,
    TeamMayOnlyDonate, or ValueError if the batch is too large.
    """
    if len(journals) > MAX_BATCH_SIZE:
        raise ValueError(f"{len(journals)} journals in one batch")
    batch: dict[str, TimeCreditJournal] = {}
    for journal in journals:
        batch.setdefault(journal["_id"], journal)
    existing_ids = store.time_credit_journals.existing_ids(list(batch), session) if batch else set()
    fresh = [journal for key, journal in batch.items() if key not in existing_ids]
    if not fresh:
        return []
    names = {line["purse"] for journal in fresh for line in journal["lines"]}
    wallets = store.wallets.get_many(sorted(names), session)
    # A merged duplicate's wallet passes every change on to the remaining profile's.
    fresh += forwarding_journals(fresh, wallets)
    deltas = validated_deltas(fresh, wallets)
    # A block links this batch into the ledger's hash chain, and holds its events.
    block = store.time_credit_journals.append(fresh, wallets, events, at, session)
    store.wallets.add(deltas, block, session)
    return fresh


def earning_journals(
    amounts: Sequence[tuple[Journal | ImportedJournal, int]],
    context: Context,
    now: datetime,
    session: ClientSession,
) -> list[TimeCreditJournal]:
    """Award time credits for (hours entry, minutes) pairs; donate any above a wallet's cap."""
    store = context.store
    book = store.rules.book()
    today = now.astimezone(context.zone).date()
    people = store.replicas.people({credit["volunteer_id"] for credit, _ in amounts}, session)
    wallets = store.wallets.get_many([volunteer_wallet(key) for key in people], session)
    earned_ids = store.time_credit_journals.existing_ids(
        [f"earn:{credit['_id']}" for credit, _ in amounts], session
    )
    balances = {name: wallet.get("minutes", 0) for name, wallet in wallets.items()}
    journals = []
    for credit, minutes in amounts:
        if not minutes or f"earn:{credit['_id']}" in earned_ids:
            continue
        name = volunteer_wallet(credit["volunteer_id"])
        # The volunteer's own organisation sets the cap and receives the excess. If she has not been
        # replicated, the hours entry's organisation does.
        home = people.get(credit["volunteer_id"]) or credit
        cap = book.rules_for(home["organisation_path"], today).cap_minutes
        over = minutes_over_cap(balances.get(name, 0), minutes, cap)
        journals.append(earn := build_earning(credit, minutes, now))
        if over:
            journals.append(build_cap_donation(earn, over, home["organisation_id"], now))
        balances[name] = balances.get(name, 0) + minutes - over
    return journals


def reversal_journals(
    reasons: Mapping[str, str | None], context: Context, now: datetime, session: ClientSession
) -> list[TimeCreditJournal]:
    """Reclaim the time credits of reversed hours. ``reasons`` is keyed by hours entry id."""
    keys = [f"{kind}:{key}" for key in reasons for kind in ("earn", "cap")]
    stored = context.store.time_credit_journals.get_many(keys, session)
    return [
        build_earning_reversal(earn, reason, now, stored.get(f"cap:{key}"))
        for key, reason in reasons.items()
        if (earn := stored.get(f"earn:{key}"))
    ]
