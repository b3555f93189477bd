"""Read an amount in a column's own unit, which is called ``native``: 3.5万 in 万元, 2吨 in 公斤.

numbers.py reads the numerals and the units of typed forms. This module adds the units of tables.
"""

import re
import unicodedata
from decimal import Decimal

from shared.parsing.numbers import YUAN, number_in, number_in_own_unit
from shared.parsing.readings import CellReading, read_longest_start

# A multiplier and a unit: 万元, 千人, but not 千克 (kilogram).
_SCALED = re.compile("(亿|[百千]?万|千(?![克米瓦]))(.+)")
_SCALES = {"亿": 10**8, "千万": 10**7, "百万": 10**6, "万": 10**4, "千": 1000}
# Units that convert into each other, as whole multiples of a common part.
_CONVERSIONS = (
    {"公顷": 30_000, "亩": 2_000, "平方米": 3},
    {"吨": 10**6, "公斤": 1_000, "千克": 1_000, "kg": 1_000, "斤": 500, "克": 1},
    {"年": 12, "个月": 1, "月": 1},
    {"周": 7, "天": 1},
    {"课时": 1, "学时": 1},
)
# A column of attendances (人次) also accepts a cell such as 5人, but not the other way round.
_ATTENDANCES = {"人次": "人", "户次": "户"}
_PLAIN_NUMBER = re.compile(r"[-+−]?[\d,]*\.?\d+|[零一二两三四五六七八九十百]+")


def read_amount(text: str, native: str) -> CellReading[Decimal]:
    """Read the amount at the start of a text.

    >>> reading = read_amount("3千多", YUAN)  # "more than 3,000"
    >>> int(reading.candidates[0]), reading.unused
    (3000, '多')
    """
    return read_longest_start(text, lambda start: [amount_in(start, native)])


def amount_in(text: str, native: str) -> Decimal | None:
    """Read a cell in the ``native`` unit: 3.5, 3.5万, 3.5w and ¥35,000 are all 3.5 万元.

    Return None unless the whole text is one amount in a unit that converts.
    """
    text = re.sub(r"(?<=\d) ?[wW]$", "万", text.strip())
    text = "6个月" if text == "半年" else re.sub(r"(?<=\d)年半$", ".5年", text)
    multiplier, base = split_multiplier(native)
    if multiplier > 1:
        if _PLAIN_NUMBER.fullmatch(text) or not re.search(r"[^\W\d]|[¥￥]", text):
            return number_in(text)
        # In a column of 万元, 3千 may mean 3,000 or 0.3.
        amount = None if text.endswith(("千", "百")) else amount_in(text, base)
        return amount and amount / multiplier
    if (amount := number_in_own_unit(text, native)) is not None:
        return amount
    if native in _ATTENDANCES:
        return number_in_own_unit(text, _ATTENDANCES[native])
    for sizes in (sizes for sizes in _CONVERSIONS if native in sizes):
        for unit, size in sizes.items():
            if (amount := number_in_own_unit(text, unit)) is not None:
                return amount * size / sizes[native]
    return None


def is_plain_number(text: str) -> bool:
    """Check for a number without a unit of its own."""
    return bool(_PLAIN_NUMBER.fullmatch(unicodedata.normalize("NFKC", text).strip()))


def is_money(unit: str) -> bool:
    """Check for yuan or a multiple of it."""
    return split_multiplier(unit)[1] == YUAN


def split_multiplier(unit: str) -> tuple[int, str]:
    """Split 万元 into 10,000 and 元. A unit without a multiplier has 1."""
    scaled = _SCALED.fullmatch(unit)
    return (_SCALES[scaled[1]], scaled[2]) if scaled else (1, unit)
