"""Time-credit journals and wallet ids. Amounts are whole minutes and each journal sums to zero.

A journal's id derives from its cause, "earn:<journal>" or "redeem:<reservation>", which makes
posting idempotent.

Time credits (``currency`` in code) are spendable minutes earned by volunteering. A purse is a
time-credit wallet.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import TypedDict

EARN, EARN_REVERSAL = "earn", "earn_reversal"
DONATE, TRANSFER, CAP, EXPIRE = "donate", "transfer", "cap", "expire"
REDEEM, REFUND = "redeem", "give_back"
MERGE = "merge"  # carries the balance of the wallet in ``refers`` to a merge's survivor, or back
KINDS = (EARN, EARN_REVERSAL, DONATE, TRANSFER, REDEEM, REFUND, CAP, EXPIRE, MERGE)


class CurrencyLine(TypedDict):
    """The change to one wallet."""

    purse: str  # the wallet's id
    minutes: int


class CurrencyJournal(TypedDict):
    """An immutable movement of time credits between wallets."""

    _id: str  # derived from the cause
    kind: str  # one of KINDS
    lines: list[CurrencyLine]  # the minutes sum to 0
    at: datetime
    by: str | None  # the actor; None for the system
    reason: str | None
    refers: str | None  # id of the related record, or the cutoff month of an expiry


class Unbalanced(ValueError):
    """Raised on a programming error: a journal is empty, fractional or does not sum to zero."""


def volunteer_wallet(volunteer_id: str) -> str:
    return f"volunteer:{volunteer_id}"


def team_wallet(team_id: str) -> str:
    """Return the id of a team's wallet, whose minutes can be spent only on donations."""
    return f"team:{team_id}"


def minted_wallet(organisation_id: str, month: str) -> str:
    """Return the id of the wallet that issues earned minutes in ``month`` ("2026-05").

    Its balance is negative by design.
    """
    return f"minted:{organisation_id}:{month}"


def pool_wallet(organisation_id: str) -> str:
    """Return the id of the wallet that holds donations to an organisation."""
    return f"pool:{organisation_id}"


def shop_wallet(organisation_id: str) -> str:
    """Return the id of the wallet that holds payments for an organisation's rewards."""
    return f"shop:{organisation_id}"


def expired_wallet(organisation_id: str) -> str:
    """Return the id of the wallet that holds an organisation's expired minutes."""
    return f"expired:{organisation_id}"


def build_currency_journal(
    key: str,
    kind: str,
    lines: Mapping[str, int],
    *,
    at: datetime,
    by: str | None = None,
    reason: str | None = None,
    refers: str | None = None,
) -> CurrencyJournal:
    """Build a journal for ``post_currency`` from ``lines`` (minutes by wallet), omitting zeros.

    ``refers`` is the id of the related hours journal or reservation. Raises Unbalanced.
    """
    amounts = {wallet: minutes for wallet, minutes in lines.items() if minutes}
    all_integers = {type(minutes) for minutes in amounts.values()} == {int}
    if kind not in KINDS or not all_integers or sum(amounts.values()) != 0:
        raise Unbalanced(f"{kind} {key} moves {dict(lines)}")
    return {
        "_id": key,
        "kind": kind,
        "lines": [{"purse": wallet, "minutes": minutes} for wallet, minutes in amounts.items()],
        "at": at,
        "by": by,
        "reason": reason,
        "refers": refers,
    }
