"""Days as people write them: a text is read whole, as all the days it can mean."""

import re
import unicodedata
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from datetime import date, datetime, timedelta

from shared.numbers import number_in
from shared.refusal import Invalid

Numbers = tuple[int, int, int]

_FIRST_YEAR, _LAST_YEAR = 1900, 2199
_FROM_HERE = 1970
"""Where one day is wanted, years of two digits are those from here on."""
_MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
_MONTH = f"({'|'.join(_MONTHS)})[a-z]*\\.?"
_DAY_MONTH = re.compile(rf"^(\d\d?)(?:st|nd|rd|th)?[\s-]*{_MONTH}[\s,-]*(\d{{4}}|\d\d)(?!\d)")
_MONTH_DAY = re.compile(rf"^{_MONTH}[\s-]*(\d\d?)(?:st|nd|rd|th)?[\s,-]+(\d{{4}})(?!\d)")
_SERIAL_0 = datetime(1899, 12, 30)  # noqa: DTZ001  where spreadsheets count from
_SERIAL = re.compile(r"^[1-7]\d{4}(\.\d+)?$")
_DIGITS = {sign: str(value) for value, sign in enumerate("〇一二三四五六七八九")} | {"零": "0"}
_NUMERAL = re.compile(r"[〇零一二三四五六七八九十]+(?=[年月日号])")
_WEEKDAYS = ("一mon", "二tue", "三wed", "四thu", "五fri", "六sat", "日天sun")
_WEEKDAY = re.compile(
    r"[\s,(]*(?:(?:星期|礼拜|周)([一二三四五六日天])|(mon|tue|wed|thu|fri|sat|sun)[a-z]*)[\s,)]*"
)
MIDNIGHT = re.compile(r"t?(0?0:00(:00(\.0+)?)?|12:00(:00)? ?am)(z|[+-]\d\d:?\d\d)?")


class DayUnreadable(Invalid):
    zh = "无法识别，应为带年份的日期，如 2026-03-01。"
    en = "This cannot be read; expected is a date with its year, such as 2026-03-01."


class DayUnclear(Invalid):
    """Raised where a text may mean several days: 01/02/2026, 27-3-12, 2027年3月."""

    zh = "可能是 {first}，也可能是 {second}，请写成 2026-03-01 的形式。"
    en = "This may be {first} or {second}. Write it as 2026-03-01."


def _year_first(year: int, month: int, day: int) -> Iterator[Numbers]:
    yield year, month, day


def _year_last(first: int, second: int, year: int) -> Iterator[Numbers]:
    """Only a country knows whether the month comes first."""
    yield year, second, first
    yield year, first, second


def _any_order(first: int, second: int, third: int) -> Iterator[Numbers]:
    yield first, second, third
    yield from _year_last(first, second, third)


def _whole_month(year: int, month: int) -> Iterator[Numbers]:
    yield from ((year, month, day) for day in range(1, 32))


def _point_one(year: int) -> Iterator[Numbers]:
    """1979.1 is what a spreadsheet makes of 1979.10."""
    yield from _whole_month(year, 1)
    yield from _whole_month(year, 10)


def _six_digits(first: int, second: int, third: int) -> Iterator[Numbers]:
    """270312, or 197908: a month without its day."""
    yield first, second, third
    if first * 100 + second >= _FIRST_YEAR:
        yield from _whole_month(first * 100 + second, third)


# How days are written, and which (year, month, day) that can be. The first form that fits decides.
_FORMS: tuple[tuple[re.Pattern[str], Callable[..., Iterator[Numbers]]], ...] = tuple(
    (re.compile(f"{form}(?!\\d)"), meaning)
    for form, meaning in (
        (r"(\d{4}) ?[-/.年] ?(\d\d?) ?[-/.月] ?(\d\d?) ?[日号]?", _year_first),
        (r"(\d{4})(\d\d)(\d\d)", _year_first),
        (r"(\d\d) ?年 ?(\d\d?) ?月 ?(\d\d?) ?[日号]?", _year_first),
        (r"(\d\d?)[-/.](\d\d?)[-/.](\d{4})", _year_last),
        (r"(\d\d?)[-/.](\d\d?)[-/.](\d\d?)", _any_order),
        (r"(\d\d)(\d\d)(\d\d)", _six_digits),
        (r"(\d{4})\.1", _point_one),
        (r"(\d{4}) ?[-/.年] ?(\d\d?) ?月?", _whole_month),
    )
)


