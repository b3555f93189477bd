"""Find the date in a heading or a caption, which may lack its year, month or day.

``split_when`` returns the parts that are given and the other words. ``When.over`` completes the
parts from a more general statement, as a column's 3月 is completed by the title's 2019年.
"""

import re
import unicodedata
from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from shared.parsing.date_forms import (
    COMPACT_DAY,
    COMPACT_MONTH,
    HALF_YEAR,
    LONE_DAY,
    LONE_MONTH,
    MONTH_RANGE,
    NUMERIC_DAY,
    NUMERIC_MONTH,
    QUARTER,
    SHORT_DAY,
    list_months_of_quarter,
    list_numbers,
    list_shortened_days,
)
from shared.parsing.date_words import (
    DAY,
    MONTH_NAME,
    TO,
    YEAR,
    read_month_name,
    write_numerals_as_digits,
)

_NAMED_MONTH = re.compile(rf"\b{MONTH_NAME}(?!(?<!\.)\w)", re.I)
# Matches "2018-2019", "2019年以后" (after 2019); not "2019.1-2019.6" (within one year).
_YEAR_RANGE = re.compile(rf"({YEAR})[\d年月.]*{TO}(?!\1){YEAR}(?:年度?|学年)?|{YEAR}年?及?[以之]后")
_NUMERIC_DATE = re.compile(
    rf"(?:{NUMERIC_DAY}|{NUMERIC_MONTH}|{COMPACT_DAY}|{COMPACT_MONTH})(?![\d月])"
)
# Matches "2019年", "19年"; not "20190".
_YEAR_IN_TEXT = re.compile(rf"(?<![\d.])({YEAR})(?!\d|\.\d)(?:年度?|[-/.])?|^([012]\d)年度?")
_MONTH_RANGE = re.compile(rf"(?<!\d){MONTH_RANGE}")
# Matches "3月", "3月5日", "3月5日-7日"; not "13月".
_MONTH_AND_DAYS = re.compile(rf"(?<!\d){LONE_MONTH}(?: ?{DAY}(?!\d)[日号]?(?:{TO}{LONE_DAY})?)?")
# Matches "3.5", "3/5"; not "3.5小时" (3.5 hours).
_SHORT_DAY = re.compile(rf"^({SHORT_DAY})(?! ?(?:个?小时|h|分))[日号]?")
# The rest of Mar-19, once the month is taken out. Matches "-19"; not "19".
_SHORT_YEAR = re.compile(r"^[-'/] ?([012]\d)$")
_LONE_DAY = re.compile(rf"^{LONE_DAY}$")
# A heading may abbreviate these: 一季, Q1, H2.
_QUARTER = re.compile(rf"{QUARTER}|第?[一二三四1-4]季|(?<![a-z])q[1-4](?!\d)", re.I)
_HALF_YEAR = re.compile(rf"{HALF_YEAR}|(?<![a-z])h[12](?!\d)", re.I)


class When(NamedTuple):
    """The parts of a date that a text gives. Unknown ones are 0."""

    year: int = 0
    month: int = 0
    day: int = 0
    months: range = range(0)
    """The months of a quarter or a similar span, whose hours are dated by the year."""
    label: str = ""
    """The words for a span that a date cannot express."""
    is_undated: bool = False
    """True for a span of several years, to which no title's year applies."""
    clock: str = ""
    """The time of day after the date."""

    @property
    def period(self) -> str:
        if self.is_undated or not self.year:
            return ""
        month = f"-{self.month:02}" if self.month else ""
        return f"{self.year:04}{month}" + (f"-{self.day:02}" if month and self.day else "")

    @property
    def span(self) -> range:
        """The months that it covers."""
        return range(self.month, self.month + 1) if self.month else self.months or range(1, 13)

    def over(self, general: "When") -> "When":
        """Fill in the missing parts from a more general statement.

        >>> When(month=3, day=5).over(When(year=2019, month=1)).period
        '2019-03-05'
        """
        if general == UNKNOWN:
            return self
        is_divided = self.month or self.months
        finer = self if self.months else general
        return When(
            year=self.year or general.year,
            month=self.month or finer.month,
            day=self.day or finer.day,
            months=self.months if is_divided else general.months,
            label=self.label if is_divided else self.label or general.label,
            is_undated=self.is_undated or (general.is_undated and not self.year),
            clock=self.clock,
        )


