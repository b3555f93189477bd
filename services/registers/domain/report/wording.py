"""A sentence is text with figures in it. Whoever rewords it types plain text: numbers that say what
a figure says stay figures, and follow it when it is corrected."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from services.registers.domain.report.numbers import about, exactly, said_in

Piece = str | Mapping[str, Any]
"""Text, or {figure: its name, about: whether it is rounded}."""
_MONEY = {"元": ("元", " yuan")}


class Number(NamedTuple):
    """What a figure comes to; None: so few that they would point at somebody."""

    value: float | None
    unit: str


def pieces_of(text: str, numbers: Mapping[str, Number], least: float = 0) -> list[Piece]:
    """A typed text, with the figures that are recognised in it, each once. Of those that are below
    ``least`` none is: a 3 may mean anything."""
    pieces: list[Piece] = []
    left, done = dict(numbers), 0
    for said in said_in(text):
        name = _meant(said.least, said.most, left, least)
        if name is None:
            continue
        pieces += [text[done : said.start], {"figure": name, "about": said.about}]
        done = said.end
        for word in _MONEY.get(left.pop(name).unit, ()):
            if text.startswith(word, done):
                done += len(word)
                break
    return [piece for piece in (*pieces, text[done:]) if piece]


def text_of(
    pieces: Iterable[Piece], numbers: Mapping[str, Number], language: str, fewest: int
) -> str:
    """The sentence as it reads now."""
    return "".join(said_of(piece, numbers, language, fewest) for piece in pieces)


def said_of(piece: Piece, numbers: Mapping[str, Number], language: str, fewest: int) -> str:
    """One piece of it."""
    if isinstance(piece, str):
        return piece
    value, unit = numbers.get(piece["figure"], Number(0, ""))
    if value is None:
        if unit == "%":
            return "—"
        return f"fewer than {fewest}" if language == "en" else f"少于{fewest}"
    return (about if piece["about"] else exactly)(value, unit, language)


def rounded(pieces: Sequence[Piece]) -> list[Piece]:
    """All its figures about."""
    return [piece if isinstance(piece, str) else {**piece, "about": True} for piece in pieces]


def _meant(low: float, high: float, numbers: Mapping[str, Number], least: float) -> str | None:
    for name, (value, _) in numbers.items():
        if value is not None and value >= least and low <= value <= high:
            return name
    return None
