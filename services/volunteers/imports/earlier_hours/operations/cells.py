"""Parse the durations, counts and marks in a register of hours.

Every column parser takes the cell's text and the date formats to try, even if it needs no formats.
"""

import re
from collections.abc import Sequence
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from shared.imports.columns import (
    CellUnreadable,
    Parse,
    describe_unused,
    normalise_code,
    parse_count,
)
from shared.imports.units import looks_like_duration
from shared.parsing.durations import read_duration, read_minutes
from shared.parsing.marks import read_attendance
from shared.parsing.numbers import HOURS, number_in
from shared.refusal import Invalid

# The value of a ticked cell. It means attendance, whose length is decided elsewhere.
TICK = "tick"
_SIGN = re.compile("^[-−–+] ?")
# Matches "30积分" (points), "5个时间币" (time coins); not "30分钟" (minutes).
_POINTS_UNIT = re.compile(" ?(?:积分|[个枚]?(?:时间|爱心)?币|点)$")


class Figure(NamedTuple):
    """A signed amount of a time bank. ``number`` is the bare numeral, for a column of points."""

    minutes: int | None
    """None if the cell holds no number."""
    number: Decimal = Decimal(0)


def parse_figure(text: str, _formats: Sequence[str] = ()) -> Figure:
    """Read 2.5, +2.5, -90分钟 or 30积分. Never raises, as a doubtful balance holds up no hours."""
    return _read_figure(text)


@lru_cache(maxsize=4096)
def _read_figure(text: str) -> Figure:
    text = normalise_code(text)
    sign = -1 if text.startswith(("-", "−", "–")) else 1
    size = _POINTS_UNIT.sub("", _SIGN.sub("", text))
    if (minutes := read_minutes(size)) is None:
        return Figure(None)
    numeral = re.match(r"[\d,.]*", size)
    number = number_in(numeral[0]) if numeral else None
    return Figure(sign * minutes, sign * (Decimal(minutes) / 60 if number is None else number))


def parse_change(text: str, _formats: Sequence[str] = ()) -> Figure:
    if (figure := parse_figure(text)).minutes is None:
        raise CellUnreadable(zh="时长，如 2.5 或 -2", en="a duration such as 2.5 or -2")
    return figure


def duration_in(unit: str) -> Parse:
    """Return a parser of 2.5, 2:30, 两个半小时 or 95分钟, which rounds to the nearest minute."""

    def parse(text: str, _formats: Sequence[str]) -> int:
        if (minutes := read_minutes(text, unit)) is None:
            zh, en = describe_unused(read_duration(text, unit))
            raise CellUnreadable(
                zh=f"不小于 0 的时长，如 2.5、2小时30分或 150分钟{zh}",
                en=f"a duration of 0 or more, such as 2.5, 2 h 30 min or 150 min{en}",
            )
        return minutes

    return parse


def is_tick(text: str) -> bool:
    """Check for a mark that may mean attendance. A circle counts unless the sheet's key objects."""
    reading = read_attendance(text)
    return True in reading.candidates and not reading.unused


def is_absence(text: str) -> bool:
    return read_attendance(text).certain is False


def parse_grid_cell(text: str, formats: Sequence[str]) -> int | str:
    """Parse a cell under a month or activity: minutes, or TICK."""
    if is_tick(text):
        return TICK
    return 0 if is_absence(text) else int(duration_in(HOURS)(text, formats))


def parse_service_count(text: str, _formats: Sequence[str] = ()) -> int:
    if is_tick(text):
        return 1
    if is_absence(text):
        return 0
    return parse_count(text.removesuffix("天"))


def can_read(parse: Parse, text: str) -> bool:
    try:
        return parse(text, ()) is not None
    except Invalid:
        return False


def is_amount(text: str) -> bool:
    """Check for a duration. A whole number of six digits or more is taken for an identifier."""
    is_code = text.isdecimal() and len(text) > 5
    return not is_code and looks_like_duration(text) and read_minutes(text) is not None


def is_count(text: str) -> bool:
    return len(text) < 5 and looks_like_duration(text) and can_read(parse_service_count, text)
