"""Read amounts as people type them: 1,000份, ¥52.75万, 叁仟元整, 1个半小时.

The whole text must be one exact amount in a unit that converts to the one asked for. Estimates
(3千多), ranges (两三百) and shortened forms (3千5) are refused. Only ``head_count_in`` accepts
an estimate.
"""

import re
import unicodedata
from collections.abc import Mapping
from decimal import Decimal

from shared.parsing.text import clean_text

COUNT = ""
YUAN = "元"
MINUTES = "分钟"
HOURS = "小时"
DAYS = "天"
MONTHS = "个月"
METRES = "米"
PERCENT = "%"
COUNTERS = (
    *"个人名位户家份件本册张套台只条支把袋箱盒包瓶桶床双副顶棵株盆辆场次期节课项所间",
    *("人次", "场次", "户次", "people", "persons", "person", "pieces", "pcs", "copies", "times"),
)


def _sizes(words_by_size: Mapping[int, str]) -> dict[str, int]:
    return {word: size for size, words in words_by_size.items() for word in words.split()}


# Units that convert into each other, as multiples of the smallest.
_FAMILIES = (
    dict.fromkeys((COUNT, *COUNTERS), 1),
    _sizes({100: "元 块 块钱 yuan rmb cny", 10: "角 毛 毛钱", 1: "分 分钱"}),
    _sizes({60: "小时 个小时 钟头 个钟头 h hr hrs hour hours"})
    | _sizes({1: "分钟 分 min mins minute minutes"}),
    _sizes({7: "周 星期 个星期 week weeks", 1: "天 日 day days"}),
    _sizes({12: "年 year years", 1: "个月 月 month months"}),
    _sizes({1000: "公里 km", 1: "米 m metres meters"}),
)
# Counting words that may stand for each other. A word may be in several groups.
_SYNONYMS = tuple(
    words.split()
    for words in (
        "人 名 位 个人 个 people persons person",
        "人次 次 times",
        "户次 次 times",
        "户 家 个 households household",
        "场 次 场次 times sessions session",
        "期 个 courses course",
        "节 课 节课",
        "件 份 条 项 起 例 个 pieces pcs copies cases",
        "本 册 份 copies",
        "所 家 间 处 座 个",
        "棵 株",
        "平方米 平米 平方 ㎡ m² m2",
    )
)
_GENERAL_COUNTER = "个"
_PEOPLE_COUNTERS = {*_SYNONYMS[0], "户", "households", "household"}
_CONVERTIBLE = (COUNT, *COUNTERS, YUAN, MINUTES, HOURS, DAYS, MONTHS, METRES)
_SPELLINGS = str.maketrans(
    "〇壹贰貳两兩叁參肆伍陆陸柒捌玖拾佰仟萬億圆圓", "零一二二二二三三四五六六七八九十百千万亿元元"
)
_DIGITS = {digit: Decimal(value) for value, digit in enumerate("零一二三四五六七八九")}
# Largest first, because ``_read_numeral`` splits at the first of these that a text contains.
_MULTIPLIERS = {"亿": 10**8, "万": 10**4, "千": 1000, "百": 100, "十": 10}
_NUMERALS = "0-9." + "".join((*_DIGITS, *_MULTIPLIERS))
_TERM = re.compile(f"([{_NUMERALS}]+)([^{_NUMERALS}]*)")
_DECIMAL = re.compile(r"[0-9]{1,16}(?:\.[0-9]{1,20})?|\.[0-9]{1,20}")
# Digits in groups of three (1,200 or 1 200), or of four in the Chinese way (12,0000).
_GROUPED = re.compile(r"(?<![\d.,])[1-9](?:\d{0,2}(?:[, ]\d{3})+|\d{0,3}(?:,\d{4})+)(?!\d)")
_CURRENCY = re.compile("^(?:人民币|rmb|cny)?¥?|(?<=[元角])(?:[整正]|人民币)$")
# The words of a rounded count: 约 (about), 左右 (or so), and 余 or 多 (more than) after a numeral.
_ROUNDED = re.compile(r"^大?约|(?<=[\d十百千万])\s?[余多](?![\d一二三四五六七八九])|左右$")
_MAX_LENGTH = 60
_MAX_AMOUNT = 10**16  # beyond every field's range, and within the precision of Decimal


