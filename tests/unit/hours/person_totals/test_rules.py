"""Periods, rounding and page breaks."""

import pytest

from services.hours.reporting.person_totals.domain.periods import (
    parse_period,
    period_key,
    split_imprecise_dates,
)
from services.hours.reporting.person_totals.domain.table import tenths_of_hours
from services.hours.reporting.person_totals.views.workbook import find_page_breaks
from shared.time.period_keys import TablePeriodInvalid


@pytest.mark.parametrize(
    ("key", "first", "last"),
    [
        ("2028-02", "2028-02-01", "2028-02-29"),
        ("2026-Q4", "2026-10-01", "2026-12-31"),
        ("2026-H1", "2026-01-01", "2026-06-30"),
        ("2026", "2026-01-01", "2026-12-31"),
        ("2026-12-26_2027-01-25", "2026-12-26", "2027-01-25"),
        ("2017-01-01_2026-12-31", "2017-01-01", "2026-12-31"),
    ],
)
def test_a_key_names_its_days_and_the_days_their_key(key, first, last):
    days = parse_period(key)
    assert (str(days.first), str(days.last)) == (first, last)
    assert period_key(parse_period(f"{first}_{last}")) == key


@pytest.mark.parametrize(
    "key",
    [
        *("2026-13", "2026-00", "2026-Q5", "2026-H3", "0000", "9999", "上月", "2026-05-01_"),
        *("2026-05-02_2026-05-01", "2016-12-31_2026-12-31", "2026-02-30_2026-03-01"),
    ],
)
def test_an_impossible_or_overlong_period_is_refused(key):
    with pytest.raises(TablePeriodInvalid):
        parse_period(key)


def test_a_month_or_year_counts_only_if_it_is_wholly_in_the_period():
    assert split_imprecise_dates(parse_period("2026-05-15_2026-06-30")) == (
        ["2026-06"],
        ["2026", "2026-05"],
    )
    assert "2026" in split_imprecise_dates(parse_period("2026"))[0]


def test_hours_round_half_up():
    assert [tenths_of_hours(minutes) for minutes in (2, 3, 15, 147)] == [0, 1, 3, 25]


def test_signatures_share_their_page_with_the_last_lines():
    for count in range(3, 120):
        heights = [54, 27, 21, *[21] * count, 27, 42]
        closing_start = len(heights) - 5
        starts = [0, *find_page_breaks(heights, closing_start)]
        assert starts[-1] <= closing_start
        for start, end in zip(starts, [*starts[1:], len(heights)], strict=True):
            assert sum(heights[start:end]) + (21 if start else 0) <= 734
