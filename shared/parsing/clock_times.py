"""Read times of day as people write them: 09:00-12:00, 9am-1pm, 下午两点到四点, 9:00 2小时.

>>> for text in ("傍晚5点-7点", "1:00-1:30", "晚上10点-12:30"):
...     print(*read_times(text).candidates)
17:00-19:00
01:00-01:30 13:00-13:30
22:00-00:30
>>> read_times("9点一刻-11点 雨天取消").unused  # "cancelled if it rains"
'雨天取消'
"""

import re
import unicodedata
from functools import lru_cache
from typing import NamedTuple

from shared.parsing.durations import read_duration
from shared.parsing.numbers import number_in
from shared.parsing.readings import CellReading

DAY_MINUTES = 24 * 60
_HALF_DAY = 12 * 60
_ONE_AM = 60
_ONE_PM = 13 * 60
_EARLY = 6 * 60  # an earlier time, such as 2:00, may mean the afternoon
_AFTERNOONS_END_BEFORE = 7 * 60  # on the 12-hour clock
_NIGHT_SHIFTS_FROM = 16 * 60
_DAY_SHIFTS_FROM = 8 * 60  # by when a night shift has ended

_EVENING = range(17, 25)  # 晚上12点 is 24:00
_NIGHT = (*range(18, 25), *range(1, 6))
_HOURS_OF_DAY_PARTS = {
    "凌晨": range(7), "清晨": range(4, 10), "早晨": range(4, 11), "早上": range(1, 12),
    "上午": range(1, 13), "中午": range(10, 15), "下午": range(12, 24), "午后": range(12, 19),
    "傍晚": range(16, 21), "晚上": _EVENING, "晚间": _EVENING, "夜间": _NIGHT, "夜里": _NIGHT,
    "早": range(1, 12), "晚": _EVENING, "夜": _NIGHT, "am": range(12), "pm": range(12, 24),
}  # fmt: skip
DAY_PART = f"(?:{'|'.join(word for word in _HOURS_OF_DAY_PARTS if not word.isascii())})"
"""A pattern for the Chinese words that say which part of the day a time is in, such as 下午."""

_NEXT_DAY = "次日|第2天|next day"
# One time of day: "9", "9:30", "0930", "9:30 pm" or "次日凌晨2点半", but not "noon" or "12345".
# ``(?!\d)`` stops "0930" from being read as the hour 09 with "30" left over.
_CLOCK = re.compile(
    rf"(?P<next_day>{_NEXT_DAY})?\s*(?P<before>{DAY_PART}|[ap]m)?\s*"
    r"(?:(?P<hour>\d\d?)(?:\s?[:.]\s?(?P<minute>\d\d)(?::[0-5]\d(?:\.\d+)?)?"  # 9:30, 9.30, 9:30:00
    r"|[点时h]钟?整?(?:(?P<quarters>半|[13]刻)钟?|(?P<minutes>\d\d?)分?)?)?"  # 9点半, 9点30分
    r"|(?P<compact>\d?\d)(?P<last>\d\d))(?!\d)(?:\s*(?P<after>[ap]m))?"  # 0930; then am or pm
)
UNTIL = r"\s*(?:[-－‐-―−~～〜]+|至|到|to|until|till)\s*"
# Joins two times: "9-11", "9至11", "9 to 11". A space does so in "9:00 11:00", but not in "9 11".
_RANGE_SEPARATOR = re.compile(rf"(?:起|开始)?(?:{UNTIL}|\s+(?=\d\d?:))")
_BEFORE_DURATION = re.compile(r"(?:起|开始)?[\s,;]*(?P<bracket>\()?\s*(?:共|for)?")
_QUARTERS = {"半": 30, "1刻": 15, "3刻": 45}
_NUMERAL = re.compile("[零一二两三四五六七八九十百]+")