def number_in(text: str, unit: str = COUNT) -> Decimal | None:
    """Return the amount in ``unit``, or None unless the whole text is one non-negative amount.

    A unit that is not known here may be typed but is not converted. "个|元" accepts either.
    """
    if "|" in unit:
        amounts = (number_in(text, choice) for choice in unit.split("|"))
        return next((amount for amount in amounts if amount is not None), None)
    if len(text.strip()) > _MAX_LENGTH or any(unicodedata.category(c) == "No" for c in text):
        return None  # normalising would turn ² and ① into digits
    text = _normalise(text)
    unit = _normalise(unit)
    if unit not in _CONVERTIBLE:
        text = text.removesuffix(unit)
        # In a field that counts 万元, 5万 may mean 5 or 50,000.
        return None if _MULTIPLIERS.keys() & set(unit) & set(text) else _read_numeral(text)
    if unit == YUAN:
        text = _CURRENCY.sub("", text)
        if re.fullmatch(r"[1-9]\d{0,2}\.\d{3}元?", text):
            return None  # 1.200 is more likely a mistyped 1,200 than 1.20
    elif unit in (MINUTES, HOURS):
        text = re.sub("^半个?(?:小时|钟头)$", "30分", text)
        text = re.sub("个半(?:小时|钟头)$|(?:小时|钟头)半$", "小时30分", text)
    if (number := _read_numeral(text)) is not None:
        return number
    sizes = next(family for family in _FAMILIES if unit in family)
    total = _sum_terms(text, sizes)
    return None if total is None else total / sizes[unit]


def head_count_in(text: str) -> Decimal | None:
    """Read like ``number_in``, but also a rounded count, as the number that it states.

    >>> [int(head_count_in(text)) for text in ("120余人", "一百多人", "约80人", "300份左右")]
    [120, 100, 80, 300]
    """
    return number_in(_ROUNDED.sub("", text.strip()))


def number_in_own_unit(text: str, unit: str) -> Decimal | None:
    """Read like ``number_in``, but refuse a word that counts something else: 5户 is not 5人."""
    unit = _normalise(unit)
    words = {word for group in _SYNONYMS if unit in group for word in group}
    if not words and unit not in COUNTERS:
        return number_in(text, unit)
    # 个 counts almost anything. 5个 fits a field of people, but 5人 does not fit a field of 个.
    if unit == _GENERAL_COUNTER:
        words -= _PEOPLE_COUNTERS
    for word in (unit, *words):
        numeral = text.strip().casefold().removesuffix(word)
        if _read_numeral(_normalise(numeral[: _MAX_LENGTH + 1])) is not None:
            return number_in(numeral)
    return None


def _normalise(text: str) -> str:
    text = unicodedata.normalize("NFKC", clean_text(text)).casefold().translate(_SPELLINGS)
    text = _GROUPED.sub(lambda number: re.sub("[, ]", "", number[0]), text)
    # A blank between two digits stays, so that "1 2" is not read as 12.
    return re.sub(r"(?<![\d.]) | (?![\d.])", "", " ".join(text.split()))


def _sum_terms(text: str, sizes: Mapping[str, int]) -> Decimal | None:
    """Add up terms in descending units, such as 3元5角, in the smallest unit."""
    if not _TERM.match(text):
        return None
    total = Decimal(0)
    previous = 0
    for numeral, word in _TERM.findall(text):
        number = _read_numeral(numeral.removeprefix("零") or numeral)
        if number is None or not word or word not in sizes:
            return None
        # A term must be less than one of the unit before it (not 1小时90分), and must not follow
        # a fraction (1.5小时10分).
        if previous and (max(number, Decimal(1)) * sizes[word] >= previous or total % previous):
            return None
        total = total + number * sizes[word]
        previous = sizes[word]
    return total


def _read_numeral(text: str) -> Decimal | None:
    """Read digits, Chinese numerals or a mix of both, splitting at the largest multiplier."""
    word = next((word for word in _MULTIPLIERS if word in text), None)
    if word is None:
        return Decimal(text) if _DECIMAL.fullmatch(text) else _DIGITS.get(text)
    size = _MULTIPLIERS[word]
    head, _, tail = text.partition(word)
    factor = _DIGITS.get(head or "一") if word == "十" else _read_numeral(head)
    if factor is None or factor * size > _MAX_AMOUNT:
        return None
    if not tail:
        return factor * size
    rest = _read_numeral(tail.removeprefix("零"))
    if rest is None or rest >= size or factor % 1:
        return None
    # In speech, 3千5 means 3,500. Only 3千零5 is read as 3,005.
    is_shortened = rest * 10 < size and not {"零", *_MULTIPLIERS} & set(tail)
    return None if is_shortened else factor * size + rest
