"""Build the ledger entries (journals) that award or reclaim time credits.

Time credits are the currency that volunteers earn with their hours and spend on rewards.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.imported import ImportedJournal
from services.hours.domain.journal_types import Journal
from services.hours.domain.ledger.currency import CurrencyJournal, volunteer_wallet
from services.hours.domain.ledger.earning import (
    build_cap_donation,
    build_earning,
    build_earning_reversal,
    minutes_over_cap,
)


def earning_journals(
    amounts: Sequence[tuple[Journal | ImportedJournal, int]],
    context: Context,
    now: datetime,
    session: ClientSession,
) -> list[CurrencyJournal]:
    """Award time credits for (hours entry, minutes) pairs; donate any above a wallet's cap."""
    store = context.store
    book, today = store.rules.book(), now.astimezone(context.zone).date()
    people = store.copies.people({credit["volunteer_id"] for credit, _ in amounts}, session)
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
) -> list[CurrencyJournal]:
    """Reclaim the time credits of reversed hours. ``reasons`` is keyed by hours entry id."""
    keys = [f"{kind}:{key}" for key in reasons for kind in ("earn", "cap")]
    stored = context.store.time_credit_journals.get_many(keys, session)
    return [
        build_earning_reversal(earn, reason, now, stored.get(f"cap:{key}"))
        for key, reason in reasons.items()
        if (earn := stored.get(f"earn:{key}"))
    ]
