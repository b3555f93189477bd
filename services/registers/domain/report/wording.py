"""Convert between plain text and sentences with linked figures.

A sentence is a list of pieces: literal text, or a reference to a figure (a computed statistic)
whose current value is filled in.

In text that is being edited, a figure is a placeholder: {{label}}, or {{~label}} to round it. All
other text is stored as typed.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from services.registers.domain.report.numbers import format_approximate, format_exact

Piece = str | Mapping[str, Any]
"""Text, or {figure: its name, about: whether it is rounded, explicit: True}.

Earlier releases linked typed numbers by their value. Those stored pieces lack ``explicit``.
"""
CHANGE = "±%"
"""The unit of a rate of change, whose text includes its direction."""
PLACEHOLDER = re.compile(r"\{\{(~?)([^{}\n]+)\}\}")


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
