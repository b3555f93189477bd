"""Read lengths of time: 2.5, 2:30, 两个半小时, 95分钟, 2h 30min."""

import re
import unicodedata
from decimal import ROUND_HALF_UP, Decimal
from functools import lru_cache

from shared.parsing.numbers import HOURS, MINUTES, number_in
from shared.parsing.readings import CellReading, read_longest_start

_NUMBER = r"(?:\d+(?:\.\d+)?|[一二两三四五六七八九十]+)"
_IN_MINUTES = rf"{_NUMBER} ?(?:分钟|min(?:ute)?s?(?![a-z]))"
DURATION_IN_TEXT = (
    rf"(?:(?:{_NUMBER}(?:个半?)?|半个?) ?(?:小时|钟头|h(?:ou)?rs?(?![a-z])|h(?![a-z]))"
    rf"(?:半(?![天日])| ?{_IN_MINUTES}|{_NUMBER}分(?!\w))?|{_IN_MINUTES})"
)
"""A pattern that finds a duration with its unit among other words, as in 每次1小时30分钟."""

_STOPWATCH = re.compile(r"(\d{1,5}):([0-5]\d)(?::([0-5]\d))?")


def read_duration(text: str, unit: str = "") -> CellReading[Decimal]:
    """Read the duration at the start of a text, in minutes. ``unit`` applies to a bare number.

    >>> [int(minutes) for minutes in read_duration("2").candidates]  # hours or minutes
    [120, 2]
    >>> read_duration("两个半小时(含路途)").unused  # "including the journey"
    '(含路途)'
    """
    units = (unit,) if unit else (HOURS, MINUTES)
    return read_longest_start(text, lambda start: (exact_minutes(start, each) for each in units))


def exact_minutes(text: str, unit: str = HOURS) -> Decimal | None:
    """Return the minutes, or None unless the whole text is one duration."""
    stopwatch = _STOPWATCH.fullmatch(unicodedata.normalize("NFKC", text).strip())
    if stopwatch and unit == HOURS:
        hours, minutes, seconds = (int(part or 0) for part in stopwatch.groups())
        return Decimal(hours * 60 + minutes + (seconds >= 30))
    amount = number_in(re.sub(r"(?<=\d) ?时", HOURS, text), unit)
    if amount is None or unit == MINUTES:
        return amount
    return round(amount * 60, 6)  # 20分钟 is 0.333… hours, and has to come back as 20


@lru_cache(maxsize=4096)
def read_minutes(text: str, unit: str = HOURS) -> int | None:
    """Return a duration to the nearest minute, or None unless the whole text is one.

    >>> [read_minutes(text) for text in ("2.5", "2:30", "150分钟", "请假")]
    [150, 150, 150, None]
    """
    minutes = exact_minutes(text, unit)
    return None if minutes is None else int(minutes.quantize(Decimal(1), ROUND_HALF_UP))
