"""Text with live figures: how it is stored, edited and rendered.

The same text in its three forms, while ``held.sessions`` is 12:

stored     ["开展活动", {"figure": "held.sessions", "about": False}, "场。"]
edited     开展活动{{活动·场次}}场。       {{~活动·场次}} would round the figure
rendered   开展活动12场。

``numbers`` and ``labels`` are keyed by figure name.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Any, NamedTuple

from services.registers.core.documents.domain import format_approximate, format_exact
from services.registers.reporting.work_reports.domain.precision import HOURS, format_value
from shared.json_types import JsonDict
from shared.parsing.numbers import PERCENT

Piece = str | Mapping[str, Any]
"""Literal text, or a figure with these keys:

figure    its name
about     whether it is rounded, as in 1300多
explicit  True if its author typed the placeholder. Otherwise a number was linked by its value
plural    in generated English, the next piece as it would read for any number but 1
"""
Text = list[Piece]
CHANGE = "±%"
"""The unit of a rate of change, whose text includes its direction."""
_MISSING = {"zh": "（待核实）", "en": "(to be checked)"}
WITHHELD = {"zh": "不公开", "en": "(withheld)"}
_WITHHELD_CLAUSE = "部分数字不公开"
_CLAUSE_END = re.compile("([，、；。])")
HOURS_CHANGE = "±小时"
"""The unit of a difference in hours, whose text likewise includes its direction."""
PLACEHOLDER = re.compile(r"\{\{(~?)([^{}\n]+)\}\}")
# A placeholder with a record's id, which stored text may hold once the record is gone.
_LEFTOVER = re.compile(r"\{\{(~?)(?:[^{}\n]* )?([\w-]*[0-9a-f]{24}\.[^{}\n]+)\}\}")


class Number(NamedTuple):
    """A figure's value and unit. The value is None when suppressed to protect individuals."""

    value: float | None
    unit: str


def figure_piece(name: str) -> JsonDict:
    """Return the piece that stands for a figure's exact value."""
    return {"figure": name, "about": False}


def figure_names(pieces: Iterable[Piece]) -> set[str]:
    return {piece["figure"] for piece in pieces if not isinstance(piece, str)}


def make_approximate(pieces: Sequence[Piece]) -> Text:
    """Mark all figures as approximate."""
    return [piece if isinstance(piece, str) else {**piece, "about": True} for piece in pieces]


def parse_template(text: str, labels: Mapping[str, str]) -> Text:
    """Split text at the placeholders that hold a figure's label or name. Others stay text."""
    names = {label: name for name, label in labels.items()} | {name: name for name in labels}
    pieces: Text = []
    position = 0
    for match in PLACEHOLDER.finditer(text):
        tilde, label = match.groups()
        if label in names:
            figure = {"figure": names[label], "about": bool(tilde), "explicit": True}
            pieces += [text[position : match.start()], figure]
            position = match.end()
    return [piece for piece in (*pieces, text[position:]) if piece]


def revive_figures(pieces: Iterable[Piece]) -> Text:
    """Turn the placeholders that hold an id back into figures, so that no id is printed."""
    revived: Text = []
    for piece in pieces:
        if isinstance(piece, str):
            names = {match[2]: match[2] for match in _LEFTOVER.finditer(piece)}
            revived += parse_template(_LEFTOVER.sub(r"{{\1\2}}", piece), names)
        else:
            revived.append(piece)
    return revived


def format_template(pieces: Iterable[Piece], labels: Mapping[str, str]) -> str:
    """Write pieces as editable text, the reverse of ``parse_template``."""
    return "".join(_placeholder(piece, labels) for piece in pieces).strip()


def _placeholder(piece: Piece, labels: Mapping[str, str]) -> str:
    if isinstance(piece, str):
        return piece
    tilde = "~" if piece["about"] else ""
    label: str = labels.get(piece["figure"], piece["figure"])
    return "{{" + tilde + label + "}}"


def render_text(pieces: Iterable[Piece], numbers: Mapping[str, Number], language: str) -> str:
    """Render pieces with the current values."""
    return "".join(piece["text"] for piece in render_pieces(pieces, numbers, language))


def render_pieces(
    pieces: Iterable[Piece], numbers: Mapping[str, Number], language: str
) -> list[JsonDict]:
    rendered = [_render_piece(piece, numbers, language) for piece in pieces if piece]
    return _without_stray_percent_signs(rendered)


