"""Turn the days, weeks and shifts that rotas write into slots.

tokens.py finds the patterns of this module and of shared/parsing in a text. A ``read_…`` function
turns a match into a ``Slot``.

    NTH_WEEKDAY  第二个周六 (second Saturday)
    WEEK         第3周 (week 3), 下周 (next week), 单周 (odd weeks)
    SHIFT        上午 (morning), 夜班 (night shift), a班
"""

import re
from collections.abc import Sequence

from shared.parsing.clock_times import read_times, split_clocks
from shared.parsing.date_words import numeral_to_digits
from shared.parsing.days_in_text import Day, read_days, read_months
from shared.parsing.text import HAN
from shared.parsing.weekdays import SIGN_IN_TEXT, WEEK_WORD, WEEKDAY_SIGNS, list_weekdays
from shared.rotas.records import Slot

NTH_WEEKDAY = rf"第[一二三四五1-5]个{WEEK_WORD}{SIGN_IN_TEXT}"
WEEK = (
    r"第[\d一二三四五六七八九十]{1,3}周|[本这下单双隔]周(?![一二三四五六日])|[本这下单双隔](?=周)"
)
SHIFT = (
    "[上中下]午班?|早[上晨班]|傍晚|晚[上间班]|夜[间里班]|白[天班]|[日中午]班|[上放]学"
    "|一整天|[全整][天日]班?"
    rf"|第?[a-d甲乙丙丁一二三四1-4]班|(?<![{HAN}])[早中午晚夜](?![{HAN}])"
    rf"|(?<=\()[上下全白](?=\))|(?<![{HAN}])[上下](?=:)|^[上下]$"
    r"|\b(?:morning|afternoon|evening|night|all day|am|pm)\b"
)
SHORT_SHIFTS = {
    "上": "上午",
    "下": "下午",
    "全": "全天",
    "一整天": "全天",
    "白": "白班",
    "日": "白班",
}
# The part of the day that a shift's name gives to the times after it. The first match wins.
_DAY_PARTS = {
    "下午|放学|afternoon|pm": "下午",
    "夜|night": "夜",
    "晚|evening": "晚",
    "^中|^午": "中午",
}


def read_date(text: str) -> Slot:
    """Read a match of DAYS_IN_TEXT."""
    return Slot(*read_days(text))


def read_month(text: str) -> Slot:
    """Read a match of MONTHS_IN_TEXT."""
    year, months = read_months(text)
    return Slot(year=year, months=months)


def read_week(text: str) -> Slot:
    """Read a match of WEEK. Alternate weeks have no number."""
    label = text if text.endswith("周") else f"{text}周"
    number = numeral_to_digits(text[1:-1]) if text.startswith("第") else ""
    week = int(number) if number.isdecimal() else {"本": 1, "这": 1, "下": 2}.get(text[0], 0)
    return Slot(week=week, week_label=label)


def read_nth_weekday(text: str) -> Slot:
    """Read 第二个周六 as the Saturday from the 8th to the 14th."""
    last = 7 * int(numeral_to_digits(text[1]))
    return Slot(Day(0, 0, last - 6), Day(0, 0, min(last, 31)), (WEEKDAY_SIGNS[text[-1]],))


def read_weekdays(text: str) -> Slot:
    """Read a match of WEEKDAYS_IN_TEXT."""
    return Slot(weekdays=list_weekdays(text), is_weekly=text.startswith("每"))


def combine_shifts(shifts: Sequence[str]) -> tuple[str, ...]:
    """Write times as HH:MM, and let them replace the word before them.

    Times with several meanings get the likeliest. The duty's own shifts decide later.

    >>> combine_shifts(["上午", "11:00", "1:00", "晚班", "7点", "全天"])
    ('11:00-13:00', '19:00', '全天')
    """
    combined: list[str] = []
    word = ""
    for shift in _join_single_times(shifts):
        candidates = read_times(shift).candidates if _count_times(shift) else ()
        if not candidates:
            combined.append(shift)
            word = shift
            continue
        if word:
            combined.pop()
            day_part = next((part for key, part in _DAY_PARTS.items() if re.search(key, word)), "")
            candidates = read_times(day_part + shift).candidates or candidates
        combined.append(str(candidates[0]))
        word = ""
    return tuple(dict.fromkeys(combined))


def _join_single_times(shifts: Sequence[str]) -> list[str]:
    """Join a start and an end that stand in two cells."""
    joined: list[str] = []
    for shift in shifts:
        if joined and _count_times(joined[-1]) == _count_times(shift) == 1:
            joined[-1] += f"-{shift}"
        else:
            joined.append(shift)
    return joined


def _count_times(shift: str) -> int:
    """Return 1 for a time, 2 for a range, and 0 for a word such as 上午 or 1班."""
    clocks, rest = split_clocks(shift)
    return 0 if rest else len(clocks)
