"""Judge whether a column of a sheet is a register's column under another heading.

A register may have a column 妇女人数 where an uploaded sheet has the heading 其中妇女. ``judge``
compares the two names and looks at the cells. Throughout, *own* refers to the register's column
and *other* to the sheet's heading.

``vocabulary`` finds three things in a name: its *measure* (such as money or people), its *subject*
(such as a loan), and its *qualifiers*, which narrow it (such as women only).

A *mild* qualifier, such as 女 or 累计, may still describe the whole. ``texts`` is a sample of a
column's filled cells.

The caller assigns the best pairs first, by certainty and then by score. SURE is enough in any
import, and LIKELY on the review page, where the user confirms it. UNKNOWN is offered unticked.
UNLIKELY only appears among the options of a question. Scores compete across all headings and all
kinds of column. Equal results are a tie for the user to settle, and a negative score stops a group
of subheadings from being added up.
"""

import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from enum import IntEnum
from itertools import pairwise
from typing import NamedTuple

from services.registers.custom_registers.cases.reading import vocabulary as words
from services.registers.custom_registers.cases.reading.columns import parse_date_cell
from services.registers.custom_registers.cases.reading.options import (
    find_option,
    guess_option,
    is_yes_or_no,
)
from services.registers.custom_registers.domain.definitions import DATES, NUMBERS, RegisterColumn
from shared.imports.layout import Heading
from shared.imports.place_names import level_of, name_key
from shared.parsing.amounts import amount_in, is_plain_number
from shared.parsing.date_forms import LONE_DAY
from shared.people.names import is_full_name
from shared.refusal import Invalid

# A number with a short unit, or in bankers' numerals: ¥500 or 3万元 or 伍佰元整, but not 3月5日.
_AMOUNT = re.compile(
    r"[¥￥]? ?(\d[\d,，.]*) ?[^\d]{0,4}|[零壹贰叁肆伍陆柒捌玖拾佰仟万元圆角分整]{2,}"
)
_MAX_DIGITS = 9
_PLAIN_AMOUNTS = ("金额", "总金额", "人数", "总人数", "数量")
_TELLING_UNIT = re.compile("[床岁亩年]|个?月|[学课小]时|分钟|天")
"""Units of which a table seldom has two columns, unlike 元, 人, 公斤 and 箱."""
# Text with punctuation, or of 12 characters or more: "已走访，情况良好", but not 王芳.
_PROSE = re.compile("[，,。；;]|.{12}")
# A character too common in headings to relate two of them: 发 or 量, but not 米.
_PLAIN_WORD = re.compile("[发放领取慰问物资品数量名称类型别情况人员金额]")
# Meanings of descriptive text: "topic" for 内容 or 主题, and "account" for 情况 or 记录.
_ACCOUNTS = {"topic", "account"}


class Certainty(IntEnum):
    UNLIKELY = 0
    """The heading has the same measure but another subject: 贴息金额 for 贷款金额."""
    UNKNOWN = 1
    LIKELY = 2
    SURE = 3


class Likeness(NamedTuple):
    """The verdict on one column and one heading. A higher ``score`` means a closer match."""

    certainty: Certainty
    score: int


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


def judge(
    column: RegisterColumn,
    heading: Heading,
    texts: Sequence[str],
    *,
    is_needed: bool,
    is_only_date: bool,
) -> Likeness | None:
    """Compare a column with a heading and some of its cells. Return None if they are unrelated.

    ``is_needed`` says that no row can be imported without the column, and ``is_only_date`` that
    the register has no second column of dates.
    """
    pair = _Pair(column, heading)
    if column["kind"] in NUMBERS:
        return _judge_amount(pair, texts)
    if is_yes_or_no(column):
        return _judge_yes_or_no(pair, texts)
    if not pair.differences <= words.MILD_QUALIFIERS:
        return None
    if column["kind"] in DATES:
        likeness = _judge_date(pair, texts, is_needed=is_needed, is_only=is_only_date)
    elif column["choices"]:
        likeness = _judge_choice(pair, texts)
    else:
        likeness = _judge_text(pair, texts)
    return likeness and likeness._replace(score=likeness.score - len(pair.differences))


