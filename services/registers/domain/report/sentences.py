"""Report sentence templates: clauses with one figure each, omitted when the figure is zero.

A sentence is a list of pieces: literal text, or a reference to a figure (a computed statistic)
whose current value is filled in.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from services.registers.domain.figures import Figure
from services.registers.domain.report.wording import Number, Piece
from shared.english import agree

_MAX_PERCENT = 100
Words = tuple[str, str]
"""A text in Chinese and English."""


@dataclass(frozen=True)
class Clause:
    """A clause template. ``zh`` and ``en`` mark the number with {}, and ``en`` may use ``agree``
    plurals. ``joint`` is the Chinese separator from the previous clause.
    """

    name: str
    zh: str
    en: str
    unit: str
    figure: Figure
    joint: str = "，"


@dataclass(frozen=True)
class Sentence:
    """A sentence template; ``lead`` precedes the first clause."""

    name: str
    clauses: Sequence[Clause]
    lead: Words = ("", "")


def compose_sentence(
    sentence: Sentence, numbers: Mapping[str, Number], language: str
) -> list[Piece]:
    """Compose a sentence from its reportable clauses, or return [] if it has none."""
    chinese = language != "en"
    pieces: list[Piece] = []
    for clause in sentence.clauses:
        if not _is_reportable(numbers[clause.name]):
            continue
        template = clause.zh if chinese else agree(clause.en, numbers[clause.name].value or 0)
        before, _, after = template.partition("{}")
        joint = sentence.lead[not chinese] if not pieces else clause.joint if chinese else ", "
        pieces += [joint + before, {"figure": clause.name, "about": False}, after]
    return _merge_text([*pieces, "。" if chinese else "."]) if pieces else []


def _is_reportable(number: Number) -> bool:
    """Reject zero, and rates above 100%, whose denominator has not been fully reported."""
    return number.value != 0 and not (number.unit == "%" and (number.value or 0) > _MAX_PERCENT)


def _merge_text(pieces: Sequence[Piece]) -> list[Piece]:
    merged: list[Piece] = []
    for piece in pieces:
        if isinstance(piece, str) and merged and isinstance(merged[-1], str):
            merged[-1] += piece
        elif piece:
            merged.append(piece)
    return merged
