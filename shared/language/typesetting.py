"""Prepare text for a font with limited characters, and break it into lines."""

import re
import unicodedata
from collections.abc import Callable, Container, Sequence

from shared.parsing.text import clean_text

MISSING = "〓"
"""The conventional placeholder for a missing glyph."""
_CLOSING_PUNCTUATION = frozenset("，。、；：！？）》」』”’％")
_OPENING_PUNCTUATION = frozenset("（《「『“‘")
_EMOJI_PART = re.compile("[\u25fb-\u25fe\ufe00-\ufe0f\U0001f000-\U0001faff\U000e0100-\U000e01ef]")


def to_drawable(
    text: str, known: Container[int], substitute: Callable[[str], str] = lambda _: MISSING
) -> str:
    """Return the text on one line, in the ``known`` code points.

    Decoration that the font lacks is omitted. A missing letter is substituted: it may be in a name.
    """

    def convert(character: str) -> str:
        if character.isspace() or ord(character) in known:
            return character
        plain = unicodedata.normalize("NFKC", character)
        if all(ord(part) in known for part in plain):
            return plain
        # Other symbols, modifier symbols, invisible format characters and enclosing marks.
        is_symbol = unicodedata.category(character) in ("So", "Sk", "Cf", "Me")
        return "" if is_symbol or _EMOJI_PART.match(character) else substitute(character)

    return " ".join("".join(map(convert, clean_text(text))).split())


def wrap_text(text: str, width: float, measure: Callable[[str], float]) -> list[str]:
    """Wrap text to ``width``, breaking between Chinese characters or Latin words."""
    lines = []
    line = ""
    used = 0.0
    for part in _unbreakable_units(text):
        part_width = measure(part)
        if used + part_width > width and line:
            lines.append(line.rstrip())
            line = ""
            used = 0.0
            part = part.lstrip()  # noqa: PLW2901
            part_width = measure(part)
        while part_width > width:  # a word longer than a line
            # Estimate from the average character width, less one as a margin.
            fits = max(1, int(len(part) * width / part_width) - 1)
            lines.append(part[:fits])
            part = part[fits:]  # noqa: PLW2901
            part_width = measure(part)
        line = line + part
        used = used + part_width
    return [*lines, line.rstrip()] if line.strip() or not lines else lines


def _unbreakable_units(text: str) -> Sequence[str]:
    """Split text into units that a line break must not divide.

    A Latin word keeps its leading space, and punctuation stays with the text it opens or closes.
    """
    parts: list[str] = []
    for char in text:
        last = parts[-1] if parts else ""
        continues_word = _is_narrow(char) and last and (_is_narrow(last[-1]) or last == " ")
        if last and (
            continues_word or char in _CLOSING_PUNCTUATION or last[-1] in _OPENING_PUNCTUATION
        ):
            parts[-1] += char
        else:
            parts.append(char)
    return parts


def _is_narrow(char: str) -> bool:
    """Return whether the character belongs to a word in Latin, Greek or Cyrillic letters."""
    return not char.isspace() and (char.isascii() or (char.isalpha() and char < "\u2000"))
