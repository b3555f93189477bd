"""Find days and months in running text, where most of them lack their year.

    DAYS_IN_TEXT    11月2日, 2026-11-02, 2日, 2-6日, 20261102, or Excel's five-digit day number
    MONTHS_IN_TEXT  2026年11月, 10-12月, 第四季度 (fourth quarter)

The patterns search a half-width text in lower case that has passed through ``write_in_digits``.
"""

import re
from typing import NamedTuple

from shared.parsing.date_forms import (
    COMPACT_DAY,
    LONE_DAY,
    LONE_MONTH,
    LONE_YEAR,
    MONTH_AND_DAY,
    MONTH_RANGE,
    NUMERIC_DAY,
    NUMERIC_MONTH,
    QUARTER,
    SERIAL,
    SHORT_DAY,
    list_months_of_quarter,
    list_numbers,
)
from shared.parsing.date_words import (
    DAY,
    MONTH,
    TO,
    YEAR,
    numeral_to_digits,
    read_serial_number,
    write_english_as_chinese,
)
from shared.parsing.text import HAN
from shared.parsing.weekdays import SIGN_IN_TEXT, WEEK_WORD

_THIS_CENTURY = "(?=20)"
# What follows a number that is no day: 8点 (o'clock), 3人 (people), 2号门 (gate 2).
_NOT_A_DAY = r"(?![\d:点时月人名次个]|小时|号[门岗楼线]|\.\d)"
_RANGE_OF_DAYS = rf"{DAY}{TO}(?={DAY}{_NOT_A_DAY}){LONE_DAY}"  # 2-6日
_FULL_DAY = (
    rf"(?:(?:{_THIS_CENTURY}{LONE_YEAR} ?)?{MONTH_AND_DAY}{_NOT_A_DAY}"
    rf"|{_THIS_CENTURY}{NUMERIC_DAY}(?!\d)"
    rf"|(?!\d\d?-\d\d?[日号]){SHORT_DAY}{_NOT_A_DAY}) ?[日号]?(?<! )"
)
_WEEKDAY_AFTER = rf"(?: ?\({WEEK_WORD}?{SIGN_IN_TEXT}\))?"
_FROM = r"(?:(?:起|开始)?,? ?(?=[至到]))?"  # 4日起,至22日 (from the 4th, until the 22nd)
DAYS_IN_TEXT = (
    rf"(?:{_FULL_DAY}|(?={DAY}{_NOT_A_DAY}){LONE_DAY})"
    rf"(?:{_WEEKDAY_AFTER}{_FROM}{TO}(?:{_FULL_DAY}|{DAY}{_NOT_A_DAY}[日号]?){_WEEKDAY_AFTER})?"
    rf"|{_RANGE_OF_DAYS}|{_THIS_CENTURY}{COMPACT_DAY}(?!\d)|^(?=4|5[0-4]){SERIAL}$"
)
MONTHS_IN_TEXT = (
    rf"(?:{_THIS_CENTURY}{LONE_YEAR} ?)?"
    rf"(?:(?:{MONTH_RANGE}|{MONTH}月?(?:{TO}|、){LONE_YEAR}{LONE_MONTH})(?! ?\d)"
    rf"|{LONE_MONTH}(?!\d)|{QUARTER})"
    rf"|{_THIS_CENTURY}(?:{NUMERIC_MONTH}(?![-./]?\d)|{LONE_YEAR})"
)
# The numeral of a date or hour, but not a weekday's: the 六 of 周六日 (Saturday and Sunday) stays.
_NUMERAL = re.compile(
    r"(?<![周期拜第一二三四五六])(?:[二三]?十[一二三四五六七八九]?|[一二三四五六七八九])(?=[月日号点])"
    r"|二[〇零○0o][〇零○一二三四五六七八九]{2}(?=年)"
)
_FIRST_MONTH = re.compile(rf"(?:(?<![{HAN}])|(?<=年))元月|元月(?=\d+[日号]|份|值班[表安]|排班)")
# 8.30-11.30 are times. Minutes must be 00 or 30 and the hours differ, so 11.2-11.6 stay dates.
_DOTTED_TIMES = re.compile(rf"(?<![\d.])(\d\d?)\.([03]0)({TO})(?!\1\.)(\d\d?)\.([03]0)(?![\d日号])")
_LONGEST_STEP = 20


class Day(NamedTuple):
    """A written day. An unknown year or month is 0.

    A day without a month lies ``offset`` months after the title's, as the 1 after a calendar's 31.
    """

    year: int
    month: int
    day: int
    offset: int = 0


class Days(NamedTuple):
    """A day, and the last one if the text is a range."""

    first: Day
    last: Day | None = None


class Months(NamedTuple):
    """Months in their written order, or none for a whole year. An unknown year is 0."""

    year: int
    months: tuple[int, ...]


def write_in_digits(text: str) -> str:
    """Rewrite 十一月二日, 元月, Nov 2 and 8.30-11.30 in the forms that the patterns read."""
    text = _FIRST_MONTH.sub("1月", text)
    text = _NUMERAL.sub(lambda match: numeral_to_digits(match[0]), text)
    return _DOTTED_TIMES.sub(r"\1:\2\3\4:\5", write_english_as_chinese(text))


def read_days(text: str) -> Days:
    """Read a match of DAYS_IN_TEXT."""
    if text.isdecimal() and len(text) == 5:
        day = read_serial_number(int(text))
        return Days(Day(day.year, day.month, day.day))
    if text.isdecimal():
        return Days(_read_day(text))
    start = re.match(rf"{_FULL_DAY}|{DAY}(?!\d)", text)
    cut = start.end() if start else 0
    first = _read_day(text[:cut])
    if not re.search(r"\d", text[cut:]):
        return Days(first)
    last = _read_day(text[cut:])
    if not first.month and last.day < first.day <= 12:  # 11-2日 is 2 November, not a range
        return Days(Day(0, first.day, last.day))
    return Days(first, continue_day(last, first, is_later=True))


def _read_day(text: str) -> Day:
    numbers = [0, 0, *list_numbers(text)]
    return Day(*numbers[-3:])


def continue_day(day: Day, before: Day, *, is_later: bool = False) -> Day:
    """Give a bare day the month of the one before it: 11月30日、1日 ends in December.

    A lower day starts the next month if it is lower by more than ``_LONGEST_STEP``, or by any
    amount if it ``is_later`` for certain, as the end of a range is.
    """
    if day.month:
        is_next_year = day.month < before.month
        return day._replace(year=day.year or (before.year and before.year + is_next_year))
    turns = before.day - day.day > (0 if is_later else _LONGEST_STEP)
    if not before.month:
        return day._replace(offset=before.offset + (turns and is_later))
    years, month = divmod(before.month - 1 + turns, 12)
    return Day(before.year and before.year + years, month + 1, day.day)


def read_months(text: str) -> Months:
    """Read a match of MONTHS_IN_TEXT."""
    year = int(text[:4]) if re.match(YEAR, text) else 0
    rest = re.sub(YEAR, "", text)
    if quarter := re.search(QUARTER, rest):
        return Months(year, tuple(list_months_of_quarter(quarter[0])))
    months = list_numbers(rest)
    if len(months) == 2 and "、" not in rest:
        months = [
            (months[0] + step - 1) % 12 + 1 for step in range((months[1] - months[0]) % 12 + 1)
        ]
    return Months(year, tuple(months))
