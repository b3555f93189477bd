"""Find the units that a table states in its headings, titles and notes.

A field's native unit is the one that a plain number counts, such as hours or yuan. A table may
state another, such as 万元 (10,000 yuan), and its numbers are then converted:

>>> stated_units(["金额单位：万元"], native=YUAN)
{'万元'}
>>> int(size_of("万元", native=YUAN))
10000
"""

import re
import unicodedata
from collections.abc import Iterable
from decimal import Decimal
from itertools import pairwise

from shared.imports.place_names import name_key
from shared.parsing.amounts import amount_in, is_money, is_plain_number, split_multiplier
from shared.parsing.durations import exact_minutes, read_minutes
from shared.parsing.numbers import HOURS, MINUTES, YUAN, number_in
from shared.spreadsheets.number_formats import Money

PEOPLE = "人"
"""The unit of a column that counts people or things."""
TIMES = "×"
"""The start of a unit that is a length of time, as ×4小时 is for a column of half-days."""

_DURATIONS = "个?小时|分钟|hours?|hrs?|minutes?|mins?"
_CONVERTIBLE = (
    f"{_DURATIONS}|[时分h角]|[百千万亿]?元|[十百千]万元|[千万]?(?:人次?|户|场次?|次|个|份|件|名)"
    "|[千万]|yuan|rmb|cny"
)
_OTHER_DURATIONS = "半?天|日|学时|课时|工日|秒钟?|节|days?|seconds?|secs?"
_UNIT = f"(?:{_CONVERTIBLE}|{_OTHER_DURATIONS}|美元|万美元)"
_MEASURES = (
    "万?(?:亩|平方米|平米|m2|吨|公斤|千克|斤)|公顷|kg|公里|米|%|户次"
    "|[家所期批套台册本棵株头只羽箱袋桶盒瓶项篇起例座处条张笔岁床双顶盆辆支把包提卷升克]"
)
_ANY_UNIT = f"(?:(?:人民币)?{_UNIT}|{_MEASURES})"
_LABEL = "(?:单位[:为是]?|units?:?|in|[以按])"
# A unit at the end of a heading: 时长(分钟), 金额/元, 服务小时数, but not 单元 (a stairwell).
_ENDING = re.compile(
    rf"(?:[(\[【]{_LABEL}?({_UNIT})(?:计算?)?[)\]】]|(?:[/_,-]|单位:?)({_UNIT})"
    rf"|(?:in)?({_DURATIONS}|万元|(?<=[额值款金费入价])[千亿]?元)数?)[*:]?$"
)
# Minutes elsewhere in a heading: "minutes credited", 分钟数(实际), but not 15分钟生活圈.
_MINUTES_INSIDE = re.compile(r"(?<![\d十五几每])(?<!\d )(?:分钟数?|\b(?:minutes|mins)\b)", re.I)
_HALF_DAYS = "半天数|个半天"
# Blocks of time that only the uploader can convert: 半小时 (half-hours), 45分钟, 天数 (days).
_SPANS = rf"半个?小时|\d+分钟|{_HALF_DAYS}|天数"
# Up to three short unknown words before a known unit, such as 匹 in 单位:匹、元.
_UNKNOWN_UNITS = r"(?:[^\W\d]{1,2}、){0,3}"
# A unit in a title or note: after a label (单位:万元、人), in a rule (按分钟计), or in brackets.
# 单位 also means an office, so 单位:青山镇 does not match.
_STATEMENT = re.compile(
    r"(?:单位均?[:为是]?|units?:)\(?"
    rf"((?:{_UNKNOWN_UNITS}(?:{_SPANS}|{_ANY_UNIT}|年|个?月)(?:[、,/;]|(?!\w))){{1,12}})"
    rf"|(?:[以按]|均为(?=(?:分钟|小时)数))(?P<rule>{_UNIT})(?:计|为单位|填|数)"
    rf"|\(({_DURATIONS}|(?:人民币)?[千万亿]?元|天|[学课]时|{_HALF_DAYS}|{_MEASURES})\)"
    r"|in(minutes|hours)\b"
)
_SPACE_AFTER_UNIT = re.compile(rf"(?<=[:、 ])(?![千万个] )({_ANY_UNIT}) +(?=\w)")
# The subject of a rule for some amounts only: 不足1小时 (less than an hour), 补贴 (allowances).
_SPECIAL_CASE = re.compile("不[足满到]|未满|超[过出]|[余零][数头]|补[贴助]")
# Words that do not narrow a rule to one column: 本表 (this table), 一律 (always).
_ANY_AMOUNT = re.compile(
    r"志愿者?|服务|时[长间数]|工时|金额|[本此]?表[中内格]?|数[字据值]|以上|所有|一律|统一|[均请的注]|\d"
    r"|各[月年项列]|[累合]计|活动|实际"
)
_ONLY_UNIT = re.compile(rf"\(?{_LABEL}?({_UNIT}|{_MEASURES})\)?")
# From 6:00 to 23:59. 2:30 is taken for a duration.
_TIME_OF_DAY = re.compile(r"(?:0?[6-9]|1\d|2[0-3])(?:[:：][0-5]\d){1,2}")
_LABELS = {
    HOURS: ((HOURS, "hours"), (MINUTES, "minutes")),
    YUAN: ((YUAN, "yuan"), ("千元", "1,000 yuan"), ("万元", "10,000 yuan")),
    PEOPLE: (("个", "ones"), ("万", "ten thousands")),
}


