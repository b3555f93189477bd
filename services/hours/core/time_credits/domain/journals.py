"""Wallet ids, and the journals that earn, reverse, cap and expire time credits.

Amounts are whole minutes and each journal sums to zero.

A journal's id derives from its cause, "earn:<journal>" or "redeem:<reservation>", which makes
posting idempotent.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import NotRequired, TypedDict

from services.hours.core.ledger.domain.imported import ImportedJournal
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import origin_of

EARN = "earn"
EARN_REVERSAL = "earn_reversal"
DONATE = "donate"
TRANSFER = "transfer"
CAP = "cap"
EXPIRE = "expire"
REDEEM = "redeem"
REFUND = "give_back"
MERGE = "merge"  # carries the balance of the wallet in ``refers`` to a merge's survivor, or back
CARRY = "carry"  # brings the balance of an earlier time bank; see carried.py
CARRY_REVERSAL = "carry_reversal"
KINDS = (
    *(EARN, EARN_REVERSAL, DONATE, TRANSFER, REDEEM, REFUND, CAP, EXPIRE, MERGE),
    *(CARRY, CARRY_REVERSAL),
)


class TimeCreditLine(TypedDict):
    """The change to one wallet."""

    purse: str  # the wallet's id
    minutes: int


class Carried(TypedDict):
    """The origin of a balance that an import carried over."""

    volunteer_id: str  # the profile that the import named
    key: str  # the account's fingerprint, which does not depend on the person or the file
    source: str
    approved_by: str
    decided_alone: bool
    months: NotRequired[dict[str, int]]  # when the minutes were received, before a Move out
    is_final: NotRequired[bool]  # the import was reversed; a merge only withholds the balance


class TimeCreditJournal(TypedDict):
    """An immutable movement of time credits between wallets."""

    _id: str  # derived from the cause
    kind: str  # one of KINDS
    lines: list[TimeCreditLine]  # the minutes sum to 0
    at: datetime
    by: str | None  # the actor; None for the system
    reason: str | None
    refers: str | None  # id of the related record, or the cutoff month of an expiry
    carried: NotRequired[Carried]  # in a carry and its reversal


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


def build_time_credit_journal(
    key: str,
    kind: str,
    lines: Mapping[str, int],
    *,
    at: datetime,
    by: str | None = None,
    reason: str | None = None,
    refers: str | None = None,
) -> TimeCreditJournal:
    """Build a journal for ``post_time_credits`` from minutes by wallet, omitting zeros.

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


def build_earning(
    credit: Journal | ImportedJournal, minutes: int, at: datetime
) -> TimeCreditJournal:
    """Build the journal that mints time credits for an hours credit, from its organisation and
    month.

    ``minutes`` is weighted and positive. The id is deterministic, so a credit earns only once.
    """
    _, organisation_id, month = credit["lines"][1]["account"].split(":")
    lines = {
        volunteer_wallet(origin_of(credit)): minutes,
        minted_wallet(organisation_id, month): -minutes,
    }
    return build_time_credit_journal(
        f"earn:{credit['_id']}", EARN, lines, at=at, refers=credit["_id"]
    )


def build_earning_reversal(
    earn: TimeCreditJournal, reason: str | None, at: datetime, cap: TimeCreditJournal | None = None
) -> TimeCreditJournal:
    """Build the journal that reverses an earning after its hours credit was reversed.

    The id is deterministic. Minutes donated by the ``cap`` journal are recovered from the pool, not
    from the volunteer.
    """
    lines = {line["purse"]: -line["minutes"] for line in earn["lines"]}
    if cap:
        for line in cap["lines"]:
            lines[line["purse"]] = lines.get(line["purse"], 0) - line["minutes"]
    key = f"earn_reversal:{earn['refers']}"
    return build_time_credit_journal(
        key, EARN_REVERSAL, lines, at=at, reason=reason, refers=earn["refers"]
    )


def build_cap_donation(
    earn: TimeCreditJournal, minutes: int, organisation_id: str, at: datetime
) -> TimeCreditJournal:
    """Build the journal that donates ``minutes`` over the wallet cap to an organisation's pool."""
    lines = {earn["lines"][0]["purse"]: -minutes, pool_wallet(organisation_id): minutes}
    return build_time_credit_journal(
        f"cap:{earn['refers']}", CAP, lines, at=at, refers=earn["refers"]
    )


def build_expiry(
    volunteer_id: str, minutes: int, organisation_id: str, month: str, at: datetime
) -> TimeCreditJournal:
    """Build the journal that expires unused minutes, at most one per volunteer and ``month``."""
    lines = {volunteer_wallet(volunteer_id): -minutes, expired_wallet(organisation_id): minutes}
    return build_time_credit_journal(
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
