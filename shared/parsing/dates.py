"""Read dates that have their year, and detect text that could mean more than one date.

A text is first expanded to all the dates that it could mean. 2026年3月1日 has one, 01/02/2026 has
two, and 2026年3月 has all 31 days of the month. ``resolve_date`` then requires a single one.
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date, datetime
from itertools import product
from typing import Self

from shared.parsing.date_forms import FULL_DATE, SERIAL, SHORT_YEAR_DATE, SHORTENED_MONTH, YEAR_LAST
from shared.parsing.date_words import (
    read_serial_number,
    write_english_as_chinese,
    write_numerals_as_digits,
)
from shared.parsing.readings import CellReading
from shared.parsing.weekdays import ENGLISH_WEEKDAY, WEEKDAY, list_weekdays
from shared.refusal import Invalid

_FIRST_YEAR = 1900
_LAST_YEAR = 2199
_PIVOT_YEAR = 1970
"""Two-digit years resolve to the hundred years starting here when a single date is required."""
# A spreadsheet's date as a count of days, with the time as a fraction: 46082.5.
_SERIAL = re.compile(rf"{SERIAL}(\.\d+)?$")
_WEEKDAY = re.compile(rf"[\s,(]*({WEEKDAY}|{ENGLISH_WEEKDAY})[\s,)]*")
# Each form of a date, with the orders in which its numbers can be read. The first match wins.
_FORMS = {
    re.compile(rf"{form}(?!\d)"): orders
    for form, *orders in (
        (f"{FULL_DATE} ?[日号]?", "ymd"),
        (r"(\d{4})[、。,\\](\d\d?)[、。,\\](\d\d?)", "ymd"),
        (r"(\d{4})(\d\d)(\d\d)", "ymd"),
        (r"(\d\d) ?年 ?(\d\d?) ?月 ?(\d\d?) ?[日号]?", "ymd"),
        (YEAR_LAST, "dmy", "mdy"),
        (SHORT_YEAR_DATE, "ymd", "dmy", "mdy"),
        (r"(19|20|21)(\d\d)(\d\d)", "ymd", "cym"),  # c is the century
        (r"(\d\d)(\d\d)(\d\d)", "ymd"),
        (SHORTENED_MONTH, "ym", "yt"),  # t is tens of months: spreadsheets shorten 1979.10
        (r"(\d{4}) ?[-/.年] ?(\d\d?) ?月?", "ym"),
    )
}
# The time that spreadsheets append to a plain date: 0:00, t00:00:00z or 12:00 am.
MIDNIGHT = re.compile(r"t?(0?0:00(:00(\.0+)?)?|12:00(:00)? ?am)(z|[+-]\d\d:?\d\d)?")


class DayUnreadable(Invalid):
    zh = "无法识别或日期不存在，应为带年份的日期，如 2026-03-01。"
    en = (
        "This date was not recognised or does not exist. "
        "Enter a date with its year, such as 2026-03-01."
    )


class DayUnclear(Invalid):
    """Raised for an ambiguous date: 01/02/2026, 27-3-12, 2027年3月."""

    zh = "这个日期可能是 {first}，也可能是 {second}，请写成 2026-03-01 的形式。"
    en = "This could be {first} or {second}. Use the format 2026-03-01."

    def blame_lost_zero(self) -> Self:
        """Add the reason why 8.1 or 2025.1 is unclear, and return this error."""
        self.note = (
            "表格软件会去掉数字末尾的0，如把 8.10 存成 8.1。",
            " Spreadsheets drop a number's last zero, so 8.10 is stored as 8.1.",
        )
        return self


def read_date(text: str, formats: Sequence[str] = ()) -> CellReading[date]:
    """Read the date at the start of a text. Its candidates are in order of time.

    ``formats`` (``strptime``) are tried first and are unambiguous. A weekday in the text narrows
    the candidates.

    The unused text is in lower case. A time that one of the ``formats`` read is returned in it
    as "t09:30", and a serial date's time as "9:30".
    """
    normalised = _normalise(text)
    for pattern in formats:
        if (parsed := _parse_with_format(normalised, pattern)) is not None:
            clock = f"{parsed:%H:%M}{parsed:%z}" if parsed.hour or parsed.minute else ""
            return CellReading((parsed.date(),), f"t{clock}" if clock else "")
    normalised = _to_numeric_date(normalised.casefold())
    if not (match := next(filter(None, (form.match(normalised) for form in _FORMS)), None)):
        return CellReading(unused=text.strip())
    numbers = match.groups() or re.findall(r"\d+", match[0])
    days = [day for order in _FORMS[match.re] for day in _valid_dates(order, numbers)]
    rest = normalised[match.end() :]
    if weekday := _WEEKDAY.match(rest):
        rest = rest[weekday.end() :]
        days = [day for day in days if day.weekday() in list_weekdays(weekday[1])]
    return CellReading(tuple(sorted(set(days))), rest.strip() if days else text.strip())


def possible_dates(text: str, formats: Sequence[str] = ()) -> list[date]:
    """Return every date that the whole text could mean. Raises DayUnreadable."""
    reading = read_date(text, formats)
    is_whole = (
        not reading.unused or fits_format(text, formats) or MIDNIGHT.fullmatch(reading.unused)
    )
    if not (reading.candidates and is_whole):
        raise DayUnreadable
    return [*reading.candidates]


def parse_date(text: str, formats: Sequence[str] = ()) -> date:
    """Parse an unambiguous date. Raises DayUnreadable, DayUnclear."""
    return resolve_date(possible_dates(text, formats))


def resolve_date(days: Sequence[date]) -> date:
    """Return the single candidate, preferring the years 1970 to 2069. Raises DayUnclear."""
    near = [day for day in days if 0 <= day.year - _PIVOT_YEAR < 100]
    first, *others = near if len(days) > 1 and near else days
    if others:
        raise DayUnclear(first=first, second=others[0])
    return first


def fits_format(text: str, formats: Sequence[str]) -> bool:
    """Return whether one of a mapping's date formats reads the whole text."""
    return any(
        _parse_with_format(_normalise(text), pattern) for pattern in formats if "%d" in pattern
    )


