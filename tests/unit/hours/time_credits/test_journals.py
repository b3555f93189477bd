"""Time-credit journals and their effect on wallets, without a database.

A journal moves minutes between wallets. "li" and "wang" are volunteers; "minted" is the source
of earnings, "pool" receives donations and "shop" payments.
``validated_deltas(journals, wallets)`` returns each wallet's change or raises a refusal. A
WalletDelta starts with (minutes, number of journals).
"""

from collections import defaultdict
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any

import pytest

from services.hours.core.time_credits.domain.balances import WalletDelta, validated_deltas
from services.hours.core.time_credits.domain.journals import (
    KINDS,
    TimeCreditJournal,
    Unbalanced,
    build_cap_donation,
    build_earning,
    build_earning_reversal,
    build_expiry,
    build_time_credit_journal,
    minutes_over_cap,
    minutes_to_expire,
)
from services.hours.core.time_credits.domain.refusals import (
    InsufficientBalance,
    TeamMayOnlyDonate,
    WalletFrozen,
)

AT = datetime(2026, 5, 3, tzinfo=UTC)


def sum_by_wallet(journals: Iterable[TimeCreditJournal]) -> dict[str, WalletDelta]:
    """Sum the journals by wallet."""
    deltas: defaultdict[str, WalletDelta] = defaultdict(WalletDelta)
    for journal in journals:
        for line in journal["lines"]:
            deltas[line["purse"]].add(journal["kind"], line["minutes"])
    return dict(deltas)


def journal(kind: str, **lines: int) -> dict[str, Any]:
    """``li=5`` is the wallet "volunteer:li"; a name with a kind is written "team__a"."""
    named = {
        name.replace("__", ":") if "__" in name else f"volunteer:{name}": minutes
        for name, minutes in lines.items()
    }
    return build_time_credit_journal(f"{kind}:{lines}", kind, named, at=AT)


@pytest.mark.parametrize(
    "lines",
    [
        {},
        {"a": 0, "b": 0},
        {"a": 5},
        {"a": 5, "b": -4},
        {"a": 0.5, "b": -0.5},
        {"a": 5.0, "b": -5.0},
        {"a": True, "b": -1},
    ],
)
def test_empty_unbalanced_or_non_integer_journal_is_refused(lines: dict[str, Any]) -> None:
    with pytest.raises(Unbalanced):
        build_time_credit_journal("donate:1", "donate", lines, at=AT)


def test_unknown_journal_kind_is_refused() -> None:
    with pytest.raises(Unbalanced):
        build_time_credit_journal("gift:1", "gift", {"a": 1, "b": -1}, at=AT)
    assert len(KINDS) == 11


def test_zero_minute_lines_are_omitted() -> None:
    earning = build_time_credit_journal("earn:1", "earn", {"a": 5, "pool": 0, "minted": -5}, at=AT)
    assert earning["lines"] == [{"purse": "a", "minutes": 5}, {"purse": "minted", "minutes": -5}]


@pytest.mark.parametrize("kind", ["donate", "transfer", "redeem", "cap", "expire"])
def test_wallet_cannot_be_overdrawn(kind: str) -> None:
    drawn = journal(kind, li=-60, pool__a=60)
    assert validated_deltas([drawn], {"volunteer:li": {"minutes": 60}})["volunteer:li"].spent == 60
    with pytest.raises(InsufficientBalance) as refused:
        validated_deltas([drawn], {"volunteer:li": {"minutes": 59}})
    assert refused.value.facts == {"minutes": 59, "asked": 60}
    with pytest.raises(InsufficientBalance):
        validated_deltas([drawn], {})


def test_batch_is_validated_in_order() -> None:
    earned, spent = journal("earn", li=60, minted__a=-60), journal("donate", li=-60, pool__a=60)
    assert validated_deltas([earned, spent], {})["volunteer:li"].minutes == 0
    with pytest.raises(InsufficientBalance):
        validated_deltas([spent, earned], {})


def test_only_an_earning_reversal_can_make_a_balance_negative() -> None:
    back = journal("earn_reversal", li=-60, minted__a=60)
    below = validated_deltas([back], {"volunteer:li": {"minutes": 10}})["volunteer:li"]
    assert (below.minutes, below.earned, below.spent) == (-60, -60, 0)
    with pytest.raises(InsufficientBalance):
        validated_deltas([journal("donate", li=-1, pool__a=1)], {"volunteer:li": {"minutes": -50}})


