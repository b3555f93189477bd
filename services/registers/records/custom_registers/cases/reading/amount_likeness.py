"""Judge whether a sheet's heading is a register's column of numbers, by its name and its unit.

发放金额（万元） may be the column 贷款金额 in 元, because the units convert. 贴息金额 is unlikely:
it is money too, but has another subject.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.cases.reading.cell_kinds import is_amount, mostly
from services.registers.records.custom_registers.cases.reading.name_pairs import (
    Certainty,
    Likeness,
    NamePair,
)
from shared.parsing.amounts import amount_in, is_plain_number

_PLAIN_AMOUNTS = ("金额", "总金额", "人数", "总人数", "数量")
_TELLING_UNIT = re.compile("[床岁亩年]|个?月|[学课小]时|分钟|天")
"""Units of which a table seldom has two columns, unlike 元, 人, 公斤 and 箱."""


def _is_amount_in(text: str, unit: str) -> bool:
    """Check for an amount, which may also be in words, such as 半年 or 两床."""
    is_worded = not re.search(r"\d", text) and amount_in(text, unit) is not None
    return is_worded or is_amount(text)


def _has_other_unit(pair: NamePair, texts: Sequence[str]) -> bool:
    """Check whether the heading, or else the cells, state a unit that does not convert."""
    native = pair.column["unit"]
    if not native:
        return False
    if unit := words.unit_for(pair.heading.parts, native):
        return not words.converts(unit, native)
    with_units = [text for text in texts if is_amount(text) and not is_plain_number(text)]
    return bool(with_units) and all(amount_in(text, native) is None for text in with_units)


def _is_other_article(pair: NamePair) -> bool:
    """Check for two kinds of goods, such as 大米 and 面粉, that only their unit relates."""
    native = pair.column["unit"]
    is_goods = words.measure_of_unit(native) in ("weight", "things")
    is_plain = any(
        words.find_first(words.MEASURES, name) for name in (pair.column_name, pair.parts[-1])
    )
    is_plain |= bool(words.TOTAL.search(pair.parts[-1]) or _TELLING_UNIT.fullmatch(native))
    return is_goods and not (is_plain or pair.is_contained or pair.shares_letter)


class _UnitEvidence(NamedTuple):
    """The result of comparing a heading's measure and unit with those of a column of numbers."""

    column_measure: str
    heading_measure: str
    has_convertible_unit: bool
    """The heading states a unit that converts into the column's, as 万元 does into 元."""
    has_telling_unit: bool
    """That unit is also rare enough to identify the column. See ``_TELLING_UNIT``."""
    is_alike: bool
    """Both count the same kind of thing, judged by the measure or by the unit."""


def _compare_units(pair: NamePair) -> _UnitEvidence:
    column_unit = pair.column["unit"]
    column_measure = words.measure_of_unit(column_unit)
    heading_measure = words.measure_of_heading(pair.heading.parts)
    if not heading_measure and pair.heading_name.endswith("日期"):
        # ``unify`` has turned 时间 into 日期. A number such as 2.5 under 服务时间 is a duration.
        # The measure "lessons" stands for any duration.
        heading_measure = "lessons"
    heading_unit = words.unit_for(pair.heading.parts, column_unit) if column_unit else ""
    has_convertible_unit = bool(heading_unit) and words.converts(heading_unit, column_unit)
    # A general heading such as 数量 can count anything except money.
    is_general_count = heading_measure == "things" and column_measure != "money"
    return _UnitEvidence(
        column_measure=column_measure,
        heading_measure=heading_measure,
        has_convertible_unit=has_convertible_unit,
        has_telling_unit=has_convertible_unit and bool(_TELLING_UNIT.fullmatch(column_unit)),
        is_alike=heading_measure == column_measure or is_general_count or has_convertible_unit,
    )


def judge_amount(pair: NamePair, texts: Sequence[str]) -> Likeness | None:
    """Judge a heading for a column of numbers. A heading of the same name is never ruled out."""
    units = _compare_units(pair)
    if pair.is_equal:
        return _rate_amount(pair, units)
    if _is_ruled_out_as_amount(pair, units, texts):
        return None
    is_summed = pair.column["kind"] == "number"
    if is_summed or pair.is_contained or (pair.shared_qualifiers and units.is_alike):
        return _rate_amount(pair, units)

    # This leaves a number that is not summed, such as an age or a price, under a different name.
    if not (units.has_convertible_unit or pair.shared_words):
        return None
    score = pair.is_related + pair.shared_words
    if units.has_telling_unit and not pair.differences:
        return Likeness(Certainty.LIKELY, score)
    return Likeness(Certainty.UNKNOWN, score)


def _is_ruled_out_as_amount(pair: NamePair, units: _UnitEvidence, texts: Sequence[str]) -> bool:
    """Check whether the cells, the unit or the measure contradict a column of numbers."""
    if mostly(texts, lambda text: not _is_amount_in(text, pair.column["unit"])):
        return True
    # An empty column 男 stays a candidate, because it leaves the 女 beside it as the whole.
    if not texts and not pair.heading_name.endswith("男"):
        return True
    is_summed = pair.column["kind"] == "number"
    if is_summed and words.NOT_AMOUNT.search(words.subject_of("".join(pair.heading.parts[-1:]))):
        return True
    if _has_other_unit(pair, texts):
        return True
    are_measures_known = bool(units.heading_measure and units.column_measure)
    return are_measures_known and not units.is_alike and pair.column_name not in pair.parts[-1]


def _rate_amount(pair: NamePair, units: _UnitEvidence) -> Likeness:
    """Rate a heading that may be the column of numbers. The first rule that applies decides."""
    is_total = bool(words.TOTAL.search(pair.heading_name))
    is_related = pair.is_related
    # A weighted sum of the evidence, in which a condition that holds counts as 1.
    score = (
        4 * pair.is_equal
        + 4 * len(pair.shared_qualifiers)
        + 3 * pair.is_contained
        + 2 * is_related
        + 2 * units.is_alike
        + is_total
        + min(pair.shared_words, 2)
        + pair.shares_letter
        - 2 * len(pair.differences)
    )
    if _has_conflicting_qualifier(pair):
        return Likeness(Certainty.UNKNOWN if pair.is_contained else Certainty.UNLIKELY, score)
    if _is_other_article(pair):
        return Likeness(Certainty.UNKNOWN, score)
    if is_total and pair.column_name in _PLAIN_AMOUNTS:
        # Of the headings 慰问金, 物资折价 and 合计, a column named only 金额 takes the total.
        return Likeness(Certainty.SURE, score + 5)
    if is_related or pair.shared_qualifiers:
        return Likeness(Certainty.SURE, score)
    if pair.column_subjects and pair.heading_subjects and not units.has_telling_unit:
        # Both name a subject, but not the same one: 贴息金额 for 贷款金额.
        return Likeness(Certainty.UNLIKELY, score)
    if units.is_alike or (is_total and not units.heading_measure):
        return Likeness(Certainty.LIKELY, score)
    return Likeness(Certainty.UNKNOWN, score)


def _has_conflicting_qualifier(pair: NamePair) -> bool:
    """Check whether a qualifier in only one of the names makes them different figures."""
    if not pair.differences:
        return False
    if not pair.differences <= words.MILD_QUALIFIERS:
        return True
    # Even a mild qualifier conflicts where it marks a subgroup: 女 below 人数, or 女 alone.
    has_upper_heading = len(pair.parts) > 1
    if has_upper_heading and words.find_all(words.QUALIFIERS, pair.parts[-1]) & pair.differences:
        return True
    return bool(re.fullmatch("[男女]性?", pair.heading_name))
