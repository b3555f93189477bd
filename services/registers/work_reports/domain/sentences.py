"""Report sentences: templates, conversion to and from plain text, and rendering with figures.

A template's clauses have one figure each, and are omitted when it is zero.

In text that is being edited, a figure is a placeholder: {{label}}, or {{~label}} to round it. All
other text is stored as typed.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from services.registers.documents.domain import format_approximate, format_exact
from services.registers.figures.domain.classes import LOGGED
from services.registers.figures.domain.figures import Figure
from services.registers.figures.domain.service_rows import IMPORTED
from shared.json_types import JsonDict
from shared.language.english import agree

Piece = str | Mapping[str, Any]
"""Text, or {figure: its name, about: whether it is rounded, explicit: True}.

Earlier releases linked typed numbers by their value. Those stored pieces lack ``explicit``.
"""
CHANGE = "±%"
"""The unit of a rate of change, whose text includes its direction."""
PLACEHOLDER = re.compile(r"\{\{(~?)([^{}\n]+)\}\}")

_MAX_PERCENT = 100
Words = tuple[str, str]
"""A text in Chinese and English."""
_CHECKED_IN = ("presence", "learner")


class Number(NamedTuple):
    """A figure's value and unit. The value is None when suppressed to protect individuals."""

    value: float | None
    unit: str


def parse_template(text: str, labels: Mapping[str, str]) -> list[Piece]:
    """Split text at the placeholders that hold a figure's label or name. Others stay text."""
    names = {label: name for name, label in labels.items()} | {name: name for name in labels}
    pieces: list[Piece] = []
    position = 0
    for match in PLACEHOLDER.finditer(text):
        if match[2] in names:
            figure = {"figure": names[match[2]], "about": bool(match[1]), "explicit": True}
            pieces += [text[position : match.start()], figure]
            position = match.end()
    return [piece for piece in (*pieces, text[position:]) if piece]


def format_template(pieces: Iterable[Piece], labels: Mapping[str, str]) -> str:
    """Write pieces as editable text, the reverse of ``parse_template``."""
    return "".join(
        piece
        if isinstance(piece, str)
        else "{{" + "~" * piece["about"] + labels.get(piece["figure"], piece["figure"]) + "}}"
        for piece in pieces
    ).strip()


def render_text(
    pieces: Iterable[Piece], numbers: Mapping[str, Number], language: str, threshold: int
) -> str:
    """Render a sentence with the current values."""
    return "".join(piece_text(piece, numbers, language, threshold) for piece in pieces)


def piece_text(piece: Piece, numbers: Mapping[str, Number], language: str, threshold: int) -> str:
    """Render one piece: text, a number, or the stand-in for a suppressed value."""
    if isinstance(piece, str):
        return piece
    if piece["figure"] not in numbers:
        return "—"
    value, unit = numbers[piece["figure"]]
    if value is None:
        if unit == "%":
            return "—"
        return f"fewer than {threshold}" if language == "en" else f"少于{threshold}"
    if unit == CHANGE:
        return _format_change(value, language)
    return (format_approximate if piece["about"] else format_exact)(value, unit, language)


def mark_approximate(pieces: Sequence[Piece]) -> list[Piece]:
    """Mark all of a sentence's figures as approximate."""
    return [piece if isinstance(piece, str) else {**piece, "about": True} for piece in pieces]


def _format_change(percent: float, language: str) -> str:
    level, up, down = ("level", "up ", "down ") if language == "en" else ("持平", "增长", "下降")
    size = format_exact(abs(percent), "%", language)
    return f"{up if percent > 0 else down}{size}%" if percent else level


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
    is_shown: bool | None = None
    """Overrides the rule that omits zero, for a figure that tells zero from no answer."""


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
        if not (
            _is_reportable(numbers[clause.name]) if clause.is_shown is None else clause.is_shown
        ):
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


UNITS = {
    "场": "sessions",
    "期": "courses",
    "人": "people",
    "人次": "times",
    "小时": "hours",
    "元": "yuan",
    "份": "pieces",
    "个": "in all",
    "支": "teams",
    "所": "schools",
    "件": "cases",
    "次": "times",
    "%": "%",
}
"""English names of the units."""


def generate_sentence(
    sentence: Sentence, numbers: Mapping[str, Number], language: str
) -> list[Piece]:
    """Compose a sentence from ``numbers``, which is keyed by ``<sentence>.<clause>``."""
    own = {clause.name: numbers[f"{sentence.name}.{clause.name}"] for clause in sentence.clauses}
    return _qualify_names(sentence.name, compose_sentence(sentence, own, language))


def figures_by_name(sentences: Sequence[Sentence]) -> dict[str, tuple[Figure, str]]:
    """Return each clause's figure and unit, keyed by ``<sentence>.<clause>``."""
    return {
        f"{sentence.name}.{clause.name}": (clause.figure, clause.unit)
        for sentence in sentences
        for clause in sentence.clauses
    }


def source_of(figure: Figure) -> str:
    """Return a figure's source: checked_in, counted (by hand at closing), reported (entered from a
    document) or recorded.
    """
    if figure.filters["what"] == "reported" or figure.filters.get("kind") == IMPORTED:
        return "reported"
    if figure.filters["what"] in _CHECKED_IN and figure.filters.get("kind") != LOGGED:
        return "checked_in"
    return "counted" if figure.aggregate.startswith("sum:") else "recorded"


def unit_of(unit: str, language: str) -> str:
    """Translate a unit."""
    return UNITS.get(unit, unit) if language == "en" else unit


def _qualify_names(name: str, pieces: Sequence[Piece]) -> list[Piece]:
    """Prefix the pieces' figure names with the sentence name."""
    return [
        piece if isinstance(piece, str) else {**piece, "figure": f"{name}.{piece['figure']}"}
        for piece in pieces
    ]


def render_piece(
    piece: Piece, numbers: Mapping[str, Number], language: str, threshold: int
) -> JsonDict:
    figure = None if isinstance(piece, str) else piece["figure"]
    return {"text": piece_text(piece, numbers, language, threshold), "figure": figure}
