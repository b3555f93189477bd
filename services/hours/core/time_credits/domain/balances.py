"""Compute the effect of journals on wallet balances, and validate debits.

``wallets`` holds the stored wallets by name; one that is missing has a balance of 0.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from services.hours.core.time_credits.domain.journals import (
    CARRY,
    CARRY_REVERSAL,
    DONATE,
    EARN,
    EARN_REVERSAL,
    EXPIRE,
    MERGE,
    REDEEM,
    REFUND,
    TRANSFER,
    TimeCreditJournal,
    build_time_credit_journal,
)
from services.hours.core.time_credits.domain.refusals import (
    InsufficientBalance,
    TeamMayOnlyDonate,
    WalletFrozen,
)

# A frozen wallet refuses only these debits. Expiry, reversals and merges still apply.
_OWNER_INITIATED_KINDS = {DONATE, TRANSFER, REDEEM}
_TEAM_DEBIT_KINDS = {DONATE, EXPIRE}
_RETURNING_KINDS = {REFUND, CARRY_REVERSAL}
_OVERDRAWING_KINDS = {EARN_REVERSAL, MERGE, CARRY, CARRY_REVERSAL}


@dataclass(slots=True)
class WalletDelta:
    """The change to one wallet: minutes = earned + received - spent."""

    minutes: int = 0
    journals: int = 0
    earned: int = 0
    """Earned by service, less reversals; negative for minting wallets."""
    received: int = 0
    """Received from other wallets, or deposited in an earlier time bank."""
    spent: int = 0
    """Paid to other wallets or in an earlier time bank, less refunds."""

    def add(self, kind: str, minutes: int) -> None:
        """Add one line of a journal of this kind."""
        self.minutes += minutes
        self.journals += 1
        if kind in (EARN, EARN_REVERSAL):
            self.earned += minutes
        # Normally a gain is received and a loss is spent. A refund or a reversed carry undoes an
        # earlier movement, so its gain lowers ``spent`` and its loss lowers ``received``.
        elif (minutes > 0) is (kind not in _RETURNING_KINDS):
            self.received += minutes
        else:
            self.spent -= minutes


def forwarding_journals(
    journals: Iterable[TimeCreditJournal], wallets: Mapping[str, Mapping[str, Any]]
) -> list[TimeCreditJournal]:
    """Build the journals that pass changes to merged volunteers' wallets on to the survivors.

    A duplicate profile's wallet names the kept one in ``forward_to``. A refund of 30 to the
    duplicate is followed by a journal that moves 30 on. ``refers`` records the duplicate's wallet,
    so that undoing the merge can take the amount back.
    """
    return [
        build_time_credit_journal(
            f"{MERGE}:{journal['_id']}:{index}",
            MERGE,
            {line["purse"]: -line["minutes"], target: line["minutes"]},
            at=journal["at"],
            refers=line["purse"],
        )
        for journal in journals
        if journal["kind"] != MERGE
        for index, line in enumerate(journal["lines"])
        if (target := wallets.get(line["purse"], {}).get("forward_to"))
    ]


def validated_deltas(
    journals: Iterable[TimeCreditJournal], wallets: Mapping[str, Mapping[str, Any]]
) -> dict[str, WalletDelta]:
    """Validate the journals in order against the current wallets and return the changes.

    Only minting, merges, imports and reversals may take a wallet below zero; nothing can be spent
    until the deficit is covered. Raises InsufficientBalance, WalletFrozen, TeamMayOnlyDonate.
    """
    deltas: defaultdict[str, WalletDelta] = defaultdict(WalletDelta)
    for journal in journals:
        kind = journal["kind"]
        for line in journal["lines"]:
            name = line["purse"]
            minutes = line["minutes"]
            if minutes < 0:
                wallet = wallets.get(name, {})
                _must_allow_debit(kind, name, wallet)
                balance = wallet.get("minutes", 0) + deltas[name].minutes
                may_overdraw = kind in _OVERDRAWING_KINDS or name.startswith("minted:")
                if not may_overdraw and balance < -minutes:
                    raise InsufficientBalance(minutes=balance, asked=-minutes)
            deltas[name].add(kind, minutes)
    return dict(deltas)


def _must_allow_debit(kind: str, name: str, wallet: Mapping[str, Any]) -> None:
    if name.startswith("team:") and kind not in _TEAM_DEBIT_KINDS:
        raise TeamMayOnlyDonate
    if kind in _OWNER_INITIATED_KINDS and wallet.get("frozen"):
        raise WalletFrozen