class _Pair:
    """The words of a register's column beside those of a heading."""

    def __init__(self, column: RegisterColumn, heading: Heading) -> None:
        self.column = column
        self.heading = heading
        self.own = words.unify(words.subject_of(column["name"]))
        self.parts = [words.unify(words.subject_of(part)) for part in heading.parts]
        self.other = "".join(self.parts)
        own_qualifiers = words.find_all(words.QUALIFIERS, name_key(column["name"]))
        qualifiers = words.find_all(words.QUALIFIERS, name_key("".join(heading.parts)))
        self.shared_qualifiers = (own_qualifiers & qualifiers) - {"part"}
        # The qualifiers that only one of the two names has.
        self.differences = own_qualifiers ^ qualifiers
        if self.shared_qualifiers:  # 其中妇女 is 妇女人数
            self.differences.discard("part")
        self.own_subjects = words.find_all(words.SUBJECTS, self.own)
        self.other_subjects = words.find_all(words.SUBJECTS, self.other)

    @property
    def is_equal(self) -> bool:
        return self.own in (self.other, *self.parts[-1:])

    @property
    def is_contained(self) -> bool:
        pairs = (sorted((self.own, text), key=len) for text in (self.other, *self.parts[-1:]))
        return any(len(short) > 1 and short in long for short, long in pairs)

    @property
    def is_related(self) -> bool:
        """Whether one name contains the other, or both have a subject in common."""
        return self.is_contained or bool(self.own_subjects & self.other_subjects)

    @property
    def shared_words(self) -> int:
        """The number of two-character sequences of the column's name that the heading has too."""
        return sum(first + second in self.other for first, second in pairwise(self.own))

    @property
    def shares_letter(self) -> bool:
        """Whether the names have a telling character in common, as 大米 and 香米 do."""
        return not set(_PLAIN_WORD.sub("", self.own)).isdisjoint("".join(self.parts[-1:]))


def _is_amount_in(text: str, unit: str) -> bool:
    """Check for an amount, which may also be in words, such as 半年 or 两床."""
    is_worded = not re.search(r"\d", text) and amount_in(text, unit) is not None
    return is_worded or is_amount(text)


def _has_other_unit(pair: _Pair, texts: Sequence[str]) -> bool:
    """Check whether the heading, or else the cells, state a unit that does not convert."""
    native = pair.column["unit"]
    if not native:
        return False
    if unit := words.unit_for(pair.heading.parts, native):
        return not words.converts(unit, native)
    with_units = [text for text in texts if is_amount(text) and not is_plain_number(text)]
    return bool(with_units) and all(amount_in(text, native) is None for text in with_units)


def _is_other_article(pair: _Pair) -> bool:
    """Check for two kinds of goods, such as 大米 and 面粉, that only their unit relates."""
    native = pair.column["unit"]
    is_goods = words.measure_of_unit(native) in ("weight", "things")
    is_plain = any(words.find_first(words.MEASURES, name) for name in (pair.own, pair.parts[-1]))
    is_plain |= bool(words.TOTAL.search(pair.parts[-1]) or _TELLING_UNIT.fullmatch(native))
    return is_goods and not (is_plain or pair.is_contained or pair.shares_letter)


class _UnitEvidence(NamedTuple):
    """The result of comparing a heading's measure and unit with those of a column of numbers."""

    own_measure: str
    other_measure: str
    has_convertible_unit: bool
    """The heading states a unit that converts into the column's, as 万元 does into 元."""
    has_telling_unit: bool
    """That unit is also rare enough to identify the column. See ``_TELLING_UNIT``."""
    is_alike: bool
    """Both count the same kind of thing, judged by the measure or by the unit."""


def _compare_units(pair: _Pair) -> _UnitEvidence:
    own_unit = pair.column["unit"]
    own_measure = words.measure_of_unit(own_unit)
    other_measure = words.measure_of_heading(pair.heading.parts)
    if not other_measure and pair.other.endswith("日期"):
        # ``unify`` has turned 时间 into 日期. A number such as 2.5 under 服务时间 is a duration.
        # The measure "lessons" stands for any duration.
        other_measure = "lessons"
    other_unit = words.unit_for(pair.heading.parts, own_unit) if own_unit else ""
    has_convertible_unit = bool(other_unit) and words.converts(other_unit, own_unit)
    # A general heading such as 数量 can count anything except money.
    is_general_count = other_measure == "things" and own_measure != "money"
    return _UnitEvidence(
        own_measure=own_measure,
        other_measure=other_measure,
        has_convertible_unit=has_convertible_unit,
        has_telling_unit=has_convertible_unit and bool(_TELLING_UNIT.fullmatch(own_unit)),
        is_alike=other_measure == own_measure or is_general_count or has_convertible_unit,
    )


