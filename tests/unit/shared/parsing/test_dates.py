"""Dates in imported lists are parsed completely, or refused as ambiguous."""

from contextlib import suppress
from datetime import date, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from shared.parsing.dates import DayUnclear, DayUnreadable, parse_date, possible_dates
from shared.refusal import Invalid

FIRST = date(1899, 12, 30)


@pytest.mark.parametrize(
    "text",
    [
        "2027-03-12", "2027/3/12", "2027.3.12", "2027年3月12日", "２０２７年３月１２日", "20270312",
        "270312", "27年3月12日", "二〇二七年三月十二日", "2027-03-12 (周五)",
        "2027年3月12日 星期五",
        "2027/3/12 0:00", "2027-03-12T00:00:00.000Z", "46458", "12 March 2027", "Mar 12, 2027",
        "12-Mar-27",
    ],
)  # fmt: skip
def test_many_spellings_give_the_same_date(text: str) -> None:
    assert parse_date(text) == date(2027, 3, 12)


@pytest.mark.parametrize(
    ("text", "first", "second"),
    [
        ("01/02/2026", "2026-01-02", "2026-02-01"),
        ("27-3-12", "2012-03-27", "2027-03-12"),
        ("2027年3月", "2027-03-01", "2027-03-02"),
        ("201105", "2011-05-01", "2011-05-02"),
    ],
)
def test_an_ambiguous_date_is_refused_with_a_question(text: str, first: str, second: str) -> None:
    with pytest.raises(DayUnclear) as refused:
        parse_date(text)
    assert first in str(refused.value)
    assert second in str(refused.value)


@pytest.mark.parametrize(
    "text",
    [
        "2027111", "2026-02-30", "9999-12-31", "3月12日", "soon", "2027-03-12 周四",
        "2027-03-12 9:00", "2027-03-12至14日", "2027-03-12x", "2027-03-121",
    ],
)  # fmt: skip
def test_an_invalid_date_is_refused(text: str) -> None:
    with pytest.raises(DayUnreadable):
        parse_date(text)


def test_a_mappings_date_format_resolves_ambiguity() -> None:
    assert parse_date("01/02/2026", ["%d/%m/%Y"]) == date(2026, 2, 1)
    assert parse_date("January 02 2011", ["%B %d %Y"]) == date(2011, 1, 2)
    with pytest.raises(DayUnreadable):
        parse_date("2027111", ["%Y%m%d"])  # strptime takes it for 1 November


def test_a_month_or_two_digit_year_gives_several_candidates() -> None:
    """Other details, such as the identity number, select the right one."""
    assert date(1979, 8, 21) in possible_dates("1979.08")
    assert len(possible_dates("197908")) == 31
    assert date(1979, 10, 1) in possible_dates("1979.1")  # typed as 1979.10
    assert possible_dates("79.8.21") == [date(1979, 8, 21), date(2079, 8, 21)]


DAYS = st.dates(date(1970, 1, 1), date(2069, 12, 31))
FORMS = (
    "{0:%Y-%m-%d}", "{0.year}/{0.month}/{0.day}", "{0.year}.{0.month}.{0.day} 0:00", "{0:%Y%m%d}",
    "{0.year}年{0.month}月{0.day}日", "{0:%d %B %Y}", "{0:%Y-%m-%d %A}",
    "{0:%Y-%m-%dT00:00:00+08:00}",
)  # fmt: skip


@settings(max_examples=200, deadline=None, derandomize=True)
@given(DAYS, st.sampled_from(FORMS))
def test_every_formatted_date_is_parsed_back(day: date, form: str) -> None:
    assert parse_date(form.format(day)) == day


@settings(max_examples=200, deadline=None, derandomize=True)
@given(DAYS, st.sampled_from(["{0:%d/%m/%Y}", "{0:%m/%d/%y}", "{0:%y-%m-%d}", "{0:%y%m%d}"]))
def test_a_short_date_is_parsed_correctly_or_refused(day: date, form: str) -> None:
    """It never gives a different date."""
    try:
        assert parse_date(form.format(day)) == day
    except DayUnclear:
        assert day in possible_dates(form.format(day))


@settings(max_examples=100, deadline=None, derandomize=True)
@given(st.integers(10_000, 60_000))
def test_an_excel_serial_number_gives_its_date(serial: int) -> None:
    assert parse_date(str(serial)) == FIRST + timedelta(days=serial)


@settings(max_examples=500, deadline=None, derandomize=True)
@given(st.text(st.sampled_from("0123456789-/.: 年月日周五十二Mar〇上午"), max_size=16))
def test_any_text_gives_a_date_or_a_refusal(text: str) -> None:
    with suppress(Invalid):
        assert 1900 <= parse_date(text).year < 2200
