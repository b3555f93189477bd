"""Tell from a sample of its cells whether a column holds amounts, dates, names or prose."""

import re
from collections.abc import Callable, Sequence
from contextlib import suppress

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.cases.reading.columns import parse_date_cell
from shared.imports.layout import Heading
from shared.parsing.date_forms import LONE_DAY
from shared.people.names import is_full_name
from shared.refusal import Invalid

# A number with a short unit, or in bankers' numerals: ¥500 or 3万元 or 伍佰元整, but not 3月5日.
_AMOUNT = re.compile(
    r"[¥￥]? ?(\d[\d,，.]*) ?[^\d]{0,4}|[零壹贰叁肆伍陆柒捌玖拾佰仟万元圆角分整]{2,}"
)
_MAX_DIGITS = 9
# Text with punctuation, or of 12 characters or more: "已走访，情况良好", but not 王芳.
_PROSE = re.compile("[，,。；;]|.{12}")


def is_amount(text: str) -> bool:
    """Check for a number with any unit, but not a phone number or a code such as 007.

    >>> [is_amount(text) for text in ("1,200元", "13800000000", "007")]
    [True, False, False]
    """
    match = _AMOUNT.fullmatch(text)
    whole = re.sub(r"\..*|\D", "", match[1] or "") if match else ""
    return bool(match) and len(whole) <= _MAX_DIGITS and not re.match(r"0\d", whole)


def is_date(text: str) -> bool:
    with suppress(Invalid):
        return bool(parse_date_cell(text))
    return bool(re.fullmatch(LONE_DAY, text))


def holds_dates(heading: Heading, texts: Sequence[str]) -> bool:
    """Check for dates. 3.8, 2019 and 45000 are dates only if the heading says so."""
    is_said = words.DATE.search("".join(map(words.subject_of, heading.parts)))
    is_numeric = mostly(texts, lambda text: re.fullmatch(r"\d+(?:[-./]\d+)?", text))
    return mostly(texts, is_date) and bool(is_said or not is_numeric)


def holds_names(texts: Sequence[str]) -> bool:
    """Check for people's names, of which a cell may have several."""
    return mostly(texts, lambda text: is_full_name(re.split("[、，,/]| (?=..)", text)[0]))


def holds_prose(texts: Sequence[str]) -> bool:
    return 3 * sum(bool(_PROSE.search(text)) for text in texts) > len(texts)


def mostly(texts: Sequence[str], fits: Callable[[str], object]) -> bool:
    return 2 * sum(map(bool, map(fits, texts))) > len(texts)
