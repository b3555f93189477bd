"""The patterns of the days, weekdays and times that rotas write, and their values.

tokens.py finds these patterns in a text. A ``read_…`` function turns a match into a ``Slot``, which
holds days and shifts as far as they are known; an unknown year or month is 0.

    DATE         11月2日, 2026-11-02, 2日, 2-6日, 20261102, or Excel's five-digit day number
    MONTH        2026年11月, 10-12月, 第四季度 (fourth quarter)
    NTH_WEEKDAY  第二个周六 (second Saturday)
    WEEK         第3周 (week 3), 下周 (next week), 单周 (odd weeks)
    WEEKDAYS     周一至周五 (Monday to Friday), 周末 (weekend), mon
    SHIFT        上午 (morning), 夜班 (night shift), a班

``Day`` is (year, month, day, offset). A day without a month lies ``offset`` months after the
title's. A slot's first arguments are its first day, its last day if it is a range, and its
weekdays, with 0 for Monday. A shift is a word or a time, such as "上午" or "08:30-11:30".
"""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from shared.imports.dates import numeral_to_digits
from shared.parsing.clock_times import read_times, split_clocks
from shared.parsing.text import HAN
from shared.rotas.records import Day, Slot

WEEKDAY_SIGNS = {sign: number for number, sign in enumerate("一二三四五六日")} | {"天": 6, "七": 6}
_ENGLISH_WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
_ENGLISH_MONTHS = (
    *("jan(?:uary)?", "feb(?:ruary)?", "mar(?:ch)?", "apr(?:il)?", "may", "june?", "july?"),
    *("aug(?:ust)?", "sep(?:t|tember)?", "oct(?:ober)?", "nov(?:ember)?", "dec(?:ember)?"),
)
_TO = r" ?(?:[-–—~至到]+|to) ?"
_Y = r"20\d\d"
_M = r"(?:1[0-2]|0?[1-9])"
_D = r"(?:3[01]|[12]\d|0?[1-9])(?!\d)"
# What follows a number that is no day: 8点 (o'clock), 3人 (people), 2号门 (gate 2).
_NOT_A_DAY = r"(?![:点时月人名次个]|小时|号[门岗楼线]|\.\d)"
_WEEK = "(?:星期|礼拜|周)"
# A weekday's character, unless exactly one more character ends the word: 周三妹 is a name, and the
# 天 of 周一天气 is no Sunday. Characters that go with weekdays are exempt, as 晚 is in 周三晚.
_SIGN = (
    rf"[一二三四五六日天](?![^\W\d一二三四五六日上下早晚全白夜中休至到和及值起周a-z](?![{HAN}]))"
)
_FULL_DAY = (
    rf"(?:(?:{_Y} ?年 ?)?{_M} ?月 ?{_D}{_NOT_A_DAY}|{_Y}[-./]{_M}[-./]{_D}"
    rf"|{_M}[./]{_D}{_NOT_A_DAY}|{_M}-{_D}(?![日号]){_NOT_A_DAY}) ?[日号]?(?<! )"
)
_BARE_DAY = rf"{_D}{_NOT_A_DAY} ?[日号]"
_NOTED = rf"(?: ?\({_WEEK}?{_SIGN}\))"
DATE = (
    rf"(?:{_FULL_DAY}|{_BARE_DAY})(?:{_NOTED}?{_TO}(?:{_FULL_DAY}|{_D}{_NOT_A_DAY}[日号]?){_NOTED}?)?"
    rf"|{_D}{_TO}{_BARE_DAY}|{_Y}(?:0[1-9]|1[0-2])[0-3]\d(?!\d)|^4\d{{4}}$|^5[0-4]\d{{3}}$"
)
MONTH = (
    rf"(?:{_Y} ?年度? ?)?(?:{_M}月?(?:{_TO}|、)(?:{_Y}年)?{_M} ?月份?(?! ?\d)|{_M} ?月份?(?!\d)"
    rf"|第?[一二三四1-4]季度)|{_Y}[-./]{_M}(?![-./]?\d)|{_Y} ?年度?"
)
NTH_WEEKDAY = rf"第[一二三四五1-5]个{_WEEK}{_SIGN}"
WEEK = (
    r"第[\d一二三四五六七八九十]{1,3}周|[本这下单双隔]周(?![一二三四五六日])|[本这下单双隔](?=周)"
)
WEEKDAYS = (
    rf"每?{_WEEK}(?:{_SIGN}|[1-7](?![\d:月日号]))"
    rf"(?:(?:{_TO}|[、,/和及])?(?:{_WEEK}{_SIGN}|(?!日班|一起|[一二三四]班|天[气天]){_SIGN}))*"
    r"|每?周末|双休日|工作日|每[天日]"
    r"|\b(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?\b"
)
SHIFT = (
    "[上中下]午班?|早[上晨班]|傍晚|晚[上间班]|夜[间里班]|白[天班]|[日中午]班|[全整][天日]班?|[上放]学"
    rf"|第?[a-d甲乙丙丁一二三四1-4]班|(?<![{HAN}])[早中午晚夜](?![{HAN}])"
    rf"|(?<=\()[上下全白](?=\))|(?<![{HAN}])[上下](?=:)"
    r"|\b(?:morning|afternoon|evening|night|all day|am|pm)\b"
)
SHORT_SHIFTS = {"上": "上午", "下": "下午", "全": "全天", "白": "白班", "日": "白班"}
# The part of the day that a shift's name gives to the times after it. The first match wins.
_DAY_PARTS = {
    "下午|放学|afternoon|pm": "下午",
    "夜|night": "夜",
    "晚|evening": "晚",
    "^中|^午": "中午",
}
# The numeral of a date or hour, but not a weekday's: the 六 of 周六日 (Saturday and Sunday) stays.
_NUMERAL = re.compile(
    r"(?<![周期拜第一二三四五六])(?:[二三]?十[一二三四五六七八九]?|[一二三四五六七八九])(?=[月日号点])"
    r"|二[〇零○0o][〇零○一二三四五六七八九]{2}(?=年)"
)
_FIRST_MONTH = re.compile(rf"(?:(?<![{HAN}])|(?<=年))元月|元月(?=\d+[日号]|份|值班[表安]|排班)")
# 8.30-11.30 are times. Minutes must be 00 or 30 and the hours differ, so 11.2-11.6 stay dates.
_DOTTED_TIMES = re.compile(
    rf"(?<![\d.])(\d\d?)\.([03]0)({_TO})(?!\1\.)(\d\d?)\.([03]0)(?![\d日号])"
)
_EXCEL_EPOCH = date(1899, 12, 30)
_LONGEST_STEP = 20


