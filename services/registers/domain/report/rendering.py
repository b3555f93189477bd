"""Render a report's text from sentence templates, figure values and the coordinator's edits.

A sentence is a list of pieces: literal text, or a reference to a figure (a computed statistic)
whose current value is filled in.
"""

from collections.abc import Mapping, Sequence

from services.registers.domain.figures import Figure
from services.registers.domain.lines.earlier_hours import IMPORTED
from services.registers.domain.report.sentences import Sentence, compose_sentence
from services.registers.domain.report.wording import Number, Piece, piece_text
from shared.json_types import JsonDict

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
    "次": "times",
    "%": "%",
}
"""English names of the units."""
_CHECKED_IN = ("presence", "learner")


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
    if figure.filters["what"] in _CHECKED_IN:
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