@pytest.mark.parametrize("kind", ["donate", "transfer", "redeem"])
def test_frozen_wallet_cannot_spend_but_can_receive_and_expire(kind: str) -> None:
    frozen = {"volunteer:li": {"minutes": 60, "frozen": {"reason": "核查中"}}}
    with pytest.raises(WalletFrozen) as refused:
        validated_deltas([journal(kind, li=-1, pool__a=1)], frozen)
    assert "已冻结" in refused.value.text("zh")
    validated_deltas([journal("earn", li=5, minted__a=-5), journal("transfer", wang=-1, li=1)],
         {**frozen, "volunteer:wang": {"minutes": 1}})  # fmt: skip
    validated_deltas([journal("expire", li=-1, expired__a=1)], frozen)


@pytest.mark.parametrize(
    ("kind", "allowed"), [("donate", True), ("transfer", False), ("redeem", False)]
)
def test_team_wallet_can_donate_but_not_transfer_or_redeem(kind: str, allowed: bool) -> None:
    drawn = [journal(kind, team__a=-5, pool__a=5)]
    if allowed:
        validated_deltas(drawn, {"team:a": {"minutes": 5}})
    else:
        with pytest.raises(TeamMayOnlyDonate):
            validated_deltas(drawn, {"team:a": {"minutes": 5}})


def test_deltas_track_earned_received_and_spent_minutes() -> None:
    deltas = sum_by_wallet(
        [
            journal("earn", li=100, minted__a=-100),
            journal("transfer", li=-30, wang=30),
            journal("redeem", li=-40, shop__a=40),
            journal("give_back", li=40, shop__a=-40),
            journal("earn_reversal", li=-10, minted__a=10),
        ]
    )
    assert deltas["volunteer:li"] == WalletDelta(60, 5, earned=90, received=0, spent=30)
    assert deltas["volunteer:wang"] == WalletDelta(30, 1, received=30)
    assert deltas["shop:a"] == WalletDelta(0, 2, received=0)
    assert deltas["minted:a"] == WalletDelta(-90, 2, earned=-90)
    assert all(
        delta.minutes == delta.earned + delta.received - delta.spent for delta in deltas.values()
    )


@pytest.mark.parametrize(
    ("wallet", "earned", "cap", "over"),
    [(0, 60, 100, 0), (40, 60, 100, 0), (50, 60, 100, 10), (500, 60, 100, 60),
     (-80, 100, 100, 0), (500, 60, 0, 0)],
)  # fmt: skip
def test_minutes_over_the_cap_never_exceed_the_earning(
    wallet: int, earned: int, cap: int, over: int
) -> None:
    assert minutes_over_cap(wallet, earned, cap) == over


def test_the_oldest_minutes_are_spent_first() -> None:
    assert [minutes_to_expire(100, spent) for spent in (0, 60, 100, 130)] == [100, 40, 0, 0]


def test_earning_cap_reversal_and_expiry_journals_move_the_right_wallets() -> None:
    lines = [{"account": "volunteer:li"}, {"account": "issued:a:2026-05"}]
    credit = {"_id": "x-000", "volunteer_id": "li", "lines": lines}
    earning = build_earning(credit, 90, AT)
    assert (earning["_id"], earning["refers"]) == ("earn:x-000", "x-000")
    assert sum_by_wallet([earning])["minted:a:2026-05"].minutes == -90
    over = build_cap_donation(earning, 20, "a", AT)
    assert sum_by_wallet([earning, over])["volunteer:li"].minutes == 70
    assert sum_by_wallet([earning, over])["pool:a"].received == 20
    back = build_earning_reversal(earning, "不在现场", AT)
    assert back["_id"] == "earn_reversal:x-000"
    assert {name: delta.minutes for name, delta in sum_by_wallet([earning, back]).items()} == {
        "volunteer:li": 0,
        "minted:a:2026-05": 0,
    }
    expiry = build_expiry("li", 5, "a", "2026-05", AT)
    assert sum_by_wallet([expiry])["expired:a"].received == 5
