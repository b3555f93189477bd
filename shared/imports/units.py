"""Find the units that a table states in its headings, titles and notes."""

import re
import unicodedata
from collections.abc import Iterable
from decimal import Decimal
from itertools import pairwise

from shared.imports.place_names import name_key
from shared.parsing.numbers import HOURS, MINUTES, YUAN, number_in, number_in_own_unit
from shared.spreadsheets.number_formats import Money

PEOPLE = "人"
"""The unit of a column that counts people or things."""

_DURATIONS = "个?小时|分钟|hours?|hrs?|minutes?|mins?"
_CONVERTIBLE = (
    f"{_DURATIONS}|[时分h角]|[百千万亿]?元|[十百千]万元|[千万]?(?:人次?|户|场次?|次|个|份|件|名)"
    "|[千万]|yuan|rmb|cny"
)
_OTHER_DURATIONS = "半?天|日|学时|课时|工日|秒钟?|节|days?|seconds?|secs?"
_UNIT = f"(?:{_CONVERTIBLE}|{_OTHER_DURATIONS}|美元|万美元)"
_LABEL = "(?:单位[:为是]?|units?:?|in|[以按])"
_ENDING = re.compile(
    rf"(?:[(\[【]{_LABEL}?({_UNIT})(?:计算?)?[)\]】]|(?:[/_,-]|单位:?)({_UNIT})"
    rf"|(?:in)?({_DURATIONS}|万元)数?)[*:]?$"
)
_SPANS = r"半个?小时|\d+分钟|天数"
_STATEMENT = re.compile(
    rf"(?:单位均?[:为是]?|units?:)\(?((?:(?:{_SPANS}|{_UNIT})[、,/;]?)+)(?![\w])"
    rf"|(?:[以按]|均为(?=(?:分钟|小时)数))(?P<rule>{_UNIT})(?:计|为单位|填|数)"
    rf"|\(({_DURATIONS}|[千万]?元|天|[学课]时)\)|in(minutes|hours)\b"
)
_SPECIAL_CASE = re.compile("不[足满到]|未满|超[过出]|[余零][数头]|补[贴助]")
_ANY_AMOUNT = re.compile(
    r"志愿者?|服务|时[长间数]|工时|金额|[本此]?表[中内格]?|数[字据值]|以上|所有|一律|统一|[均请的注]|\d"
    r"|各[月年项列]|[累合]计|活动|实际"
)
_ONLY_UNIT = re.compile(rf"\(?{_LABEL}?({_UNIT})\)?")
_PLAIN_NUMBER = re.compile(r"[-+−]?[\d,]*\.?\d+|[零一二两三四五六七八九十百]+")
_TIME_OF_DAY = re.compile(r"(?:0?[6-9]|1\d|2[0-3])(?:[:：][0-5]\d){1,2}")
_LABELS = {
    HOURS: ((HOURS, "hours"), (MINUTES, "minutes")),
    YUAN: ((YUAN, "yuan"), ("千元", "1,000 yuan"), ("万元", "10,000 yuan")),
    PEOPLE: (("个", "ones"), ("万", "ten thousands")),
}


def unit_options(native: str) -> tuple[tuple[str, str], ...]:
    """List the units that a column can be given, as (Chinese word, English label)."""
    family = {MINUTES: HOURS, "万元": YUAN}.get(native, native)
    return _LABELS.get(family, ((native, native),))


def is_unit(text: str) -> bool:
    """Check for a cell in a line of units under a header."""
    return bool(_ONLY_UNIT.fullmatch(name_key(text)))


def looks_like_duration(text: str) -> bool:
    """Check that a cell is not shown as money, nor as a time at which people arrive or leave."""
    return not (isinstance(text, Money) or _TIME_OF_DAY.fullmatch(text))


def split_unit(heading: str) -> tuple[str, str]:
    """Split 时长（单位：min） into 时长 and min. Either may be empty."""
    heading = name_key(heading)
    if match := _ONLY_UNIT.fullmatch(heading) or _ENDING.search(heading):
        return heading[: match.start()], next(filter(None, match.groups()))
    return heading, ""


def unit_captions(texts: Iterable[str]) -> list[str]:
    """Return the distinct texts that state a unit, which may stand in the cell after 单位：."""
    joined = (
        before + text if name_key(before).endswith("单位:") else text
        for before, text in pairwise(["", *texts])
    )
    return [text for text in dict.fromkeys(joined) if _STATEMENT.search(_clauses(text))]


def stated_units(texts: Iterable[str], native: str, heading: str = "") -> set[str]:
    """Return the units of a column's kind that titles or notes state, one word for each size.

    A rule for special cases, as in 不足1小时的按分钟计, states none. A unit of something that the
    ``heading`` does not name is returned together with ``native``, since either may hold.
    """
    own: dict[object, str] = {}
    others: dict[object, str] = {}
    is_duration = native in (HOURS, MINUTES)
    for text in map(_clauses, texts):
        for match in _STATEMENT.finditer(text):
            subject = re.split("[,;。:(、]", text[: match.start()])[-1] if match["rule"] else ""
            if _SPECIAL_CASE.search(subject):
                continue
            subject = _ANY_AMOUNT.sub("", subject)
            is_own = len(subject) < 2 or any(a + b in heading for a, b in pairwise(subject))
            for word in filter(None, re.split("[、,/;]", next(filter(None, match.groups())))):
                size = size_of(word, native)
                if size or (is_duration and re.fullmatch(f"{_OTHER_DURATIONS}|{_SPANS}", word)):
                    (own if is_own else others)[size or word] = word
    if others and not own:
        own = {size_of(native, native): native} | others
    return set(own.values())


def _clauses(text: str) -> str:
    return name_key(re.sub(r"(?<=\w)\s+(?=\w+[:：])", ";", text))


def size_of(unit: str, native: str) -> Decimal | None:
    """Return how many of the ``native`` unit make one ``unit``, or None if that is not known."""
    if re.fullmatch(_SPANS, unit) or (unit in ("千", "万") and native in (HOURS, MINUTES)):
        return None
    if native == "万元":
        yuan = size_of(unit, YUAN)
        return yuan and yuan / 10_000
    return (number_in if native == PEOPLE else number_in_own_unit)(f"1{_spelling(unit)}", native)


def with_unit(text: str, unit: str) -> str:
    """Append the unit to a plain number. A cell that has its own unit keeps it."""
    number = unicodedata.normalize("NFKC", text).strip()
    return number + _spelling(unit) if _PLAIN_NUMBER.fullmatch(number) else text


def _spelling(unit: str) -> str:
    return HOURS if unit == "时" else unit