DIGITAL_CLOCK = r"\d\d?[:：]\d\d(?:[:：]\d\d)?"  # 9:30 or 09:30:00
DOTTED_CLOCK = r"\d\d?\.\d\d"  # 9.30, which is a time only where the context says so
_HOUR = r"(?:2[0-4]|[01]?\d|二?十[一二三四五六七八九]?|[零一二两三四五六七八九])"
_MINUTE = r"(?:[0-5]\d(?![月日号])|[二三四五]?十[一二三四五六七八九]?|零[一二三四五六七八九])"
_MARKED_CLOCK = (
    rf"(?:(?:{_HOUR}[:：][0-5]\d(?::[0-5]\d)?"
    rf"|{_HOUR}[点时]钟?整?(?:半|[一三13]刻|{_MINUTE}分?|[\d一二三四五六七八九]分)?)"
    rf"(?: ?[ap]m(?![a-z]))?|{_HOUR} ?[ap]m(?![a-z]))"
)
TIMES_IN_TEXT = (
    rf"(?:(?:{DAY_PART} ?)?(?:{_MARKED_CLOCK}|{_HOUR}){UNTIL}"
    rf"(?:次日|第二天)?{DAY_PART}?{_MARKED_CLOCK}"
    # Alone, a time in words needs its part of the day: 下午两点, but not the 一点 of 献一点爱心.
    rf"|(?:次日)?(?:{DAY_PART} ?|(?=\d)){_MARKED_CLOCK})"
)
"""A pattern that finds a time or a range among other words, for ``read_times`` to read."""


class Clock(NamedTuple):
    """One written time, before the other end of its range is considered."""

    minutes: int
    """Minutes since midnight, on the 24-hour clock if the part of the day was given."""
    day_part: str
    day_part_follows: bool
    """Whether it follows the time, as in 9-11 pm, and so may apply to the start too."""
    is_24_hour: bool
    """Whether the digits show the 24-hour clock, as in 14:00, 0:30 or 02:00."""
    is_next_day: bool
    is_marked: bool
    """Whether the text can only be a time. 9, 0930 and 9.30 may also be numbers or dates."""


class Times(NamedTuple):
    """A start and perhaps an end, in minutes since the midnight before the start.

    An end on the next day counts on: 22:00-6:00 ends at 30 * 60.
    """

    start: int
    end: int | None = None

    def __str__(self) -> str:
        times = (minutes % DAY_MINUTES for minutes in self if minutes is not None)
        return "-".join(f"{minutes // 60:02}:{minutes % 60:02}" for minutes in times)


@lru_cache(maxsize=4096)
def read_times(text: str) -> CellReading[Times]:
    """Read the time, the range, or the time and duration at the start of a text."""
    clocks, rest = split_clocks(text)
    if not clocks:
        return CellReading(unused=text.strip())
    if len(clocks) == 1:
        candidates = [Times(start) for start in _list_starts(clocks[0])]
    else:
        candidates = [Times(*minutes) for minutes in list_ranges(*clocks)]
    length, after_length = _split_length(rest)
    if length and len(clocks) == 1:
        return CellReading(
            tuple(Times(start, start + length) for start, _ in candidates), after_length
        )
    # A duration after a range is used only if it agrees, as in 9:00-11:00 (2小时).
    if length and (
        agreeing := [times for times in candidates if times.end == times.start + length]
    ):
        return CellReading(tuple(agreeing), after_length)
    return CellReading(tuple(candidates), "" if rest in ("起", "开始") else rest)


@lru_cache(maxsize=4096)
def split_clocks(text: str) -> tuple[tuple[Clock, ...], str]:
    """Return the one or two times at the start of a text, if any, and the rest in lower case."""
    text = _normalise(text)
    first = _CLOCK.match(text)
    start = _read_clock(first) if first else None
    if first is None or start is None:
        return (), text
    separator = _RANGE_SEPARATOR.match(text, first.end())
    second = _CLOCK.match(text, separator.end()) if separator else None
    end = _read_clock(second) if second else None
    if second is None or end is None:
        return (start,), text[first.end() :].strip()
    return (start, end), text[second.end() :].strip()