def days_of(text: str, formats: Sequence[str] = ()) -> tuple[list[date], str]:
    """All days that ``text`` can begin with, and what stands behind them.

    ``formats`` (``strptime``) go first and leave no doubt. A day of the week is held against the
    days. Raises DayUnreadable.
    """
    folded = _normalise(text)
    for pattern in formats:
        if (told := _told(folded, pattern)) is not None:
            clock = f"{told:%H:%M}{told:%z}" if told.hour or told.minute else ""
            return [told.date()], f"t{clock}" if clock else ""
    folded = _in_numbers(folded.casefold())
    fits = ((form.match(folded), meaning) for form, meaning in _FORMS)
    found, meaning = next((pair for pair in fits if pair[0]), (None, None))
    if found is None or meaning is None:
        raise DayUnreadable
    days = [day for numbers in meaning(*map(int, found.groups())) for day in _days(*numbers)]
    rest = folded[found.end() :]
    if weekday := _WEEKDAY.match(rest):
        name, rest = weekday[1] or weekday[2], rest[weekday.end() :]
        days = [day for day in days if name in _WEEKDAYS[day.weekday()]]
    if not days:
        raise DayUnreadable
    return sorted(set(days)), rest.strip()


def days_meant(text: str, formats: Sequence[str] = ()) -> list[date]:
    """All the days a whole text can mean, for whoever knows more. Raises DayUnreadable."""
    days, rest = days_of(text, formats)
    if rest and not fits_format(text, formats) and not MIDNIGHT.fullmatch(rest):
        raise DayUnreadable
    return days


def a_date(text: str, formats: Sequence[str] = ()) -> date:
    """The one day a text means. Raises DayUnreadable, DayUnclear."""
    return the_one(days_meant(text, formats))


def the_one(days: Sequence[date]) -> date:
    """The day that is meant; of two centuries the nearer one. Raises DayUnclear."""
    near = [day for day in days if 0 <= day.year - _FROM_HERE < 100]
    first, *others = near if len(days) > 1 and near else days
    if others:
        raise DayUnclear(first=first, second=others[0])
    return first


def fits_format(text: str, formats: Sequence[str]) -> bool:
    """Return whether one of a mapping's date formats reads the whole text."""
    return any(_told(_normalise(text), pattern) for pattern in formats if "%d" in pattern)


def _normalise(text: str) -> str:
    return " ".join(unicodedata.normalize("NFKC", text).split())


def _told(text: str, pattern: str) -> datetime | None:
    try:
        told = datetime.strptime(text, pattern)  # noqa: DTZ007  a day has no zone
    except ValueError:
        return None
    # strptime reads 2027111 as 2027-11-01 and as 2027-01-11, whichever comes first.
    return None if text.isdigit() and told.strftime(pattern) != text else told


def _in_numbers(text: str) -> str:
    """Month names, Chinese numerals and a spreadsheet's count of days, as _FORMS know them."""
    if _SERIAL.match(text):
        moment = _SERIAL_0 + timedelta(minutes=round(float(text) * 24 * 60))
        return f"{moment:%Y-%m-%d} {moment.hour}:{moment:%M}"
    text = _NUMERAL.sub(lambda found: numeral(found[0]), text)
    text = _DAY_MONTH.sub(lambda found: f"{found[3]}年{_month(found[2])}月{found[1]}日", text)
    return _MONTH_DAY.sub(lambda found: f"{found[3]}年{_month(found[1])}月{found[2]}日", text)


def _month(name: str) -> int:
    return _MONTHS.index(name) + 1


def numeral(text: str) -> str:
    """A Chinese number up to 99, or a year said digit by digit, in digits."""
    if "十" not in text:
        return "".join(_DIGITS[sign] for sign in text)
    number = number_in(text)
    return text if number is None else str(number)


def _days(year: int, month: int, day: int) -> Iterator[date]:
    """The day, if there is one; of a year of two digits, in both centuries."""
    for full in (1900 + year, 2000 + year) if year < 100 else (year,):
        with suppress(ValueError):
            if _FIRST_YEAR <= full <= _LAST_YEAR:
                yield date(full, month, day)
