"""Parse the starts and ends in a register of hours. reading/spans.py adds them up."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.operations.cells import can_read, duration_in
from services.volunteers.imports.earlier_hours.operations.date_cells import list_clocks, parse_when
from shared.imports.columns import CellUnreadable, normalise_code
from shared.parsing.clock_times import (
    DAY_MINUTES,
    TIMES_IN_TEXT,
    Clock,
    is_likeliest_evident,
    list_ranges,
    split_clocks,
)
from shared.parsing.numbers import HOURS
from shared.parsing.partial_dates import UNKNOWN, When

_LONGEST_UNCONFIRMED = 6 * 60  # of a span that passes noon or midnight without saying so
_BETWEEN_RANGES = re.compile(r"^[\s,;、/和及]*")


class Moment(NamedTuple):
    """A time of day, on a day that may be UNKNOWN."""

    when: When
    clock: Clock

    @property
    def minute(self) -> int:
        return self.clock.minutes + DAY_MINUTES * self.clock.is_next_day

    def __str__(self) -> str:
        return f"{self.minute // 60}:{self.minute % 60:02}"


def parse_moment(text: str, formats: Sequence[str] = ()) -> Moment:
    """Read 9:00, 下午2点半, 次日6:00 or 2019-03-05 14:30."""
    when = UNKNOWN
    clocks = list_clocks(text)
    if not clocks and re.search(r"\d", text):
        when = parse_when(text, formats)
        clocks = list_clocks(when.clock)
    if len(clocks) != 1:
        raise CellUnreadable(zh="时刻，如 14:30", en="a time such as 14:30")
    return Moment(when, clocks[0])


def parse_time_ranges(text: str, _formats: Sequence[str] = ()) -> list[tuple[Moment, Moment]]:
    """Read the starts and ends in 下午2点至4点 or 8:30-11:30，14:00-16:30."""
    ranges: list[tuple[Moment, Moment]] = []
    rest = text.casefold().removeprefix("t")
    while rest or not ranges:
        clocks, rest = split_clocks(_BETWEEN_RANGES.sub("", rest))
        if len(clocks) != 2 or not any(clock.is_marked for clock in clocks):
            raise CellUnreadable(zh="起止时刻，如 9:00-14:30", en="two times such as 9:00-14:30")
        ranges.append((Moment(UNKNOWN, clocks[0]), Moment(UNKNOWN, clocks[1])))
    return ranges


def parse_length(text: str, formats: Sequence[str] = ()) -> int:
    """Read the minutes of a duration, or of one range such as 12:00-13:00."""
    match parse_time_ranges(text) if is_time_range(text) else []:
        case [(start, end)] if span := find_certain_span(start.clock, end.clock):
            return span[1] - span[0]
    return int(duration_in(HOURS)(text, formats))


def find_certain_span(start: Clock, end: Clock) -> tuple[int, int] | None:
    """Return the start and end in minutes, or None if the user has to confirm the length.

    2:00-4:00 lasts two hours whichever is meant. 22:00-6:00 needs confirming, as the two may have
    been swapped, but 晚上10点-12:30 and 22:00-次日6:00 do not.
    """
    is_instant = start.minutes == end.minutes and start.is_next_day == end.is_next_day
    if is_instant:  # the volunteer signed in and out at once
        return start.minutes, end.minutes
    ranges = list_ranges(start, end)
    first, last = ranges[0]
    lengths = {other_last - other_first for other_first, other_last in ranges}
    if len(lengths) > 1 and not is_likeliest_evident(start, end):
        return None
    # 下午1:00-8:00 is in order on the clock's face, although 8:00 is before 13:00.
    is_on_face = start.day_part and not end.day_part and start.minutes >= 13 * 60
    written_start = start.minutes - DAY_MINUTES // 2 if is_on_face else start.minutes
    is_in_order = end.is_next_day or (end.minutes > written_start and last <= DAY_MINUTES)
    is_short = bool(start.day_part) and last - first <= _LONGEST_UNCONFIRMED
    # 晚上12点-7点 starts at midnight, so its end is in order too.
    is_from_midnight = bool(start.day_part) and first == DAY_MINUTES and end.minutes < 12 * 60
    return (first, last) if is_in_order or is_short or is_from_midnight else None


def is_clock_time(text: str) -> bool:
    return _has_time(text) and can_read(parse_moment, text)


def is_time_range(text: str) -> bool:
    return _has_time(text) and can_read(parse_time_ranges, text)


def _has_time(text: str) -> bool:
    """Check for 9:00, 九点 or 9 am. A bare 9 may be an amount."""
    return "点" in text or bool(re.search(TIMES_IN_TEXT, normalise_code(text).casefold()))
