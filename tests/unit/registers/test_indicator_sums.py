"""How an indicator's entries combine over time and over a town with two villages."""

from decimal import Decimal

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.registers.core.figures.domain.amounts import combine_amounts
from services.registers.core.figures.domain.entries import RECORDED, Entry
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.domain.indicators import Indicator, parse_value, ratio_of
from services.registers.core.figures.domain.stocks import combine_stocks
from shared.refusal import Invalid

TOWN, EAST, WEST = "/town/", "/town/east/", "/town/west/"
YEAR, FIRST_HALF, SECOND_HALF = (period_of(2026, half) for half in (None, 1, 2))
MARCH, JUNE, DECEMBER = "2026-03-31", "2026-06-30", "2026-12-31"
DAYS = (MARCH, JUNE, "2026-09-30", DECEMBER)
VALUES = st.decimals(0, 1000, places=2)
WORK = st.lists(st.tuples(st.sampled_from((TOWN, EAST, WEST)), st.sampled_from(DAYS), VALUES))
"""The work really done, as (organisation, day, amount)."""


def running(path, day, value, *, is_total=False):
    return Entry(path, day, Decimal(value), "running", "2026-01-01", is_total)


def stock(path, day, value, *, is_total=False):
    return Entry(path, day, Decimal(value), "stock", "", is_total)


def done(work, paths, last, first=""):
    return sum((value for path, day, value in work if path in paths and first <= day <= last), 0)


@settings(max_examples=100, deadline=None)
@given(work=WORK, data=st.data())
def test_true_reports_in_any_style_and_order_give_the_work_done(work, data):
    """Each organisation reports amounts or running totals, and the town perhaps totals too."""
    everyone, entries = (TOWN, EAST, WEST), []
    for path in everyone:
        meaning = data.draw(st.sampled_from(("amount", "running", RECORDED, "")))
        if meaning == "running":
            days = {JUNE, DECEMBER} | data.draw(st.sets(st.sampled_from(DAYS)))
            entries += [running(path, day, done(work, [path], day)) for day in days]
        else:
            entries += [Entry(path, day, n, meaning) for at, day, n in work if at == path]
    for day in data.draw(st.sampled_from(((), (JUNE,), (MARCH, JUNE), (JUNE, DECEMBER), DAYS))):
        entries.append(running(TOWN, day, done(work, everyone, day), is_total=True))
    entries = data.draw(st.permutations(entries))
    for period in (YEAR, FIRST_HALF, SECOND_HALF):
        value, is_unknown = combine_amounts(entries, period)
        assert (value or 0, is_unknown) == (done(work, everyone, period.last, period.first), False)


@settings(max_examples=100, deadline=None)
@given(work=WORK, data=st.data())
def test_incomplete_true_reports_never_give_more_than_was_done(work, data):
    everyone, entries = (TOWN, EAST, WEST), []
    for path in everyone:
        days = data.draw(st.sets(st.sampled_from(DAYS)))
        entries += [running(path, day, done(work, [path], day)) for day in days]
    for day in data.draw(st.sets(st.sampled_from(DAYS))):
        entries.append(running(TOWN, day, done(work, everyone, day), is_total=True))
    assert (combine_amounts(entries, YEAR).value or 0) <= done(work, everyone, DECEMBER)


def test_second_half_is_unknown_without_the_first_and_zero_is_an_answer():
    entries = [running(EAST, DECEMBER, 500)]
    assert combine_amounts(entries, SECOND_HALF) == (None, True)
    assert combine_amounts(entries, FIRST_HALF) == (None, False)
    entries.append(running(EAST, JUNE, 0))
    assert combine_amounts(entries, FIRST_HALF) == (0, False)
    assert combine_amounts(entries, SECOND_HALF) == (500, False)


def test_towns_half_year_total_is_not_added_to_its_villages_annual_totals():
    entries = [running(TOWN, JUNE, 300, is_total=True), running(EAST, DECEMBER, 500)]
    assert combine_amounts([*entries, running(WEST, DECEMBER, 400)], YEAR).value == 900


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ([stock(EAST, JUNE, 5), stock(EAST, DECEMBER, 4), stock(WEST, "2025-12-31", 3)], 7),
        ([stock(TOWN, JUNE, 20, is_total=True), stock(EAST, DECEMBER, 4)], 20),
        ([stock(TOWN, "2025-12-31", 20, is_total=True), stock(EAST, JUNE, 22)], 22),
        ([stock(EAST, "2025-12-31", 5), Entry(EAST, JUNE, Decimal(6))], 6),
        ([Entry(EAST, "2025-12-31", Decimal(6))], None),
    ],
)
def test_each_organisations_latest_stock_counts(entries, expected):
    assert combine_stocks(entries, YEAR, {}) == expected


def test_merged_villages_stock_counts_until_its_successor_counts_again():
    merged = f"{EAST}west/"
    entries = [stock(merged, JUNE, 3), stock(EAST, JUNE, 5)]
    assert combine_stocks(entries, YEAR, {}) == 8
    recount = stock(EAST, DECEMBER, 9)._replace(includes=(merged,))
    assert combine_stocks([*entries, recount], YEAR, {}) == 9


@pytest.mark.parametrize(
    ("unit", "text", "expected"),
    [
        ("元", "12.5万元", "125000"),
        ("万元", "12.5万元", "12.5"),
        ("万元", "3000元", "0.3"),
        ("亩", "3.5", "3.5"),
        ("户", "0", "0"),
        ("户", "3.5", None),
        ("元", "1.0051", None),
        ("万元", "5万", None),
        ("人", "3千多", None),
        ("户", "１２ 人", None),
        ("人", "5户", None),
        ("人", "5人次", None),
        ("场", "5期", None),
        ("个", "5人", None),
        ("人", "5位", "5"),
        ("名", "5个人", "5"),
        ("场", "1.2万场次", "12000"),
        ("次", "5场", "5"),
        ("户", "5 households", "5"),
        ("个", "5家", "5"),
    ],
)
def test_a_value_is_read_exactly_in_its_unit_or_refused(unit, text, expected):
    indicator = Indicator("key", "", "", unit)
    if expected is None:
        with pytest.raises(Invalid):
            parse_value(indicator, text, "number")
    else:
        assert str(parse_value(indicator, text, "number")) == expected


def test_a_ratio_has_no_value_for_a_zero_denominator():
    rate = Indicator("key", "", "", "%", "ratio")
    assert ratio_of(rate, Decimal(2), Decimal(3)) == Decimal("66.67")
    assert ratio_of(rate, Decimal(0), Decimal(3)) == 0
    assert ratio_of(rate, Decimal(2), Decimal(0)) is None
