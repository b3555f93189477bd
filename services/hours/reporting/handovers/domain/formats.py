"""Find, choose and apply a column's format, which is a pattern such as "yyyy/MM/dd" or "0.0"."""

import re
from datetime import date, datetime, time
from decimal import ROUND_HALF_UP, Decimal

from shared.parsing.clock_times import DIGITAL_CLOCK
from shared.parsing.date_forms import COMPACT_DAY, COMPACT_MONTH, FULL_DATE, YEAR_AND_MONTH
from shared.parsing.date_words import YEAR
from shared.spreadsheets.templates.values import Moment, Value

_DAYS = ("yyyy-MM-dd", "yyyy/MM/dd", "yyyy/M/d", "yyyy.MM.dd", "yyyyMMdd", "yyyy年M月d日")
_MONTHS = ("yyyy-MM", "yyyy.MM", "yyyyMM", "yyyy年M月")
_CLOCKS = ("HH:mm", "HH:mm:ss", "H:mm")
_INSTANTS = tuple(f"{day} {clock}" for day in _DAYS[:3] for clock in _CLOCKS[:2])
_HOURS = ("0.00", "0.0", "0", "H:mm")
FORMATS = {
    "date": _DAYS,
    "filled_on": _DAYS,
    "birth_date": _DAYS + _MONTHS,
    "month": _MONTHS,
    "start": _INSTANTS + _DAYS,
    "end": _INSTANTS + _DAYS,
    "start_time": _CLOCKS,
    "end_time": _CLOCKS,
    "hours": _HOURS,
    "year_hours": _HOURS,
}
"""The formats that the page offers for each content. A template may state another."""

_FIELD = re.compile("yyyy|yy|MM?|dd?|HH?|mm?|ss")
_SEPARATOR = "[-/.:年月日号时分秒 T]"
_PATTERN = re.compile(rf"(?:(?:{_FIELD.pattern}){_SEPARATOR}{{0,2}}){{2,6}}")
_PATTERN_IN_TEXT = re.compile(rf"(?<![a-z]){_PATTERN.pattern}(?![a-z])", re.I)
_DECIMALS = re.compile(
    r"([1-4一二两])位小数|小数点?后?([1-4一二两])位|([1-4]) decimals?(?: places?)?"
)
_DECIMAL_COUNTS = {"一": "1", "二": "2", "两": "2"}
_NAMED_FIELDS = re.compile(r"年([-/.])月\1日")
# An example of a date, a time, or both: 2024/1/5, 20240105, 09:00, 2024-01-05 09:00:00.
_EXAMPLE = re.compile(
    rf"(?<!\d)(?P<day>(?={YEAR}){FULL_DATE}[日号]?|{YEAR_AND_MONTH}|{COMPACT_DAY}|{COMPACT_MONTH})?"
    rf" ?(?P<clock>{DIGITAL_CLOCK})?(?!\d)"
)


def find_format(text: str) -> tuple[str, str] | None:
    """Return the format that a text states, and the words that state it.

    >>> find_format("格式YYYY-MM-DD hh:mm")
    ('yyyy-MM-dd HH:mm', 'YYYY-MM-DD hh:mm')
    >>> find_format("保留一位小数")
    ('0.0', '一位小数')
    """
    if match := _DECIMALS.search(text):
        count = next(filter(None, match.groups()))
        return "0." + "0" * int(_DECIMAL_COUNTS.get(count, count)), match[0]
    if match := _NAMED_FIELDS.search(text):
        return match[1].join(("yyyy", "MM", "dd")), match[0]
    for match in _PATTERN_IN_TEXT.finditer(text):
        # Offices mix the cases, so "mm" means minutes only after the hour.
        day, hour, clock = match[0].rstrip("-/.: ").lower().partition("h")
        pattern = day.replace("m", "M").replace("t", "T") + (hour + clock).replace("h", "H")
        if len(_list_fields(pattern)) > 1:
            return pattern, match[0]
    return None


def find_example_format(text: str) -> tuple[str, str] | None:
    """Return the format of an example in a text, and the example.

    >>> find_example_format("如2024/1/15 09:00")
    ('yyyy/M/d HH:mm', '2024/1/15 09:00')
    """
    match = next((match for match in _EXAMPLE.finditer(text) if match[0].strip()), None)
    if match is None:
        return None
    day, clock = match.groups("")
    numbers = re.findall(r"\d+", day)
    has_zero = any(number.startswith("0") for number in numbers)
    is_short = any(len(number) == 1 for number in numbers) or ("年" in day and not has_zero)
    fields = ["yyyy", "M", "d"] if is_short else ["yyyy", "MM", "dd"]
    fields = ["yyyyMMdd"[: len(day)]] if day.isdecimal() else fields[: len(numbers)]
    fields += ["HH" if clock[:2].isdecimal() else "H", "mm", "ss"]
    example = match[0].strip()
    return re.sub(r"\d+", "{}", example).format(*fields), example


def _list_fields(pattern: str) -> set[str]:
    return {field[0] for field in _FIELD.findall(pattern)}


def is_format_of(holds: str, pattern: str) -> bool:
    """Check that a content has what the pattern shows, and that the pattern shows enough of it."""
    if holds in ("hours", "year_hours") and re.fullmatch(r"0(?:\.0{1,4})?", pattern):
        return True
    if holds not in FORMATS or not _PATTERN.fullmatch(pattern):
        return False
    offered = [_list_fields(offered) - {"s"} for offered in FORMATS[holds]]
    has_loose_seconds = "s" in pattern and "H" not in pattern
    return _list_fields(pattern) - {"s"} in offered and not has_loose_seconds


def apply_format(value: Value, pattern: str) -> Value:
    """Return a date, a time or a number of hours in a format. Hours default to two decimals.

    >>> [str(apply_format(Decimal(148) / 60, pattern)) for pattern in ("", "0.0", "H:mm")]
    ['2.47', '2.5', '2:28']
    """
    if isinstance(value, Moment) and pattern:
        return Moment(value.value, format_moment(value.value, pattern))
    if not isinstance(value, Decimal):
        return value
    if "H" in pattern:
        hours, minutes = divmod(round(value * 60), 60)
        return _fill_pattern(pattern, {"H": hours, "m": minutes})
    return value.quantize(Decimal(pattern or "0.00"), ROUND_HALF_UP)


def format_partial_date(iso: str, pattern: str) -> str | None:
    """Write a year or a month in a format, or return None if the format needs more than is known.

    >>> format_partial_date("1968-05", "yyyy.MM"), format_partial_date("1968-05", "yyyy.MM.dd")
    ('1968.05', None)
    """
    numbers = dict(zip("yM", map(int, iso.split("-")), strict=False))
    return _fill_pattern(pattern, numbers) if _list_fields(pattern) <= numbers.keys() else None


def format_moment(moment: date | time, pattern: str) -> str:
    """Write a date or time. Seconds are 00, because service is counted in whole minutes."""
    numbers: dict[str, int] = {}
    if isinstance(moment, date):
        numbers |= {"y": moment.year, "M": moment.month, "d": moment.day}
    if isinstance(moment, datetime | time):
        numbers |= {"H": moment.hour, "m": moment.minute}
    return _fill_pattern(pattern, numbers)


def _fill_pattern(pattern: str, numbers: dict[str, int]) -> str:
    def write(match: re.Match[str]) -> str:
        field = match[0]
        number = numbers.get(field[0], 0)
        return str(number % 100 if field == "yy" else number).zfill(len(field))

    return _FIELD.sub(write, pattern)
