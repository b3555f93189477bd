"""Judge whether a column of a sheet is a register's column under another heading."""

import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from enum import IntEnum
from itertools import pairwise
from typing import NamedTuple

from services.registers.custom_registers.cases.reading import vocabulary as words
from services.registers.custom_registers.cases.reading.columns import parse_date_cell
from services.registers.custom_registers.domain.definitions import DATES, NUMBERS, RegisterColumn
from shared.imports.layout import Heading
from shared.imports.place_names import name_key
from shared.refusal import Invalid

_AMOUNT = re.compile(
    r"[¥￥]? ?(\d[\d,，.]*) ?[^\d]{0,4}|[零壹贰叁肆伍陆柒捌玖拾佰仟万元圆角分整]{2,}"
)
_MAX_DIGITS = 9
_PLAIN_AMOUNTS = ("金额", "总金额", "人数", "总人数", "数量")


class Certainty(IntEnum):
    UNLIKELY = 0
    """It measures the same, but evidently of something else: 贴息金额 for 贷款金额."""
    UNKNOWN = 1
    LIKELY = 2
    SURE = 3


class Likeness(NamedTuple):
    certainty: Certainty
    score: int


def is_amount(text: str) -> bool:
    """Check for a number with any unit, but not a phone number or a code such as 007."""
    match = _AMOUNT.fullmatch(text)
    whole = re.sub(r"\..*|\D", "", match[1] or "") if match else ""
    return bool(match) and len(whole) <= _MAX_DIGITS and not re.match(r"0\d", whole)


def is_date(text: str) -> bool:
    with suppress(Invalid):
        return bool(parse_date_cell(text))
    return bool(re.fullmatch(r"\d\d?[日号]", text))


def holds_dates(heading: Heading, texts: Sequence[str]) -> bool:
    """Check for dates. 3.8, 2019 and 45000 are dates only if the heading says so."""
    is_said = words.DATE.search("".join(map(words.subject_of, heading.parts)))
    is_numeric = mostly(texts, lambda text: re.fullmatch(r"\d+(?:[-./]\d+)?", text))
    return mostly(texts, is_date) and bool(is_said or not is_numeric)


def mostly(texts: Sequence[str], fits: Callable[[str], object]) -> bool:
    return 2 * sum(map(bool, map(fits, texts))) > len(texts)


def judge(
    column: RegisterColumn, heading: Heading, texts: Sequence[str], *, is_needed: bool
) -> Likeness | None:
    """Compare a column with a heading and some of its cells. Return None if they are unrelated.

    ``is_needed`` says that no row can be imported without the column.
    """
    pair = _Pair(column, heading)
    if column["kind"] in NUMBERS:
        return _judge_amount(pair, texts)
    if not pair.differences <= words.MILD_QUALIFIERS:
        return None
    if column["kind"] in DATES:
        score = _score_date(pair, texts, is_needed=is_needed)
    else:
        score = _score_text(pair, texts)
    return Likeness(Certainty.SURE, score - len(pair.differences)) if score else None


class _Pair:
    """The words of a register's column beside those of a heading."""

    def __init__(self, column: RegisterColumn, heading: Heading) -> None:
        self.column = column
        self.heading = heading
        self.own = _unify(words.subject_of(column["name"]))
        self.parts = [_unify(words.subject_of(part)) for part in heading.parts]
        self.other = "".join(self.parts)
        own_qualifiers = words.find_all(words.QUALIFIERS, name_key(column["name"]))
        qualifiers = words.find_all(words.QUALIFIERS, name_key("".join(heading.parts)))
        self.shared_qualifiers = (own_qualifiers & qualifiers) - {"part"}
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
    def shared_words(self) -> int:
        return sum(first + second in self.other for first, second in pairwise(self.own))


def _unify(subject: str) -> str:
    return re.sub("时间|年月日?|[年月]份|年度|^月$", "日期", subject)


