"""Parse dates at the precision that a cell gives (see shared/time/periods.py), and their ranges.

2019年 gives "2019", 2019年3月 gives "2019-03", and 2019年3月5日-7日 gives the range from
"2019-03-05" to "2019-03-07".
"""

import re
import unicodedata
from collections.abc import Sequence
from typing import NamedTuple

from shared.parsing.clock_times import DAY_PART
from shared.parsing.date_forms import LONE_MONTH, SHORT_DAY
from shared.parsing.date_words import MONTH, TO, YEAR, write_numerals_as_digits
from shared.parsing.dates import (
    MIDNIGHT,
    DayUnclear,
    DayUnreadable,
    fits_format,
    read_date,
    resolve_date,
)
from shared.refusal import Invalid
from shared.time.periods import first_day, is_day, last_day

DAY_PARTS = {
    "上午": "morning", "早上": "morning", "中午": "noon", "下午": "afternoon",
    "晚上": "evening", "晚": "evening", "全天": "all_day",
}  # fmt: skip
# A year that is the whole text or starts a range of years: 2019年度, 2018-2019, but not 2019-03.
_YEAR = re.compile(rf"({YEAR})(?:\.0)? ?(?:年度|年?全年|年)?(?=$|{TO}\d{{4}})")
_MONTH_RANGE = re.compile(rf"(?<=年)({MONTH})({TO}{LONE_MONTH})")  # 2019年3-5月 is not 5 March
# 3月5日, 3/5 or 3.5-3.7.
_WITHOUT_YEAR = re.compile(rf"{LONE_MONTH}|{SHORT_DAY}(?:[日号]|{TO}{SHORT_DAY})?$")
_MAX_READINGS = 6  # of one day: three orders in two centuries
# The end of a range without its year: 7日, 4月2日 or 5月. The lookahead excludes 2020 and 11:30.
_SHORT_END = re.compile(r"(?:(?P<month>\d\d?) ?[-/.月] ?)?(?:(?P<day>\d\d?) ?[日号]?)?(?![\d:])")
_TIME_OF_DAY = re.compile(
    rf"\(?(?:{DAY_PART}|全天)?\)? ?(?:t?[\d一二两三四五六七八九十]{{1,3}}[:点].*)?"
)


class YearMissing(Invalid):
    zh = "日期缺少年份，请写成 2019年3月5日 的形式，或在表的标题中写明年份。"
    en = "The year is missing. Write it as in 2019-03-05, or state it in the sheet's title."


class RangeReversed(Invalid):
    zh = "结束日期早于开始日期；跨年的请写明两个年份。"
    en = "The end is before the start. If the range crosses New Year, give both years."


class Span(NamedTuple):
    """A day, month or year, the ``last`` one if the text is a range, and the remaining text."""

    first: str
    last: str = ""
    rest: str = ""


def lacks_year(text: str) -> bool:
    return bool(_WITHOUT_YEAR.match(write_numerals_as_digits(_normalise(text))))


def parse_span(text: str, formats: Sequence[str] = ()) -> Span:
    """Read the start of a text such as 2019年, 2019年3月5日上午 or 2019年3月5日-7日.

    Raises YearMissing, DayUnreadable, DayUnclear, RangeReversed.
    """
    if not fits_format(text, formats):
        text = write_numerals_as_digits(_normalise(text))
        text = _MONTH_RANGE.sub(r"\1月\2", text)
    first, rest = _parse_prefix(text, formats)
    separator = re.match(TO, rest)
    if separator is None:
        return Span(first, rest=rest)
    last, rest = _parse_prefix(_complete_end(rest[separator.end() :], first), formats)
    if last_day(last) < first_day(first):
        raise RangeReversed
    return Span(first, last, rest)


def parse_last_period(text: str, formats: Sequence[str] = ()) -> str:
    """Read a day, month or year, or the end of a range of them. A time of day may follow."""
    span = parse_whole_span(text, formats)
    return span.last or span.first


def parse_first_period(text: str, formats: Sequence[str] = ()) -> str:
    """Read a day, month or year, or the start of a range of them. A time of day may follow."""
    return parse_whole_span(text, formats).first


def parse_whole_span(text: str, formats: Sequence[str] = ()) -> Span:
    """Read like ``parse_span``, but refuse any remaining text other than a time of day."""
    span = parse_span(text, formats)
    if not (MIDNIGHT.fullmatch(span.rest) or _TIME_OF_DAY.fullmatch(span.rest)):
        raise DayUnreadable
    return span


def _normalise(text: str) -> str:
    return unicodedata.normalize("NFKC", text).strip()


def _parse_prefix(text: str, formats: Sequence[str]) -> tuple[str, str]:
    if year := _YEAR.match(text):
        return year[1], text[year.end() :]
    if lacks_year(text) and not fits_format(text, formats):
        raise YearMissing
    reading = read_date(text, formats)
    days = reading.candidates
    rest = reading.unused
    if not days:
        raise DayUnreadable
    months = {day.isoformat()[:7] for day in days}
    if len(months) == 1 < len(days):  # a month without a day comes back as all of its days
        return months.pop(), rest.removeprefix("份")
    if len(months) == 2 and len(days) > _MAX_READINGS:  # 2025.1 may have been typed as 2025.10
        raise DayUnclear(first=min(months), second=max(months)).blame_lost_zero()
    return resolve_date(days).isoformat(), rest


def _complete_end(text: str, first: str) -> str:
    """Give the end of a range the year and month that it shares with its start.

    A lone number has the start's precision: 7 is a day after "2019-03-05", but July after
    "2019-03".
    """
    end = _SHORT_END.match(text)
    if end is None or not end[0] or "-" not in first:
        return text
    rest = text[end.end() :]
    start = first_day(first)
    if end["day"] and is_day(first):
        return f"{start.year}年{end['month'] or start.month}月{end['day']}日{rest}"
    if not (end["month"] and end["day"]):
        return f"{start.year}年{end['month'] or end['day']}月{rest}"
    return text
