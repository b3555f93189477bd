"""Convert between plain text and sentences with linked figures.

A sentence is a list of pieces: literal text, or a reference to a figure (a computed statistic)
whose current value is filled in.

When a coordinator edits a sentence, numbers that match a figure stay linked to it and follow later
corrections.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from services.registers.domain.report.numbers import find_numbers, format_approximate, format_exact

Piece = str | Mapping[str, Any]
"""Text, or {figure: its name, about: whether it is rounded}."""
_MONEY = {"元": ("元", " yuan")}


class Number(NamedTuple):
    """A figure's value and unit. The value is None when suppressed to protect individuals."""

    value: float | None
    unit: str


def link_figures(text: str, numbers: Mapping[str, Number], least: float = 0) -> list[Piece]:
    """Split text into pieces, linking each matching figure once.

    Values below ``least`` are not linked, since a small number could match by chance.
    """
    pieces: list[Piece] = []
    unlinked, position = dict(numbers), 0
    for mention in find_numbers(text):
        name = _matching_figure(mention.least, mention.most, unlinked, least)
        if name is None:
            continue
        pieces += [text[position : mention.start], {"figure": name, "about": mention.about}]
        position = mention.end
        for suffix in _MONEY.get(unlinked.pop(name).unit, ()):
            if text.startswith(suffix, position):
                position += len(suffix)
                break
    return [piece for piece in (*pieces, text[position:]) if piece]


def render_text(
    pieces: Iterable[Piece], numbers: Mapping[str, Number], language: str, threshold: int
) -> str:
    """Render a sentence with the current values."""
    return "".join(piece_text(piece, numbers, language, threshold) for piece in pieces)


def piece_text(piece: Piece, numbers: Mapping[str, Number], language: str, threshold: int) -> str:
    """Render one piece: text, a number, or the stand-in for a suppressed value."""
    if isinstance(piece, str):
        return piece
    value, unit = numbers.get(piece["figure"], Number(0, ""))
    if value is None:
        if unit == "%":
            return "—"
        return f"fewer than {threshold}" if language == "en" else f"少于{threshold}"
    return (format_approximate if piece["about"] else format_exact)(value, unit, language)


def mark_approximate(pieces: Sequence[Piece]) -> list[Piece]:
    """Mark all of a sentence's figures as approximate."""
    return [piece if isinstance(piece, str) else {**piece, "about": True} for piece in pieces]


def _matching_figure(
    low: float, high: float, numbers: Mapping[str, Number], least: float
) -> str | None:
    for name, (value, _) in numbers.items():
        if value is not None and value >= least and low <= value <= high:
            return name
    return None