# No date was given, so a title or another column may supply one. In contrast, ``is_undated`` says
# that the hours belong to no single year, and blocks that.
UNKNOWN = When()


@lru_cache(maxsize=4096)
def split_when(text: str) -> tuple[When, str]:
    """Split a heading into its date and the other words.

    >>> when, rest = split_when("2019年3月5日河道清理")
    >>> when.period, rest
    ('2019-03-05', '河道清理')
    >>> split_when("Mar-19")[0].period
    '2019-03'
    >>> split_when("Q2")[0].months
    range(4, 7)
    >>> split_when("2018-2019")[0].is_undated
    True
    """
    text = write_numerals_as_digits(unicodedata.normalize("NFKC", text).strip())

    def take(pattern: re.Pattern[str]) -> re.Match[str] | None:
        """Search for a pattern, and cut its match out of ``text``."""
        nonlocal text
        if match := pattern.search(text):
            text = f"{text[: match.start()]} {text[match.end() :]}".strip()
        return match

    # Longer forms come first, because 2018-2019 contains a year and 1-3月 contains a month.
    if match := take(_YEAR_RANGE):
        return When(label=match[0], is_undated=True), text
    if match := take(_NUMERIC_DATE):
        year, month, *days = list_numbers(match[0])
        return When(year, month, days[0] if days else 0), text
    match = take(_YEAR_IN_TEXT)
    year = int(match[1] or f"20{match[2]}") if match else 0
    if match := take(_MONTH_RANGE):
        first, last = list_numbers(match[0])
        months = range(first, last + 1)
        # A range across New Year, such as 11-2月, is empty and belongs to no single year.
        return When(year, months=months, label=match[0], is_undated=not months), text
    if match := take(_MONTH_AND_DAYS):
        month, *days = list_numbers(match[0])
        return When(year, month, days[0] if len(days) == 1 else 0), text  # 5日-7日 is no one day
    if match := take(_SHORT_DAY):
        month, day = list_numbers(match[1])
        return When(year, month, 0 if list_shortened_days(match[1]) else day), text
    if match := take(_NAMED_MONTH):
        short_year = None if year else take(_SHORT_YEAR)
        year = 2000 + int(short_year[1]) if short_year else year
        return When(year, read_month_name(match["month"])), text
    if match := take(_QUARTER) or take(_HALF_YEAR):
        return _read_part_of_year(year, match[0].casefold()), text
    match = take(_LONE_DAY)
    return When(year, day=list_numbers(match[0])[0] if match else 0), text


def _read_part_of_year(year: int, text: str) -> When:
    if text in ("上半年", "h1"):
        return When(year, months=range(1, 7), label="上半年")
    if text in ("下半年", "h2"):
        return When(year, months=range(7, 13), label="下半年")
    months = list_months_of_quarter(text)
    ordinal = "一二三四"[months[0] // 3]
    return When(year, months=months, label=f"第{ordinal}季度")


def is_several_months(text: str) -> bool:
    """Check for a range of months or a quarter, as in 2019年1-3月 or 2019 Q1."""
    return bool(_MONTH_RANGE.search(text) or _QUARTER.search(text))


def common_period(periods: Sequence[str]) -> str:
    """Return the day, month or year that contains all of these, or "".

    >>> common_period(["2019-03-05", "2019-03-12"])
    '2019-03'
    >>> common_period(["2019-12", "2020-01"])
    ''
    """
    first = periods[0]
    prefixes = (first, first[:7], first[:4], "")
    return next(text for text in prefixes if all(other.startswith(text) for other in periods))