def _split_length(text: str) -> tuple[int, str]:
    """Read a duration such as "(2小时)" or ", 90 min". Return its minutes or 0, and the rest."""
    lead = _BEFORE_DURATION.match(text)
    reading = read_duration(text[lead.end() :] if lead else text)
    is_time = ":" in text.removesuffix(reading.unused)  # here, 2:30 is another time of day
    if is_time or len(reading.candidates) != 1 or not 0 < reading.candidates[0] <= DAY_MINUTES:
        return 0, text
    rest = reading.unused.removeprefix(")") if lead and lead["bracket"] else reading.unused
    return round(reading.candidates[0]), rest.strip()


def _normalise(text: str) -> str:
    """Convert to lower case and half-width characters, a.m. to am, and 二十 to 20."""
    text = unicodedata.normalize("NFKC", text).casefold().strip()
    return _NUMERAL.sub(_numeral_to_digits, re.sub(r"([ap])\.m\.?", r"\1m", text))


def _numeral_to_digits(numeral: re.Match[str]) -> str:
    """Convert a Chinese numeral. Keep the zero of 九点零五; leave a range such as 二三 as it is."""
    zero = "0" if numeral[0].startswith("零") and len(numeral[0]) > 1 else ""
    number = number_in(numeral[0][len(zero) :])
    return numeral[0] if number is None else f"{zero}{number}"


def _read_clock(match: re.Match[str]) -> Clock | None:
    """Return None for a time that does not exist: 25:00, 9:75, 13pm or 上午14点."""
    hour_text = match["hour"] or match["compact"]
    hour = int(hour_text)
    minute = int(match["minute"] or match["minutes"] or match["last"] or 0)
    written = hour * 60 + minute + _QUARTERS.get(match["quarters"] or "", 0)
    day_part = match["before"] or match["after"] or ""
    is_bad_hour = day_part in ("am", "pm") and not (match["minute"] or 1 <= hour <= 12)
    if minute > 59 or written > DAY_MINUTES or is_bad_hour:
        return None
    minutes = _move_into_day_part(written, day_part) if day_part else written
    # Both parts must agree if there are two, which they do not in 上午9点pm.
    if minutes is None or _move_into_day_part(minutes, match["after"] or day_part) != minutes:
        return None
    return Clock(
        minutes,
        day_part,
        day_part_follows=not match["before"],
        is_24_hour=hour > 12 or (hour_text.startswith("0") and not day_part),
        is_next_day=bool(match["next_day"]),
        is_marked=bool(day_part or re.search("[:点时]", match[0])),
    )


