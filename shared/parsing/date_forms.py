"""The grammar of dates: each form in which a date, or a part of one, is written.

Every reader builds on these patterns, and adds only what may stand beside a date in its context:
dates.py and periods.py in a cell, partial_dates.py in a heading, days_in_text.py in running text.
The patterns have no groups, and expect half-width characters. The functions read their matches.
"""

import re

from shared.parsing.date_words import DAY, MONTH, TO, WORDED_NUMBER, YEAR, numeral_to_digits

FULL_DATE = r"\d{4} ?[-/.年] ?\d\d? ?[-/.月] ?\d\d?"
"""2026-11-02 or 2026年11月2. It also matches 2026-13-45, so that a reader can refuse all of it."""
YEAR_LAST = r"\d\d?[-/.]\d\d?[-/.]\d{4}"  # 02/11/2026
SHORT_YEAR_DATE = r"\d\d?[-/.]\d\d?[-/.]\d\d?"  # 26.11.2
DOTTED_DAY = r"\d\d?[./]\d\d?"  # 11.2 or 11/2, but also 28.12
WORDED_DAY = rf"{WORDED_NUMBER}月{WORDED_NUMBER}[日号]?"  # 11月2日 or 十一月二日
SERIAL = r"[1-7]\d{4}"  # 46328, a spreadsheet's count of days

NUMERIC_MONTH = rf"{YEAR}[-/.]{MONTH}"  # 2026-11
NUMERIC_DAY = rf"{NUMERIC_MONTH}[-/.]{DAY}"  # 2026-11-02
YEAR_AND_MONTH = rf"{YEAR}[-/.年]{MONTH}月?"  # also 2026年11月
COMPACT_MONTH = rf"{YEAR}(?:0[1-9]|1[0-2])"  # 202611
COMPACT_DAY = rf"{COMPACT_MONTH}[0-3]\d"  # 20261102

YEAR_FIRST = rf"{YEAR}(?:\d\d(?:\d\d)?|[-./年]\d\d?(?:[-./月]\d\d?[日号]?|月)?|年)?"
"""A date of any precision: 1985, 198503 or 1985年3月12日. Like FULL_DATE, it need not exist."""

LONE_YEAR = rf"{YEAR} ?年度?"  # 2026年
LONE_MONTH = rf"{MONTH} ?月份?"  # 11月
LONE_DAY = rf"{DAY} ?[日号]"  # 2日
MONTH_AND_DAY = rf"{MONTH} ?月 ?{DAY}(?!\d)"  # 11月2
SHORT_DAY = rf"{MONTH}[-/.·]{DAY}(?!\d)"  # 11.2

_SPAN_END = rf"{YEAR_FIRST}|{MONTH_AND_DAY}[日号]?|{SHORT_DAY}|{LONE_MONTH}|{DAY}[日号]?"
DATE_OR_SPAN = rf"{YEAR_FIRST}(?![\d月])(?:{TO}(?:{_SPAN_END})(?!\d))?"  # also 2025.3-2026.1
MONTH_RANGE = rf"{MONTH}月?(?:{TO}|、){LONE_MONTH}"  # 10-12月, 7、8月
# 2018-19 or 18-2019. A number up to 12 after the year may be a month.
SHORT_YEAR_RANGE = r"\d{4}年?[-–—~至到/](?:1[3-9]|[2-9]\d)(?![\d月])|\d\d[-–—~至到]\d{4}"
QUARTER = "第?[一二三四1-4]季度"  # 第四季度
HALF_YEAR = "[上下]半年"

# A spreadsheet drops the last zero of a number, so 3.1 may be 10 March, and 2025.1 October.
SHORTENED_DAY = r"\d\d?\.[123]"
SHORTENED_MONTH = r"\d{4}\.1"


def list_numbers(text: str) -> list[int]:
    """List the numbers of a date in their written order.

    >>> [list_numbers(text) for text in ("2026年11月2日", "11.2", "202611")]
    [[2026, 11, 2], [11, 2], [2026, 11]]
    """
    if re.fullmatch(f"{COMPACT_DAY}|{COMPACT_MONTH}", text):
        return [int(part) for part in (text[:4], text[4:6], text[6:]) if part]
    return [int(number) for number in re.findall(r"\d+", text)]


def list_months_of_quarter(text: str) -> range:
    """Read 第二季度, 2季 or q2.

    >>> list_months_of_quarter("第二季度")
    range(4, 7)
    """
    last = 3 * int(numeral_to_digits(text.strip("第季度q")))
    return range(last - 2, last + 1)


def list_shortened_days(text: str) -> list[str]:
    """List both meanings of a SHORTENED_DAY, or none for any other text.

    >>> list_shortened_days("3.1"), list_shortened_days("3.8")
    (['3月1日', '3月10日'], [])
    """
    if not re.fullmatch(SHORTENED_DAY, text):
        return []
    month, day = text.split(".")
    return [f"{month}月{day}日", f"{month}月{day}0日"]