def _judge_amount(pair: _Pair, texts: Sequence[str]) -> Likeness | None:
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


def _is_ruled_out_as_amount(pair: _Pair, units: _UnitEvidence, texts: Sequence[str]) -> bool:
    """Check whether the cells, the unit or the measure contradict a column of numbers."""
    if mostly(texts, lambda text: not _is_amount_in(text, pair.column["unit"])):
        return True
    # An empty column 男 stays a candidate, because it leaves the 女 beside it as the whole.
    if not texts and not pair.other.endswith("男"):
        return True
    is_summed = pair.column["kind"] == "number"
    if is_summed and words.NOT_AMOUNT.search(words.subject_of("".join(pair.heading.parts[-1:]))):
        return True
    if _has_other_unit(pair, texts):
        return True
    are_measures_known = bool(units.other_measure and units.own_measure)
    return are_measures_known and not units.is_alike and pair.own not in pair.parts[-1]


def _rate_amount(pair: _Pair, units: _UnitEvidence) -> Likeness:
    """Rate a heading that may be the column of numbers. The first rule that applies decides."""
    is_total = bool(words.TOTAL.search(pair.other))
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
    if is_total and pair.own in _PLAIN_AMOUNTS:
        # Of the headings 慰问金, 物资折价 and 合计, a column named only 金额 takes the total.
        return Likeness(Certainty.SURE, score + 5)
    if is_related or pair.shared_qualifiers:
        return Likeness(Certainty.SURE, score)
    if pair.own_subjects and pair.other_subjects and not units.has_telling_unit:
        # Both name a subject, but not the same one: 贴息金额 for 贷款金额.
        return Likeness(Certainty.UNLIKELY, score)
    if units.is_alike or (is_total and not units.other_measure):
        return Likeness(Certainty.LIKELY, score)
    return Likeness(Certainty.UNKNOWN, score)


def _has_conflicting_qualifier(pair: _Pair) -> bool:
    """Check whether a qualifier in only one of the names makes them different figures."""
    if not pair.differences:
        return False
    if not pair.differences <= words.MILD_QUALIFIERS:
        return True
    # Even a mild qualifier conflicts where it marks a subgroup: 女 below 人数, or 女 alone.
    has_upper_heading = len(pair.parts) > 1
    if has_upper_heading and words.find_all(words.QUALIFIERS, pair.parts[-1]) & pair.differences:
        return True
    return bool(re.fullmatch("[男女]性?", pair.other))


def _judge_date(
    pair: _Pair, texts: Sequence[str], *, is_needed: bool, is_only: bool
) -> Likeness | None:
    """Judge a heading for a column of dates. A required column accepts any dates as SURE."""
    is_named = pair.is_equal or (pair.is_contained and not texts)
    if not (is_named or holds_dates(pair.heading, texts)):
        return None
    is_related = pair.is_related
    score = 5 + 2 * pair.is_contained + is_related + pair.shared_words + bool(pair.other_subjects)
    # A column of years scores below any column of full dates, which starts at 5.
    score = 3 if re.search("年份|年度", pair.heading.name) else score
    if is_needed or is_related or pair.shared_qualifiers:
        return Likeness(Certainty.SURE, score)
    is_likely = is_only and not (pair.own_subjects and pair.other_subjects)
    return Likeness(Certainty.LIKELY if is_likely else Certainty.UNKNOWN, score)