def _move_into_day_part(minutes: int, day_part: str) -> int | None:
    """Convert a time to the 24-hour clock, or return None if that part of the day lacks it.

    >>> [_move_into_day_part(12 * 60, day_part) // 60 for day_part in ("am", "中午", "晚上")]
    [0, 12, 24]
    """
    if not day_part:
        return minutes
    if minutes >= _ONE_PM:  # already on the 24-hour clock
        candidates = [minutes]
    else:
        candidates = [*range(minutes % _HALF_DAY, DAY_MINUTES + 1, _HALF_DAY)]
    hours = _HOURS_OF_DAY_PARTS[day_part]
    return next((candidate for candidate in candidates if candidate // 60 in hours), None)


def _list_starts(clock: Clock) -> list[int]:
    """List the meanings of a time that has no end. 2:00 may be 14:00, but 02:00 may not."""
    if clock.is_next_day:
        return [clock.minutes + DAY_MINUTES]
    if not clock.day_part and not clock.is_24_hour and clock.minutes < _EARLY:
        return [clock.minutes, clock.minutes + _HALF_DAY]
    return [clock.minutes]


def list_ranges(first: Clock, second: Clock) -> list[tuple[int, int]]:
    """List the starts and ends that two times may mean, likeliest first. See ``Times``."""
    start = first.minutes
    end = second.minutes
    if first.is_next_day:
        ranges = list_ranges(first._replace(is_next_day=False), second._replace(is_next_day=False))
        return [(start + DAY_MINUTES, end + DAY_MINUTES) for start, end in ranges]
    if second.is_next_day:
        return [(start, end + DAY_MINUTES)]
    if second.day_part and not first.day_part and start < _ONE_PM:
        return _list_ranges_by_end(first, second)
    if second.day_part or end >= _ONE_PM or end < _ONE_AM <= start:  # the end has one meaning
        return [(start, end if end > start else end + DAY_MINUTES)]
    if end > start and not first.day_part:
        # 2:00-4:00 may be all in the afternoon, but 02:00-04:00 and 5:00-12:30 may not.
        starts = _list_starts(first) if end <= _HALF_DAY else [start]
        return [(candidate, candidate + end - start) for candidate in starts]
    return [(start, candidate) for candidate in _list_ends(first, second)]


def is_likeliest_evident(first: Clock, second: Clock) -> bool:
    """Check whether the first of several meanings of a range can be taken without asking.

    - An end names its part of the day because the start is in another: 7:00-晚上9点 starts in the
      morning. A start in the small hours, as in 2:00-下午4:00, may well share it.
    - After a start on the 24-hour clock, 14:00-8:00 and 22:00-12:00 end on the next day. Only an
      end that would fall in the small hours is read as that afternoon: 14:00-5:00.
    """
    start, _ = list_ranges(first, second)[0]
    if first.day_part:
        return False
    if second.day_part:
        return start < _HALF_DAY and (first.is_24_hour or start >= _EARLY)
    return start >= _ONE_PM


def _list_ends(first: Clock, second: Clock) -> list[int]:
    """List the meanings of an end that is written on the 12-hour clock, or may be.

    晚上7:00-9:00 and 晚上19:00-9:00 end at the first 9:00 after their start. 9:00-5:00 may end in
    the afternoon or on the next day. So may 晚上19:00-8:00, which has the hours of a night shift.
    """
    start = first.minutes
    end = second.minutes
    soonest = next(later for later in range(end, 3 * DAY_MINUTES, _HALF_DAY) if later > start)
    next_day = end + DAY_MINUTES
    if soonest == next_day:
        return [soonest]
    is_night_shift = first.is_24_hour and start >= _NIGHT_SHIFTS_FROM
    if first.day_part:
        is_evening = first.day_part.startswith(("晚", "夜"))
        may_be_overnight = is_night_shift and is_evening and end <= _DAY_SHIFTS_FROM
        return [next_day, soonest] if may_be_overnight else [soonest]
    is_all_24_hour = start >= _ONE_PM and (second.is_24_hour or end >= _AFTERNOONS_END_BEFORE)
    is_overnight = is_night_shift or is_all_24_hour or end == start
    return [next_day, soonest] if is_overnight else [soonest, next_day]


def _list_ranges_by_end(first: Clock, second: Clock) -> list[tuple[int, int]]:
    """List the meanings of a range in which only the end names its part of the day.

    "9-1 pm" can only start at 9:00. "9-11 pm" starts at 21:00, because a trailing "pm" covers both
    times. 9点-晚上11点 and 10点-凌晨2点 may start in the morning or in the evening.
    """
    morning = first.minutes % _HALF_DAY
    end = second.minutes
    starts = [start for start in (morning, morning + _HALF_DAY) if start < end]
    if first.minutes >= _HALF_DAY and len(starts) == 2:  # 12点-下午2点 starts at noon
        return [(first.minutes, end)]
    if not starts:
        return [(start, end + DAY_MINUTES) for start in (morning + _HALF_DAY, morning)]
    if second.day_part_follows:
        return [(starts[-1], end)]
    return [(start, end) for start in starts]
