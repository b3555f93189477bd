"""A date in a cell is read at the precision that it gives."""

import pytest

from shared.parsing.dates import DayUnclear, DayUnreadable
from shared.parsing.periods import RangeReversed, Span, YearMissing, parse_last_period, parse_span


@pytest.mark.parametrize(
    ("text", "span"),
    [
        ("2019", Span("2019")),
        ("二〇一九年度", Span("2019")),
        ("2019年3月份", Span("2019-03")),
        ("2019-03", Span("2019-03")),
        ("2019年3月5日上午", Span("2019-03-05", rest="上午")),
        ("2019-03-05 9:00-11:00", Span("2019-03-05", rest="9:00-11:00")),
        ("2019年3月5日-7日", Span("2019-03-05", "2019-03-07")),
        ("2019年3月5-7日", Span("2019-03-05", "2019-03-07")),
        ("2019.3.30～4.2", Span("2019-03-30", "2019-04-02")),
        ("2019-12-30至2020-01-02", Span("2019-12-30", "2020-01-02")),
        ("2019年3月至5月", Span("2019-03", "2019-05")),
        ("2019年3-5月", Span("2019-03", "2019-05")),
        ("2019.3-2022.3", Span("2019-03", "2022-03")),
        ("2019.3-11", Span("2019-03-11")),
        ("2018-2019年度", Span("2018", "2019")),
    ],
)
def test_a_cell_keeps_its_precision_and_range(text: str, span: Span) -> None:
    assert parse_span(text) == span


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        ("3月5日", YearMissing),
        ("2019年12月30日-1月2日", RangeReversed),
        ("2019.1", DayUnclear),
        ("2019年2月30日", DayUnreadable),
        ("2019年春", DayUnreadable),
        ("2019年3月5日、12日", DayUnreadable),
    ],
)
def test_a_doubtful_date_is_refused_with_what_it_lacks(text: str, refusal: type[Exception]) -> None:
    with pytest.raises(refusal):
        parse_last_period(text)
