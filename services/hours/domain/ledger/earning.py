"""Build the journals that earn, reverse, cap and expire time credits.

A journal is one double-entry ledger record. Time credits (``currency`` in code) are spendable
minutes earned by volunteering.
"""

from datetime import datetime

from services.hours.domain.imported import ImportedJournal
from services.hours.domain.journal_types import Journal
from services.hours.domain.ledger.currency import (
    CAP,
    EARN,
    EARN_REVERSAL,
    EXPIRE,
    CurrencyJournal,
    build_currency_journal,
    expired_wallet,
    minted_wallet,
    pool_wallet,
    volunteer_wallet,
)
from services.hours.domain.merges import origin_of


def build_earning(credit: Journal | ImportedJournal, minutes: int, at: datetime) -> CurrencyJournal:
    """Build the journal that mints time credits for an hours credit, from its organisation and
    month.

    ``minutes`` is weighted and positive. The id is deterministic, so a credit earns only once.
    """
    _, organisation_id, month = credit["lines"][1]["account"].split(":")
    lines = {
        volunteer_wallet(origin_of(credit)): minutes,
        minted_wallet(organisation_id, month): -minutes,
    }
    return build_currency_journal(f"earn:{credit['_id']}", EARN, lines, at=at, refers=credit["_id"])


def build_earning_reversal(
    earn: CurrencyJournal, reason: str | None, at: datetime, cap: CurrencyJournal | None = None
) -> CurrencyJournal:
    """Build the journal that reverses an earning after its hours credit was reversed.

    The id is deterministic. Minutes donated by the ``cap`` journal are recovered from the pool, not
    from the volunteer.
    """
    lines = {line["purse"]: -line["minutes"] for line in earn["lines"]}
    for line in cap["lines"] if cap else ():
        lines[line["purse"]] = lines.get(line["purse"], 0) - line["minutes"]
    key = f"earn_reversal:{earn['refers']}"
    return build_currency_journal(
        key, EARN_REVERSAL, lines, at=at, reason=reason, refers=earn["refers"]
    )


def build_cap_donation(
    earn: CurrencyJournal, minutes: int, organisation_id: str, at: datetime
) -> CurrencyJournal:
    """Build the journal that donates ``minutes`` over the wallet cap to an organisation's pool."""
    lines = {earn["lines"][0]["purse"]: -minutes, pool_wallet(organisation_id): minutes}
    return build_currency_journal(f"cap:{earn['refers']}", CAP, lines, at=at, refers=earn["refers"])


def build_expiry(
    volunteer_id: str, minutes: int, organisation_id: str, month: str, at: datetime
) -> CurrencyJournal:
    """Build the journal that expires unused minutes, at most one per volunteer and ``month``."""
    lines = {volunteer_wallet(volunteer_id): -minutes, expired_wallet(organisation_id): minutes}
    return build_currency_journal(
        f"expire:{volunteer_id}:{month}", EXPIRE, lines, at=at, refers=month
    )


def minutes_over_cap(wallet_minutes: int, minutes: int, cap: int) -> int:
    """Return how many newly earned ``minutes`` exceed ``cap`` (typically 1,500 h; 0 means no cap).

    The result never exceeds ``minutes``, so lowering the cap does not reduce existing balances.
    """
    return min(minutes, max(0, wallet_minutes + minutes - cap)) if cap else 0


def minutes_to_expire(received_before_cutoff: int, total_spent: int) -> int:
    """Return the minutes received before the cutoff and still unspent, spending oldest first."""
    return max(0, received_before_cutoff - total_spent)
