"""Resolving the rules that apply to an organisation on a date.

A row is one rule change: ``row(organisation, start date, **values)``, where ``at`` orders the
rows by when they were written and ``last`` is an end date. ``book`` combines rows with defaults
in which ``step`` (the rounding unit) is 5. PATH is the town's path: province, county, town.
``origin`` returns (value, the row that set it).
"""

from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest

from services.hours.core.rules.domain.book import NO_END_DATE, Row, RuleBook
from services.hours.core.rules.domain.values import Rules

PROVINCE, COUNTY, TOWN = "p", "c", "t"
PATH = "/p/c/t/"
MAY = date(2026, 5, 4)
BEFORE, AFTER = date(2026, 4, 30), date(2026, 6, 1)


def row(
    owner: str, first: str = "2026-05-01", *, at: int = 0, last: str = NO_END_DATE, **values: Any
) -> Row:
    written = datetime(2026, 1, 1, tzinfo=UTC) + timedelta(hours=at)
    return Row(f"{owner}{first}{at}", owner, first, values, written, last)


def book(*rows: Row) -> RuleBook:
    return RuleBook(rows, Rules(step=5))


def test_without_rows_the_defaults_hold() -> None:
    assert book().rules_for(PATH, MAY) == Rules(step=5)
    # Unless set, ``notice_days`` is 3 and ``grace_after`` is 0.
    assert book().value("notice_days", PATH, MAY) == 3
    assert book().origin("step", PATH, MAY) == (5, None)


def test_row_applies_to_descendants_from_its_start_date() -> None:
    rules = book(row(COUNTY, grace_after=10))
    assert rules.value("grace_after", PATH, BEFORE) == 0
    assert rules.value("grace_after", PATH, date(2026, 5, 1)) == 10
    assert rules.value("grace_after", "/p/c/", AFTER) == 10
    assert rules.value("grace_after", "/p/", AFTER) == 0
    assert rules.value("grace_after", "/p/other/", AFTER) == 0


def test_each_value_is_inherited_from_the_nearest_ancestor() -> None:
    rules = book(
        row(PROVINCE, grace_after=10, minimum_share=60), row(COUNTY, grace_after=20), row(TOWN)
    )
    resolved = rules.rules_for(PATH, MAY)
    assert (resolved.grace_after, resolved.minimum_share, resolved.step) == (20, 60, 5)
    origin = rules.origin("minimum_share", PATH, MAY)
    assert origin.row is not None
    assert origin.row.organisation_id == PROVINCE


def test_latest_start_date_wins_and_then_the_latest_row() -> None:
    rules = book(
        row(TOWN, "2026-05-20", at=1, step=10),
        row(TOWN, "2026-05-01", at=2, step=15),
        row(TOWN, "2026-05-20", at=3, step=30),
    )
    days = [date(2026, 5, day) for day in (1, 19, 20)]
    assert [rules.value("step", PATH, day) for day in days] == [15, 15, 30]


def test_null_value_restores_inheritance() -> None:
    rules = book(row(COUNTY, step=10), row(TOWN, step=30), row(TOWN, "2026-05-20", at=1, step=None))
    assert rules.value("step", PATH, MAY) == 30
    assert rules.value("step", PATH, AFTER) == 10


def test_row_for_a_past_period_overrides_open_ended_rows() -> None:
    period = row(TOWN, "2026-04-01", at=9, last="2026-05-10", step=20)
    rules = book(row(TOWN, "2026-05-01", step=10), period)
    days = [date(2026, 3, 31), date(2026, 4, 1), date(2026, 5, 10), date(2026, 5, 11)]
    assert [rules.value("step", PATH, day) for day in days] == [5, 20, 20, 10]
    # A later row with None for the same period cancels the override.
    undone = rules.with_row(row(TOWN, "2026-04-01", at=10, last="2026-05-10", step=None))
    assert [undone.value("step", PATH, day) for day in days] == [5, 5, 10, 10]


def test_daily_limit_precheck_uses_the_strictest_rules_of_any_organisation() -> None:
    """``may_pass(minutes, attendances)`` is true if the day could exceed a daily limit.

    Rounding and travel can add to each attendance, so it tests whether
    minutes + attendances * (largest step + largest travel_minutes) > smallest day_limit.
    """
    # 475 + 1 * 5 is exactly the default limit of 480.
    assert [book().may_pass(minutes, 1) for minutes in (475, 476)] == [False, True]
    rules = book(row(TOWN, day_limit=300), row(COUNTY, day_limit=None, travel_minutes=20))
    # 250 + 2 * (5 + 20) is exactly the town's limit of 300.
    assert [rules.may_pass(minutes, 2) for minutes in (250, 251)] == [False, True]


def test_resolved_rules_are_cached_up_to_a_size_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("services.hours.core.rules.domain.book._MAX_CACHE_SIZE", 2)
    rules = book(row(TOWN, step=10))
    assert rules.rules_for(PATH, MAY) is rules.rules_for(PATH, MAY)
    for number in range(10):
        assert rules.rules_for(f"/p/{number}/", MAY).step == 5
    assert len(rules._known) <= 2