def _without_stray_percent_signs(rendered: list[JsonDict]) -> list[JsonDict]:
    """Drop the % after words that stand in for a rate: 处理率不公开, not 处理率不公开%."""
    for piece, following in pairwise(rendered):
        if piece["figure"] and piece["text"] in (*_MISSING.values(), *WITHHELD.values()):
            following["text"] = following["text"].removeprefix(PERCENT)
    return rendered


def _render_piece(piece: Piece, numbers: Mapping[str, Number], language: str) -> JsonDict:
    """Render a piece as {text, figure}, the form that the page shows and a submission stores."""
    text = piece_text(piece, numbers, language)
    if isinstance(piece, str):
        return {"text": text, "figure": None}
    plural = {"plural": piece["plural"]} if "plural" in piece else {}
    return {"text": text, "figure": piece["figure"], **plural}


def suppress_figures(
    rendered: Sequence[JsonDict], hidden: Mapping[str, Number], language: str
) -> list[JsonDict]:
    """Replace figures in rendered pieces, and the singulars that would give them away.

    "1 dispute" becomes "(withheld) disputes".
    """
    pieces = [dict(piece) for piece in rendered]
    for index, piece in enumerate(pieces):
        if piece["figure"] in hidden:
            piece["text"] = piece_text(piece, hidden, language)
            if plural := piece.pop("plural", ""):
                pieces[index + 1]["text"] = plural
    return _without_stray_percent_signs(pieces)


def without_clauses(rendered: Sequence[JsonDict], names: Collection[str]) -> list[JsonDict]:
    """Replace the Chinese clauses that state these figures, as even their words tell of a case.

    求助4件，来电1人次，为1人提供法律援助。 becomes 求助4件，部分数字不公开。
    """
    pieces: list[JsonDict] = []
    follows_withheld = False
    for clause, end in _split_clauses(rendered):
        name = next((piece["figure"] for piece in clause if piece["figure"] in names), None)
        if name is None:
            pieces += clause
        elif follows_withheld:
            pieces.pop()  # the comma after the stand-in
        else:
            pieces.append({"text": _WITHHELD_CLAUSE, "figure": name})
        pieces.append({"text": end, "figure": None})
        follows_withheld = name is not None and end != "。"
    return [piece for piece in pieces if piece["text"]]


def _split_clauses(rendered: Sequence[JsonDict]) -> Iterator[tuple[list[JsonDict], str]]:
    """Yield each clause's pieces, with the mark that ends it."""
    clause: list[JsonDict] = []
    for piece in rendered:
        if piece["figure"]:
            clause.append(piece)
            continue
        for text in _CLAUSE_END.split(piece["text"]):
            if _CLAUSE_END.fullmatch(text):
                yield clause, text
                clause = []
            else:
                clause.append({**piece, "text": text})
    yield clause, ""


def piece_text(piece: Piece, numbers: Mapping[str, Number], language: str) -> str:
    """Render one piece: text, a number, or the stand-in for a missing or suppressed value."""
    if isinstance(piece, str):
        return piece
    if piece["figure"] not in numbers:
        return _MISSING[language]
    value, unit = numbers[piece["figure"]]
    if value is None:
        return _format_suppressed(unit, language)
    if unit == CHANGE:
        return _format_change(value, language)
    if unit == HOURS_CHANGE:
        up, down = ("up ", "down ") if language == "en" else ("增加", "减少")
        return (down if value < 0 else up) + format_value(abs(value), HOURS, language)
    if piece["about"] and unit != PERCENT:
        approximate = format_approximate(value, unit, language)
        # If rounding changes nothing, use the report's usual format below.
        if approximate != format_exact(value, unit, language):
            return approximate
    return format_value(value, unit, language)


def _format_suppressed(unit: str, language: str) -> str:
    is_bracketed = language == "zh" and unit != PERCENT
    return f"（{WITHHELD[language]}）" if is_bracketed else WITHHELD[language]


def _format_change(percent: float, language: str) -> str:
    """Format a rate of change: -20 reads 下降20% or "down 20%"."""
    level, up, down = ("level", "up ", "down ") if language == "en" else ("持平", "增长", "下降")
    size = format_exact(abs(percent), PERCENT, language)
    return f"{up if percent > 0 else down}{size}%" if percent else level