def _judge_amount(pair: _Pair, texts: Sequence[str]) -> Likeness | None:
    column = pair.column
    is_summed = column["kind"] == "number"
    own_measure = words.measure_of_unit(column["unit"])
    measure = words.measure_of_heading(pair.heading.parts)
    is_other = words.NOT_AMOUNT.search(words.subject_of("".join(pair.heading.parts[-1:])))
    is_alike = measure == own_measure or (measure == "things" and own_measure != "money")
    is_related = pair.is_contained or bool(pair.own_subjects & pair.other_subjects)
    if not pair.is_equal:
        is_unfit = mostly(texts, lambda text: not is_amount(text))
        is_blank = not texts and not pair.other.endswith("男")  # it leaves 女 as the whole
        if is_unfit or is_blank or (is_other and is_summed):
            return None
        if measure and own_measure and not is_alike and pair.own not in pair.parts[-1]:
            return None
        if not is_summed and not (pair.is_contained or (pair.shared_qualifiers and is_alike)):
            return None
    is_total = bool(words.TOTAL.search(pair.other))
    score = 4 * pair.is_equal + 3 * pair.is_contained + 2 * is_related + 2 * is_alike + is_total
    score += 4 * len(pair.shared_qualifiers) + min(pair.shared_words, 2) - 2 * len(pair.differences)
    subgroup = words.find_all(words.QUALIFIERS, pair.parts[-1]) if pair.parts[1:] else set()
    is_subgroup = (subgroup & pair.differences) or re.fullmatch("[男女]性?", pair.other)
    if not pair.differences <= words.MILD_QUALIFIERS or (is_subgroup and pair.differences):
        return Likeness(Certainty.UNKNOWN if pair.is_contained else Certainty.UNLIKELY, score)
    if is_total and pair.own in _PLAIN_AMOUNTS:  # 合计 rather than 慰问金 beside 物资折价
        return Likeness(Certainty.SURE, score + 5)
    if is_related or pair.shared_qualifiers:
        return Likeness(Certainty.SURE, score)
    if pair.own_subjects and pair.other_subjects:
        return Likeness(Certainty.UNLIKELY, score)
    is_likely = is_alike or (is_total and not measure)
    return Likeness(Certainty.LIKELY if is_likely else Certainty.UNKNOWN, score)


def _score_date(pair: _Pair, texts: Sequence[str], *, is_needed: bool) -> int:
    is_named = pair.is_equal or (pair.is_contained and not texts)
    if not (is_named or holds_dates(pair.heading, texts)):
        return 0
    is_related = pair.is_contained or bool(pair.own_subjects & pair.other_subjects)
    if not (is_needed or is_related or pair.shared_qualifiers):
        return 0
    is_coarse = re.search("年份|年度", pair.heading.name)
    score = 5 + 2 * pair.is_contained + is_related + pair.shared_words + bool(pair.other_subjects)
    return 3 if is_coarse else score


def _score_text(pair: _Pair, texts: Sequence[str]) -> int:
    choices = {name_key(choice) for choice in pair.column["choices"]} - {"是", "否", "有", "无"}
    has_choices = mostly(texts, lambda text: name_key(text) in choices)
    own = words.meaning_of_text(pair.own)
    other = words.meaning_of_text(pair.other)
    short, long = sorted((pair.own, pair.other), key=len)
    is_detail = own and other and own != other and not long.endswith(short)  # 负责人, 负责人电话
    is_contained = pair.is_contained and not is_detail
    is_amounts = own != "phone" and mostly(texts, is_amount)
    is_synonym = bool(own) and own == other and bool(texts) and not is_amounts
    if pair.column["kind"] != "text" or (pair.column["choices"] and not has_choices):
        is_synonym = False  # an unknown name or choice would become a question
    if not (is_contained or is_synonym or has_choices):
        return 0
    score = 3 + 3 * pair.is_equal + 2 * is_contained + 3 * is_synonym + 4 * has_choices
    return score + min(pair.shared_words, 2)