def unit_options(native: str) -> tuple[tuple[str, str], ...]:
    """List the units that a column can be given, as (Chinese word, English label)."""
    if is_money(native):
        own = () if native in dict(_LABELS[YUAN]) else ((native, native),)
        return _LABELS[YUAN] + own
    return _LABELS.get(HOURS if native == MINUTES else native, ((native, native),))


def label_unit(unit: str) -> tuple[str, str]:
    """Return the Chinese and English for a unit that is given in either language."""
    return next(
        (pair for pairs in _LABELS.values() for pair in pairs if unit in pair), (unit, unit)
    )


def is_unit(text: str) -> bool:
    """Check for a cell in a line of units under a header."""
    return bool(_ONLY_UNIT.fullmatch(name_key(text)))


def looks_like_duration(text: str) -> bool:
    """Check that a cell is not shown as money, nor as a time at which people arrive or leave."""
    return not (isinstance(text, Money) or _TIME_OF_DAY.fullmatch(text))


def split_unit(heading: str) -> tuple[str, str]:
    """Split 时长（单位：min） into 时长 and min. Either may be empty."""
    compact = name_key(heading)
    if match := _ONLY_UNIT.fullmatch(compact) or _ENDING.search(compact):
        return compact[: match.start()], next(filter(None, match.groups()))
    if (match := _MINUTES_INSIDE.search(heading)) and not re.search("小时|hour", compact):
        return name_key(_MINUTES_INSIDE.sub("", heading)), match[0].casefold().removesuffix("数")
    return compact, ""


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

    The caller uses a single convertible unit, and otherwise asks the uploader. That is why units
    that cannot be converted, such as 天 (days) for hours, are returned too.
    """
    own: dict[object, str] = {}
    others: dict[object, str] = {}
    is_duration = native in (HOURS, MINUTES)
    for text in map(_clauses, texts):
        for match in _STATEMENT.finditer(text):
            # A rule's subject is the start of its clause: 培训 (training) in 培训按学时计.
            subject = re.split("[,;。:(、]", text[: match.start()])[-1] if match["rule"] else ""
            if _SPECIAL_CASE.search(subject):
                continue
            subject = _ANY_AMOUNT.sub("", subject)
            # It applies if it has no subject, or shares two adjacent characters with the heading.
            is_own = len(subject) < 2 or any(a + b in heading for a, b in pairwise(subject))
            for word in filter(None, re.split("[、,/;]", next(filter(None, match.groups())))):
                size = size_of(word, native)
                is_other_span = is_duration and re.fullmatch(f"{_OTHER_DURATIONS}|{_SPANS}", word)
                if size or is_other_span or (word.endswith("美元") and is_money(native)):
                    units = own if is_own else others
                    units[size or word] = word.removeprefix("人民币")
    if others and not own:
        own = {size_of(native, native): native} | others
    return set(own.values())


def _clauses(text: str) -> str:
    """Normalise a caption. A space becomes ; where it ends a clause, as in 单位：元 2025年."""
    text = " ".join(unicodedata.normalize("NFKC", text).split())
    text = re.sub(r"(?<=\w) (?=\w+:)", ";", re.sub(r"单 位", "单位", text))
    text = re.sub(r"(?<=[千万]) (?=元)", "", text)
    before, label, listed = text.partition("单位:")
    return name_key(before + _SPACE_AFTER_UNIT.sub(r"\1;", label + listed))


def size_of(unit: str, native: str) -> Decimal | None:
    """Return how many of the ``native`` unit make one ``unit``, or None if that is not known."""
    is_span = unit.startswith(TIMES) or re.fullmatch(_SPANS, unit)
    if is_span or (unit in ("千", "万") and native in (HOURS, MINUTES)):
        return None
    multiplier, base = split_multiplier(native)
    if multiplier > 1:
        size = size_of(unit, base)
        return size and size / multiplier
    text = f"1{_spelling(unit).removeprefix('人民币')}"
    return number_in(text, native) if native == PEOPLE else amount_in(text, native)


def with_unit(text: str, unit: str) -> str:
    """Append the unit to a plain number. A cell that has its own unit keeps it.

    >>> with_unit("90", "分钟"), with_unit("2小时", "分钟"), with_unit("1.5", "×4小时")
    ('90分钟', '2小时', '360.0分钟')
    """
    number = unicodedata.normalize("NFKC", text).strip()
    if not is_plain_number(number):
        return text
    if unit.startswith(TIMES):
        count = exact_minutes(number, MINUTES)
        length = read_minutes(unit.removeprefix(TIMES))
        if count is not None and length:
            return f"{count * length:f}{MINUTES}"
    return number + _spelling(unit)


def _spelling(unit: str) -> str:
    return HOURS if unit == "时" else unit
