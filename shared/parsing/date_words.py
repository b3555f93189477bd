"""The words and numerals in which dates are written, shared by every reader of dates.

The patterns expect half-width characters and, for English, lower case.
"""

import re
from datetime import datetime, timedelta

from shared.parsing.numbers import number_in

YEAR = r"(?:19|20)\d\d"
# A year that is not part of a longer number: 2026年, but not 20260308.
YEAR_IN_TEXT = re.compile(rf"(?<!\d){YEAR}(?!\d)")
MONTH = r"(?:1[0-2]|0?[1-9])"
DAY = r"(?:3[01]|[12]\d|0?[1-9])"
WORDED_YEAR = r"[\d〇○零一二三四五六七八九]{4}"  # 2026 or 二〇二六
WORDED_NUMBER = r"[\d一二两三四五六七八九十]{1,3}"  # a month or a day: 11 or 十一
TO = r" ?(?:[-‐-―~〜至到]+|to) ?"
"""The word or sign between the two ends of a range."""

_MONTH_NAMES = (
    *("jan(?:uary)?", "feb(?:ruary)?", "mar(?:ch)?", "apr(?:il)?", "may", "june?", "july?"),
    *("aug(?:ust)?", "sep(?:t|tember)?", "oct(?:ober)?", "nov(?:ember)?", "dec(?:ember)?"),
)
_ANY_MONTH = "|".join(_MONTH_NAMES)
MONTH_NAME = rf"(?<![a-z])(?P<month>{_ANY_MONTH})(?![a-z])\.?"
_ORDINAL_DAY = r"(?P<day>\d\d?)(?!\d)(?:st|nd|rd|th)?"
# Four digits, or two that start nothing else: there is no year in 2 Nov 10:00 or 2 Nov 16 Nov.
_ANY_YEAR = rf"(?P<year>\d{{4}}(?!\d)|\d\d(?![\d:]| ?(?:[-点]|[ap]m|{_ANY_MONTH})))"
# 2-Nov-26, Nov 2026, "Nov 2, 2026" and Nov 2. Of those that start equally early, the first wins.
_ENGLISH_DATES = tuple(
    re.compile(form)
    for form in (
        rf"(?<![\d:]){_ORDINAL_DAY}[ -]?{MONTH_NAME}(?:[ ,-]*{_ANY_YEAR})?",
        rf"{MONTH_NAME}[ ,-]*(?P<year>\d{{4}})(?!\d)",
        rf"{MONTH_NAME}[ -]?{_ORDINAL_DAY}[ ,-]+(?P<year>\d{{4}})(?!\d)",
        rf"{MONTH_NAME} ?{_ORDINAL_DAY}",
    )
)
_DIGITS = str.maketrans("〇○零o一二三四五六七八九", "0000123456789")
# A numeral in a date. Matches 三月 (March) and 二○二六年; not 三八节 (Women's Day).
_NUMERAL = re.compile(
    "二[○o][〇○零一二三四五六七八九]{2}(?=年)|[〇零一二三四五六七八九十]+(?=[年月日号])"
)
_SERIAL_EPOCH = datetime(1899, 12, 30)  # noqa: DTZ001  spreadsheets know no time zone


def numeral_to_digits(text: str) -> str:
    """Convert a Chinese number up to 99, or a year written digit by digit, to digits."""
    if "十" not in text:
        return text.translate(_DIGITS)
    number = number_in(text)
    return text if number is None else str(number)


def write_numerals_as_digits(text: str) -> str:
    """Rewrite 二〇二六年十一月二日 as 2026年11月2日."""
    return _NUMERAL.sub(lambda match: numeral_to_digits(match[0]), text)


def write_english_as_chinese(text: str) -> str:
    """Rewrite dates that name their month, so that one set of patterns reads both languages.

    >>> [write_english_as_chinese(text) for text in ("2-nov-26", "nov 2nd 9:00", "may 2026")]
    ['26年11月2日', '11月2日 9:00', '2026年5月']
    """
    if not re.search("[a-z]{3}", text):
        return text
    while matches := [match for form in _ENGLISH_DATES if (match := form.search(text))]:
        first = min(matches, key=lambda match: match.start())
        text = text[: first.start()] + _write_english_date(first) + text[first.end() :]
    return text


def _write_english_date(match: re.Match[str]) -> str:
    parts = match.groupdict()
    year = f"{parts['year']}年" if parts.get("year") else ""
    day = f"{parts['day']}日" if parts.get("day") else ""
    return f"{year}{read_month_name(parts['month'])}月{day}"


def read_month_name(name: str) -> int:
    """Return 3 for "Mar" or "March"."""
    return [pattern[:3] for pattern in _MONTH_NAMES].index(name[:3].casefold()) + 1


def read_serial_number(days: float) -> datetime:
    """Read a spreadsheet's count of days, whose fraction is the time: 46082.5."""
    return _SERIAL_EPOCH + timedelta(minutes=round(days * 24 * 60))
