"""Unused time credits expire, oldest first, if the rules set an expiry.

``move(service, id, kind, time, **minutes)`` posts a journal that changes these wallets: ``own``
(VOLUNTEER's), ``others`` (another volunteer's), ``minted`` (the source of earnings), and the
town's ``pool`` and ``shop``. OLD is the last minute of October 2025 in Shanghai, and NEW the
first of November. ``expire`` runs the job and returns the number of wallets in which minutes
expired.
"""

from datetime import UTC, date, datetime

import pytest

from services.hours.core.rules.domain.values import Rules
from services.hours.core.time_credits.domain.journals import build_time_credit_journal
from services.hours.core.time_credits.operations.expiry import expire_minutes, month_start_before
from services.hours.store import Store
from tests.integration.hours.access_matrix.callers import OTHER, TOWN, VOLUNTEER
from tests.integration.hours.service import HoursService
from tests.integration.hours.time_credits.wallets import MINTED, open_office, post, wallets
from tests.support.settable_clock import SettableClock

OWN_WALLET, OTHER_WALLET, EXPIRED = (
    f"volunteer:{VOLUNTEER}",
    f"volunteer:{OTHER}",
    f"expired:{TOWN}",
)


@pytest.fixture
def yearly(service: HoursService, clock: SettableClock) -> HoursService:
    """Set a twelve-month expiry, and the clock to 10 November 2026."""
    open_office(service)
    service.store = Store(service.database, rules=Rules(expire_months=12))
    clock.now = datetime(2026, 11, 10, tzinfo=UTC)
    return service


def move(service: HoursService, key: str, kind: str, at: datetime, **lines: int) -> None:
    named = {
        {"own": OWN_WALLET, "others": OTHER_WALLET, "minted": MINTED}.get(
            name, f"{name}:{TOWN}"
        ): minutes
        for name, minutes in lines.items()
    }
    post(service, build_time_credit_journal(key, kind, named, at=at, refers="x-000"))


def expire(service: HoursService) -> int:
    return expire_minutes(context=service.context)


OLD = datetime(2025, 10, 31, 15, 59, tzinfo=UTC)
NEW = datetime(2025, 10, 31, 16, 0, tzinfo=UTC)


def test_old_minutes_expire_once(yearly: HoursService, clock: SettableClock) -> None:
    move(yearly, "earn:1", "earn", OLD, own=100, minted=-100)
    move(yearly, "earn:2", "earn", NEW, own=50, minted=-50)
    assert expire(yearly) == 1
    assert {name: wallets(yearly)[name] for name in (OWN_WALLET, EXPIRED)} == {
        OWN_WALLET: 50,
        EXPIRED: 100,
    }
    assert expire(yearly) == 0
    clock.now = datetime(2026, 12, 1, tzinfo=UTC)
    assert expire(yearly) == 1
    assert wallets(yearly)[OWN_WALLET] == 0
    lines, _ = yearly.store.time_credit_journals.statement(OWN_WALLET, None, 10)
    assert {line["refers"] for line in lines if line["kind"] == "expire"} == {"2025-11", "2025-12"}


def test_the_oldest_minutes_are_spent_first(yearly: HoursService) -> None:
    move(yearly, "earn:1", "earn", OLD, own=100, minted=-100)
    move(yearly, "earn:2", "earn", NEW, own=50, minted=-50)
    move(yearly, "donate:1", "donate", NEW, own=-70, pool=70)
    move(yearly, "redeem:1", "redeem", NEW, own=-20, shop=20)
    move(yearly, "give_back:1", "give_back", NEW, own=20, shop=-20)
    assert expire(yearly) == 1
    assert wallets(yearly)[EXPIRED] == 30
    assert wallets(yearly)[OWN_WALLET] == 50


def test_reversed_earnings_do_not_expire_again(yearly: HoursService) -> None:
    move(yearly, "earn:1", "earn", OLD, own=100, minted=-100)
    move(yearly, "earn_reversal:1", "earn_reversal", NEW, own=-100, minted=100)
    move(yearly, "earn:2", "earn", NEW, own=30, minted=-30)
    move(yearly, "transfer:1", "transfer", NEW, own=-30, others=30)
    assert expire(yearly) == 0
    assert wallets(yearly)[OTHER_WALLET] == 30


def test_frozen_wallet_expires_only_after_unfreezing(yearly: HoursService) -> None:
    move(yearly, "earn:1", "earn", OLD, own=100, minted=-100)
    yearly.store.transaction(
        lambda session: yearly.store.wallets.freeze(
            OWN_WALLET, by="x", at=OLD, reason="核查", session=session
        )
    )
    assert expire(yearly) == 0
    yearly.store.transaction(lambda session: yearly.store.wallets.unfreeze(OWN_WALLET, session))
    assert expire(yearly) == 1


def test_nothing_expires_without_an_expiry_rule(service: HoursService) -> None:
    open_office(service)
    move(service, "earn:1", "earn", datetime(2001, 1, 1, tzinfo=UTC), own=100, minted=-100)
    assert expire(service) == 0


def test_month_start_before_crosses_the_year_boundary() -> None:
    assert month_start_before(date(2026, 1, 31), 12) == date(2025, 1, 1)
    assert month_start_before(date(2026, 1, 31), 2) == date(2025, 11, 1)
    assert month_start_before(date(2026, 11, 10), 11) == date(2025, 12, 1)
