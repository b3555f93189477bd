"""Build a wallet's statement: one entry per journal, each with an explanation.

A journal is one double-entry ledger record.
"""

from collections.abc import Mapping, Sequence
from datetime import tzinfo
from typing import Any

from services.hours.context import Context
from services.hours.domain.journal_types import Journal
from services.hours.domain.ledger.currency import CurrencyJournal
from services.hours.domain.ledger.explanations import counterparty_wallets, explain, wallet_change
from services.hours.store import Store
from shared import paging

_EARNING_KINDS = ("earn", "earn_reversal", "cap")


def wallet_statement(
    wallet: str, cursor: str | None, limit: int, *, context: Context, language: str
) -> dict[str, Any]:
    """Return a page of the statement, newest first. Raises CursorInvalid."""
    after = paging.decode_time_cursor(cursor)
    rows = context.store.time_credit_journals.statement(wallet, after, limit + 1)
    page = rows[:limit]
    next_cursor = paging.encode([page[-1]["at"], page[-1]["_id"]]) if len(rows) > limit else None
    lines = serialise_wallet_entries(page, wallet, context=context, language=language)
    return {"items": lines, "next_cursor": next_cursor}


def serialise_wallet_entries(
    journals: Sequence[CurrencyJournal], wallet: str, *, context: Context, language: str
) -> list[dict[str, Any]]:
    """Serialise journals for the owner of ``wallet``; ``minutes`` is negative for a debit.

    Other volunteers are identified only by number (order 685, article 20).
    """
    services = context.store.journals.services(
        [
            journal["refers"]
            for journal in journals
            if journal["refers"] and journal["kind"] in _EARNING_KINDS
        ]
    )
    names = _owner_names(
        {name for journal in journals for name in counterparty_wallets(journal, wallet)},
        context.store,
    )
    return [
        {
            "journal_id": journal["_id"],
            "kind": journal["kind"],
            "minutes": wallet_change(journal, wallet),
            "explanation": explain(
                journal,
                wallet,
                _explanation_details(journal, wallet, services, names, context.zone),
                language,
            ),
            "reason": journal["reason"],
            "refers": journal["refers"],
            "at": journal["at"],
        }
        for journal in journals
    ]


def _explanation_details(
    journal: CurrencyJournal,
    wallet: str,
    services: Mapping[str, Journal],
    names: Mapping[str, str],
    zone: tzinfo,
) -> dict[str, str]:
    details = {}
    service = services.get(journal["refers"] or "")
    if service and (source := service.get("source")):
        details["source"] = str(source)
    elif service:
        details["title"] = service["activity_title"]
        details["day"] = f"{service['check_in_at'].astimezone(zone):%Y-%m-%d}"
    counterparties = [
        names[name] for name in counterparty_wallets(journal, wallet) if name in names
    ]
    if counterparties:
        details["other"] = counterparties[0]
    return details


def _owner_names(wallets: set[str], store: Store) -> dict[str, str]:
    """Return the display name of each wallet's owner."""
    by_kind: dict[str, list[str]] = {}
    for wallet in wallets:
        kind, _, key = wallet.partition(":")
        by_kind.setdefault(kind, []).append(key)
    names: dict[str, str] = {}
    if people := by_kind.get("volunteer"):
        owners = store.copies.people(people).values()
        names |= {f"volunteer:{owner['_id']}": owner["number"] for owner in owners}
    if teams := by_kind.get("team"):
        owners = store.copies.teams(teams).values()
        names |= {f"team:{owner['_id']}": owner["name"] for owner in owners}
    if pools := by_kind.get("pool"):
        owners = store.copies.organisations(pools).values()
        names |= {f"pool:{owner['_id']}": owner["name"] for owner in owners}
    return names