def _judge_yes_or_no(pair: _Pair, texts: Sequence[str]) -> Likeness | None:
    """Judge by the heading, since every such column has the same values."""
    has_answers = mostly(texts, lambda text: find_option(text, pair.column))
    is_negated = bool(re.search("[未不非]", pair.own)) != bool(re.search("[未不非]", pair.other))
    if pair.is_equal or (pair.is_contained and has_answers and not is_negated):
        return Likeness(Certainty.SURE, 5 + 3 * pair.is_equal)
    if not has_answers or is_negated:
        return None
    is_worded = mostly(texts, lambda text: pair.own in words.unify(text))  # 状态: 已结清, 未结清
    return Likeness(Certainty.LIKELY if is_worded else Certainty.UNKNOWN, pair.shared_words)


def _judge_choice(pair: _Pair, texts: Sequence[str]) -> Likeness | None:
    column = pair.column
    options = {text: find_option(text, column) or guess_option(text, column) for text in {*texts}}
    # 有 and 无 occur under many headings, so they are no evidence.
    has_options = mostly(texts, lambda text: options[text] not in ("", "有", "无"))
    score = 3 + 3 * pair.is_equal + 2 * pair.is_contained + min(pair.shared_words, 2)
    if has_options:
        return Likeness(Certainty.SURE, score + 4)
    meanings = map(words.meaning_of_text, (pair.own, pair.other))
    if pair.is_equal or (pair.is_contained and not _is_detail(pair, *meanings)):
        return Likeness(Certainty.SURE, score)
    is_possible = pair.is_contained or any(options.values())
    return Likeness(Certainty.UNKNOWN, score) if is_possible else None


def _judge_text(pair: _Pair, texts: Sequence[str]) -> Likeness | None:
    """Judge a heading for a column of text, first by the names and then by the cells.

    ``own`` and ``other`` are the meanings of the two names, such as "phone" or "staff", or "".
    """
    own = words.meaning_of_text(pair.own)
    other = words.meaning_of_text(pair.other)
    if not pair.is_equal and _contradicts(own, other, texts):
        return None
    is_contained = pair.is_contained and not _is_detail(pair, own, other)
    is_amounts = own != "phone" and mostly(texts, is_amount)
    is_text = pair.column["kind"] == "text" and bool(texts) and not is_amounts
    is_synonym = bool(own) and own == other and is_text
    score = 3 + 3 * pair.is_equal + 2 * is_contained + 3 * is_synonym + min(pair.shared_words, 2)
    if is_synonym and own == "staff" and not (is_contained or pair.shared_words):
        return Likeness(Certainty.UNKNOWN, score)  # 记录人 need not be the 走访人
    if is_contained or is_synonym:
        return Likeness(Certainty.SURE, score)
    if not is_text or holds_dates(pair.heading, texts):
        return None
    certainty = _guess_text_certainty(pair, own, other, texts)
    return None if certainty is None else Likeness(certainty, score)


def _guess_text_certainty(
    pair: _Pair, own: str, other: str, texts: Sequence[str]
) -> Certainty | None:
    """Weigh the weaker signs: shared words, and cells that hold villages, names or prose."""
    if words.VILLAGE.fullmatch(pair.own):
        has_villages = mostly(texts, lambda text: level_of(text) == "village")
        return Certainty.LIKELY if has_villages else None
    if {own, other} == _ACCOUNTS and pair.shared_words:  # 走访内容 for 走访情况
        return Certainty.LIKELY
    if own in words.PEOPLE or other in words.PEOPLE:
        is_possible = own in words.PEOPLE and holds_names(texts)
    else:
        is_possible = bool(pair.shared_words) or (own == "account" and holds_prose(texts))
    return Certainty.UNKNOWN if is_possible else None


def _contradicts(own: str, other: str, texts: Sequence[str]) -> bool:
    """Check for notes where names belong, or for the visitor where the visited belongs."""
    if own not in words.PEOPLE:
        return False
    is_other_side = own != other and other in words.PEOPLE and "staff" in (own, other)
    return is_other_side or (own == "person" and holds_prose(texts) and not holds_names(texts))


def _is_detail(pair: _Pair, own: str, other: str) -> bool:
    """Check whether one heading only begins like the other, as 负责人电话 and 基地负责人 do."""
    short, long = sorted((pair.own, pair.other), key=len)
    if own == other or long.endswith((short, f"{short}姓名", f"{short}名称")):
        return False
    return bool(own and other) or not {own, other}.isdisjoint(("phone", "place", *words.PEOPLE))
