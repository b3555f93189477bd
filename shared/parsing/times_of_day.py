"""Require one meaning of a typed time or range, for callers that cannot ask which is meant."""

import re
from collections.abc import Sequence
from datetime import time

from shared.parsing.clock_times import (
    DAY_MINUTES,
    is_likeliest_evident,
    read_times,
    split_clocks,
)
from shared.refusal import Invalid


class NoTimes(Invalid):
    zh = "无法识别，应为时间，如 09:00-12:00。"
    en = "Time not recognised. Use a format such as 09:00-12:00."


class TimesUnclear(Invalid):
    zh = "无法确定是上午还是下午：请用24小时制填写，如 14:00-16:00。"
    en = "This could be am or pm. Use the 24-hour clock, for example 14:00-16:00."


class SeveralPeriods(Invalid):
    zh = "包含多个时间段：每个场次请单独写一行。"
    en = "This cell has more than one time range. Use one row for each shift."


class DayIsOver(Invalid):
    zh = "开始时间不能为24:00：请填写0:00和次日的日期。"
    en = "A shift cannot start at 24:00. Enter 0:00 and the next day's date."


# Every column parser is called with ``_formats``, which this one does not need.
def parse_times(text: str, _formats: Sequence[str] = ()) -> list[time]:
    """Return the start time, and the end time if the text gives an end or a duration.

    Raises NoTimes, TimesUnclear, SeveralPeriods, DayIsOver.

    >>> for text in ("下午两点半", "9:00 2小时", "晚上7:00-9:00", "9-11 pm", "18:00-8:00"):
    ...     print(*parse_times(text))
    14:30:00
    09:00:00 11:00:00
    19:00:00 21:00:00
    21:00:00 23:00:00
    18:00:00 08:00:00
    """
    reading = read_times(text)
    if not reading.candidates:
        raise NoTimes
    times, *others = reading.candidates
    if reading.unused:
        raise SeveralPeriods if times.end and ":" in reading.unused else NoTimes
    clocks, _ = split_clocks(text)
    if others and not (len(clocks) == 2 and is_likeliest_evident(*clocks)):
        raise TimesUnclear
    if times.start == DAY_MINUTES:  # 0:00 would be a day early
        raise DayIsOver
    # Two times of day cannot express a start on the next day, or more than 24 hours.
    if times.start > DAY_MINUTES or (times.end or 0) - times.start > DAY_MINUTES:
        raise NoTimes
    return [_to_time(minutes) for minutes in times if minutes is not None]


def is_single_time(text: str) -> bool:
    """Return whether the text is a single, possibly ambiguous, time."""
    clocks, rest = split_clocks(text)
    return len(clocks) == 1 and not rest


def parse_time_of_day(text: str) -> time | None:
    """Return the time in a form's field, such as 9:30 or 下午两点, or None for anything else.

    The field uses the 24-hour clock, so 2:00 is at night. 2点 and a bare number are refused.
    """
    reading = read_times(text)
    if not is_single_time(text) or text.strip().isdecimal():
        return None
    times, *others = reading.candidates
    if times.start >= DAY_MINUTES or (others and not re.search("[:：.]", text)):
        return None
    return _to_time(times.start)


def _to_time(minutes: int) -> time:
    return time(*divmod(minutes % DAY_MINUTES, 60))
