"""Word the questions about rows that may or may not be one household."""

from collections.abc import Callable
from typing import NamedTuple

from shared.imports.importer import ParsedRow
from shared.imports.questions import Question, ask_to_choose
from shared.refusal import Invalid

PAIR = ""  # the kind of doubt that is about two rows, and not about the whole table
SAME = "same"
SEPARATE = "separate"
_GENERAL_QUESTIONS = {
    "blank": (
        "有些行没有写户号、户主或与户主关系。这些行与上一行是同一户吗？",
        "Some rows have no household number, head or relation. Are they in the household above?",
    ),
    "relative": (
        "有些行写了与户主关系，但看不出属于哪一户。这些行与上一行是同一户吗？",
        "Some rows give a relation, but not to which head. Do they belong to the household above?",
    ),
    "merged": (
        "有些行与上一行共用住址或电话（合并单元格或“同上”）。它们是同一户吗？",
        "Some rows share the address or phone cell of the row above. Are they one household?",
    ),
    "carer": (
        "有些行的监护人和电话都相同。它们是同一户吗？",
        "Some rows have the same guardian and phone. Are they one household?",
    ),
    "number": (
        "有的户号在相隔较远的行中再次出现。户号相同的行是同一户吗？",
        "Some household numbers return further down. Are rows with one number one household?",
    ),
}
"""The doubts that concern a whole layout, and are answered once."""


class HouseholdUnclear(Invalid):
    zh = "无法确定{row:zh}与{other:zh}是否同一户。请确认，或为每户填写不同的户编号。"
    en = (
        "It is unclear whether rows {row} and {other} are one household. Confirm that, or give "
        "each household its own number."
    )


class HouseholdDoubt(NamedTuple):
    kind: str
    row: ParsedRow
    other: ParsedRow
    applies: Callable[[], object]
    """Evaluated when all rows have been seen, as later ones may settle the doubt."""


def question_key(kind: str, row: ParsedRow, other: ParsedRow | None = None) -> str:
    if kind or other is None:
        return f"households: {kind}"
    return f"household of {row.reference} and {other.reference}"


def build_question(doubt: HouseholdDoubt) -> Question:
    kind, row, other, _ = doubt
    key = question_key(kind, row, other)
    first = other.location
    second = row.location
    zh, en = _GENERAL_QUESTIONS.get(kind) or (
        f"{first:zh}与{second:zh}是同一户吗？",
        f"Are rows {first} and {second} one household?",
    )
    yes = ("是同一户", "Yes, one household")
    no = ("不是，各是一户", "No, separate households")
    group = None if kind else ("都是同一户", "Each pair is one household")
    return ask_to_choose(key, zh, en, {SAME: yes, SEPARATE: no})._replace(group=group)
