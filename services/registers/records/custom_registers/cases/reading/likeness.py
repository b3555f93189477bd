"""Judge whether a column of a sheet is a register's column under another heading.

A register may have a column 妇女人数 (number of women) where an uploaded sheet has the heading
其中妇女 (of whom women). ``judge`` compares the two names, and looks at a sample of the cells.
"""

import re
from collections.abc import Sequence

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.cases.reading.amount_likeness import judge_amount
from services.registers.records.custom_registers.cases.reading.cell_kinds import (
    holds_dates,
    holds_names,
    holds_prose,
    is_amount,
    mostly,
)
from services.registers.records.custom_registers.cases.reading.name_pairs import (
    Certainty,
    Likeness,
    NamePair,
)
from services.registers.records.custom_registers.cases.reading.options import (
    find_option,
    guess_option,
    is_yes_or_no,
)
from services.registers.records.custom_registers.domain.definitions import (
    DATES,
    NUMBERS,
    RegisterColumn,
)
from shared.imports.layout import Heading
from shared.imports.place_names import level_of

# Meanings of descriptive text: "topic" for 内容 or 主题, and "account" for 情况 or 记录.
_ACCOUNTS = {"topic", "account"}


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
    pair = NamePair(column, heading)
    if column["kind"] in NUMBERS:
        return judge_amount(pair, texts)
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


def _judge_date(
    pair: NamePair, texts: Sequence[str], *, is_needed: bool, is_only: bool
) -> Likeness | None:
    """Judge a heading for a column of dates. A required column accepts any dates as SURE."""
    is_named = pair.is_equal or (pair.is_contained and not texts)
    if not (is_named or holds_dates(pair.heading, texts)):
        return None
    is_related = pair.is_related
    score = 5 + 2 * pair.is_contained + is_related + pair.shared_words + bool(pair.heading_subjects)
    # A column of years scores below any column of full dates, which starts at 5.
    score = 3 if re.search("年份|年度", pair.heading.name) else score
    if is_needed or is_related or pair.shared_qualifiers:
        return Likeness(Certainty.SURE, score)
    is_likely = is_only and not (pair.column_subjects and pair.heading_subjects)
    return Likeness(Certainty.LIKELY if is_likely else Certainty.UNKNOWN, score)


def _judge_yes_or_no(pair: NamePair, texts: Sequence[str]) -> Likeness | None:
    """Judge by the heading, since every such column has the same values."""
    has_answers = mostly(texts, lambda text: find_option(text, pair.column))
    is_negated = _has_negation(pair.column_name) != _has_negation(pair.heading_name)
    if pair.is_equal or (pair.is_contained and has_answers and not is_negated):
        return Likeness(Certainty.SURE, 5 + 3 * pair.is_equal)
    if not has_answers or is_negated:
        return None
    # The cells may say what the heading does not: 已结清 (repaid) under 状态 (status).
    is_worded = mostly(texts, lambda text: pair.column_name in words.unify(text))
    return Likeness(Certainty.LIKELY if is_worded else Certainty.UNKNOWN, pair.shared_words)


def _has_negation(name: str) -> bool:
    return bool(re.search("[未不非]", name))


def _judge_choice(pair: NamePair, texts: Sequence[str]) -> Likeness | None:
    column = pair.column
    options = {text: find_option(text, column) or guess_option(text, column) for text in {*texts}}
    # 有 and 无 occur under many headings, so they are no evidence.
    has_options = mostly(texts, lambda text: options[text] not in ("", "有", "无"))
    score = 3 + 3 * pair.is_equal + 2 * pair.is_contained + min(pair.shared_words, 2)
    if has_options:
        return Likeness(Certainty.SURE, score + 4)
    meanings = map(words.meaning_of_text, (pair.column_name, pair.heading_name))
    if pair.is_equal or (pair.is_contained and not _is_detail(pair, *meanings)):
        return Likeness(Certainty.SURE, score)
    is_possible = pair.is_contained or any(options.values())
    return Likeness(Certainty.UNKNOWN, score) if is_possible else None


def _judge_text(pair: NamePair, texts: Sequence[str]) -> Likeness | None:
    """Judge a heading for a column of text, first by the names and then by the cells."""
    column_meaning = words.meaning_of_text(pair.column_name)
    heading_meaning = words.meaning_of_text(pair.heading_name)
    if not pair.is_equal and _contradicts(column_meaning, heading_meaning, texts):
        return None
    is_contained = pair.is_contained and not _is_detail(pair, column_meaning, heading_meaning)
    is_amounts = column_meaning != "phone" and mostly(texts, is_amount)
    is_text = pair.column["kind"] == "text" and bool(texts) and not is_amounts
    is_synonym = bool(column_meaning) and column_meaning == heading_meaning and is_text
    score = 3 + 3 * pair.is_equal + 2 * is_contained + 3 * is_synonym + min(pair.shared_words, 2)
    if is_synonym and column_meaning == "staff" and not (is_contained or pair.shared_words):
        return Likeness(Certainty.UNKNOWN, score)  # 记录人 need not be the 走访人
    if is_contained or is_synonym:
        return Likeness(Certainty.SURE, score)
    if not is_text or holds_dates(pair.heading, texts):
        return None
    certainty = _guess_text_certainty(pair, column_meaning, heading_meaning, texts)
    return None if certainty is None else Likeness(certainty, score)


def _guess_text_certainty(
    pair: NamePair, column_meaning: str, heading_meaning: str, texts: Sequence[str]
) -> Certainty | None:
    """Weigh the weaker signs: shared words, and cells that hold villages, names or prose."""
    if words.VILLAGE.fullmatch(pair.column_name):
        has_villages = mostly(texts, lambda text: level_of(text) == "village")
        return Certainty.LIKELY if has_villages else None
    meanings = {column_meaning, heading_meaning}
    if meanings == _ACCOUNTS and pair.shared_words:  # 走访内容 for 走访情况
        return Certainty.LIKELY
    if column_meaning in words.PEOPLE or heading_meaning in words.PEOPLE:
        is_possible = column_meaning in words.PEOPLE and holds_names(texts)
    else:
        is_possible = bool(pair.shared_words) or (
            column_meaning == "account" and holds_prose(texts)
        )
    return Certainty.UNKNOWN if is_possible else None


def _contradicts(column_meaning: str, heading_meaning: str, texts: Sequence[str]) -> bool:
    """Check for notes where names belong, or for the visitor where the visited belongs."""
    if column_meaning not in words.PEOPLE:
        return False
    is_other_side = (
        column_meaning != heading_meaning
        and heading_meaning in words.PEOPLE
        and "staff" in (column_meaning, heading_meaning)
    )
    return is_other_side or (
        column_meaning == "person" and holds_prose(texts) and not holds_names(texts)
    )


def _is_detail(pair: NamePair, column_meaning: str, heading_meaning: str) -> bool:
    """Check whether one heading only begins like the other, as 负责人电话 and 基地负责人 do."""
    short, long = sorted((pair.column_name, pair.heading_name), key=len)
    if column_meaning == heading_meaning or long.endswith((short, f"{short}姓名", f"{short}名称")):
        return False
    meanings = {column_meaning, heading_meaning}
    return all(meanings) or not meanings.isdisjoint(("phone", "place", *words.PEOPLE))
