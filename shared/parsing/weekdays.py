"""Read days of the week: 周一至周五, 星期六、日, 周末, 工作日, Monday. 0 is Monday."""

import re

from shared.parsing.date_words import TO
from shared.parsing.text import HAN

WEEKDAY_SIGNS = {sign: number for number, sign in enumerate("一二三四五六日")} | {"天": 6, "七": 6}
WEEK_WORD = "(?:星期|礼拜|周)"
WEEKDAY = f"{WEEK_WORD}[一二三四五六日天]"
"""A pattern for one weekday in Chinese."""
ENGLISH_WEEKDAY = r"(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?\b"
SIGN_IN_TEXT = (
    "[一二三四五六日天]"
    rf"(?![^\W\d一二三四五六日上下早晚全白夜中休停无至到和及值起周a-z](?![{HAN}]))"
)
"""A pattern for a weekday's character, unless exactly one more character ends the word.

周三妹 is a name, and the 天 of 周一天气 (Monday's weather) is no Sunday. Characters that go with
weekdays are exempt, as 晚 is in 周三晚 (Wednesday evening).
"""
WEEKDAYS_IN_TEXT = (
    rf"每?{WEEK_WORD}(?:{SIGN_IN_TEXT}|[1-7](?![\d:月日号]))"
    rf"(?:(?:{TO}|[、,/和及])?"
    rf"(?:{WEEK_WORD}{SIGN_IN_TEXT}|(?!日班|一起|[一二三四]班|天[气天]){SIGN_IN_TEXT}))*"
    rf"|每?周末|双休日|工作日|每[天日]|\b{ENGLISH_WEEKDAY}"
)
"""A pattern that finds one weekday or several among other words."""

_ENGLISH_NAMES = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
_GROUPS = {"末|双休": range(5, 7), "工作": range(5), "每[天日]": range(7)}


def list_weekdays(text: str) -> tuple[int, ...]:
    """List the days in a match of one of the patterns above.

    >>> list_weekdays("周五至周一"), list_weekdays("周末"), list_weekdays("tuesday")
    ((0, 4, 5, 6), (5, 6), (1,))
    """
    if text and text.isascii():
        return (_ENGLISH_NAMES.index(text[:3]),)
    for pattern, group in _GROUPS.items():
        if re.search(pattern, text):
            return tuple(group)
    days: list[int] = []
    for joiner, sign in re.findall(rf"({TO})?{WEEK_WORD}?([一二三四五六日天1-7])", text):
        day = int(sign) - 1 if sign.isdecimal() else WEEKDAY_SIGNS[sign]
        while joiner and (days[-1] + 1) % 7 != day:
            days.append((days[-1] + 1) % 7)
        days.append(day)
    return tuple(sorted(set(days)))