def write_in_digits(text: str) -> str:
    """Rewrite 十一月二日, 元月, Nov 2 and 8.30-11.30 in the forms that the patterns read."""
    text = _FIRST_MONTH.sub("1月", text)
    text = _NUMERAL.sub(lambda match: numeral_to_digits(re.sub("[○o]", "0", match[0])), text)
    if re.search("[a-z]{3}", text):
        for number, name in enumerate(_ENGLISH_MONTHS, 1):
            text = re.sub(rf"\b{name}\.? (20\d\d)\b", rf"\1年{number}月", text)
            text = re.sub(rf"\b(\d\d?) {name}\b", rf"{number}月\1日", text)
            text = re.sub(rf"\b{name}\.? (\d\d?)\b", rf"{number}月\1日", text)
    return _DOTTED_TIMES.sub(r"\1:\2\3\4:\5", text)


def read_date(text: str) -> Slot:
    """Read a match of DATE."""
    if text.isdecimal() and len(text) == 5:
        day = _EXCEL_EPOCH + timedelta(days=int(text))
        return Slot(Day(day.year, day.month, day.day))
    if text.isdecimal():
        return Slot(Day(int(text[:4]), int(text[4:6]), int(text[6:])))
    start = re.match(f"{_FULL_DAY}|{_D}", text)
    cut = start.end() if start else 0
    first = _read_day(text[:cut])
    if not re.search(r"\d", text[cut:]):
        return Slot(first)
    last = _read_day(text[cut:])
    if not first.month and last.day < first.day <= 12:  # 11-2日 is 2 November, not a range
        return Slot(Day(0, first.day, last.day))
    return Slot(first, continue_day(last, first, is_later=True))


def _read_day(text: str) -> Day:
    numbers = [0, 0, *map(int, re.findall(r"\d+", text))]
    return Day(*numbers[-3:])


def continue_day(day: Day, before: Day, *, is_later: bool = False) -> Day:
    """Give a bare day the month of the one before it: 11月30日、1日 ends in December.

    A lower day starts the next month if it is lower by more than ``_LONGEST_STEP``, or by any
    amount if it ``is_later`` for certain, as the end of a range is.
    """
    if day.month:
        is_next_year = day.month < before.month
        return day._replace(year=day.year or (before.year and before.year + is_next_year))
    turns = before.day - day.day > (0 if is_later else _LONGEST_STEP)
    if not before.month:
        return day._replace(offset=before.offset + (turns and is_later))
    years, month = divmod(before.month - 1 + turns, 12)
    return Day(before.year and before.year + years, month + 1, day.day)


def read_month(text: str) -> Slot:
    """Read a match of MONTH."""
    year = int(text[:4]) if re.match(_Y, text) else 0
    rest = re.sub(_Y, "", text)
    if quarter := re.search("(.)季度", rest):
        last = 3 * int(numeral_to_digits(quarter[1]))
        return Slot(year=year, months=(last - 2, last - 1, last))
    months = [int(number) for number in re.findall(r"\d+", rest)]
    if len(months) == 2 and "、" not in rest:
        months = [
            (months[0] + step - 1) % 12 + 1 for step in range((months[1] - months[0]) % 12 + 1)
        ]
    return Slot(year=year, months=tuple(months))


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
    """Read a match of WEEKDAYS."""
    is_weekly = text.startswith("每")
    if text.isascii():
        return Slot(weekdays=(_ENGLISH_WEEKDAYS.index(text[:3]),))
    for pattern, named in (("末|双休", range(5, 7)), ("工作", range(5)), ("每[天日]", range(7))):
        if re.search(pattern, text):
            return Slot(weekdays=tuple(named), is_weekly=is_weekly)
    days: list[int] = []
    for joiner, sign in re.findall(rf"({_TO})?{_WEEK}?([一二三四五六日天1-7])", text):
        day = int(sign) - 1 if sign.isdecimal() else WEEKDAY_SIGNS[sign]
        while joiner and (days[-1] + 1) % 7 != day:
            days.append((days[-1] + 1) % 7)
        days.append(day)
    return Slot(weekdays=tuple(sorted(set(days))), is_weekly=is_weekly)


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