def _normalise(text: str) -> str:
    return " ".join(unicodedata.normalize("NFKC", text).split())


def _parse_with_format(text: str, pattern: str) -> datetime | None:
    try:
        parsed = datetime.strptime(text, pattern)  # noqa: DTZ007  dates have no time zone
    except ValueError:
        return None
    # Digits must round-trip: 2027111 could be 2027-11-01 or 2027-01-11, and strptime just picks
    # one.
    return None if text.isdigit() and parsed.strftime(pattern) != text else parsed


def _to_numeric_date(text: str) -> str:
    """Convert month names, Chinese numerals and spreadsheet serial dates to numeric dates."""
    if _SERIAL.match(text):
        moment = read_serial_number(float(text))
        return f"{moment:%Y-%m-%d} {moment.hour}:{moment:%M}"
    return write_english_as_chinese(write_numerals_as_digits(text))


def _valid_dates(order: str, numbers: Sequence[str]) -> Iterator[date]:
    """Yield the real dates that ``numbers`` give when read in an order such as "dmy".

    An order without a day gives every day of the month, and a two-digit year both 19xx and 20xx.
    """
    parts = dict(zip(order, map(int, numbers), strict=True))
    year = 100 * parts.get("c", 0) + parts["y"]
    month = 10 * parts.get("t", 0) + parts.get("m", 0)
    days = [parts["d"]] if "d" in parts else range(1, 32)
    for full, day in product((1900 + year, 2000 + year) if year < 100 else (year,), days):
        with suppress(ValueError):
            if _FIRST_YEAR <= full <= _LAST_YEAR:
                yield date(full, month, day)
