"""Divide a notice's typed text into the parts of an official document.

For example, a first line 各镇妇联： is the addressee, 一、工作要求 a heading of level 1, and
（一）报送时间 one of level 2. 特此通知 starts the ending. The last two lines are the signature if
they are an issuer and a date, such as 县妇联 and 2026年3月1日.
"""

import re
from typing import NamedTuple

from shared.parsing.date_forms import WORDED_DAY
from shared.parsing.date_words import WORDED_YEAR

SEPARATOR = "\n\n———\n\n"
"""This stands between the words of an office that passes a notice on and those it received."""
# It must end in a word for a body or people: 各村（社区）： matches, but 各项要求如下： does not.
_ADDRESSEE = re.compile("各[^。：:]*(?:妇联|单位|[会组织室村区道镇位员席）)])[：:]")
_DATE = re.compile(f"{WORDED_YEAR}年{WORDED_DAY}")
_ISSUER = re.compile("[^，。：:]{0,30}(?:妇联|联合会|办公室|委员会)")
# Levels 1 and 2, in this order. A long numbered line, or a sentence, stays a paragraph.
_HEADINGS = (
    re.compile("[一二三四五六七八九十]+、[^。；：]{1,26}"),
    re.compile("[(（][一二三四五六七八九十]+[)）][^。；：]{1,26}"),
)


class Passage(NamedTuple):
    """A heading of level 1 or 2, or with level 0 a paragraph."""

    text: str
    level: int = 0


class TypedText(NamedTuple):
    """A text's parts. A pasted document brings its own addressee, last words and signature."""

    addressee: str
    body: list[Passage]
    ending: list[Passage]
    signature: list[str]


def own_words(text: str, received: str) -> str:
    """Return the words that an office added when it passed a notice on."""
    return text.removesuffix(received).removesuffix(SEPARATOR)


def parse_text(text: str, title: str) -> TypedText:
    """Split a text into its parts. A first line that repeats the title is dropped."""
    lines = [line for line in map(str.strip, text.splitlines()) if line]
    lines = lines[1:] if lines[:1] == [title] else lines
    addressee = lines.pop(0) if lines and _ADDRESSEE.fullmatch(lines[0]) else ""
    signature: list[str] = []
    if lines[1:] and _DATE.fullmatch(lines[-1]) and _ISSUER.fullmatch(lines[-2]):
        signature = lines[-2:]
        lines = lines[:-2]
    ending: list[Passage] = []
    while lines and lines[-1].startswith(("特此通知", "联系人", "联系电话")):
        if lines[1:] and _level(lines[-2]):  # it belongs to the heading above
            break
        ending.insert(0, Passage(lines.pop()))
    return TypedText(addressee, [Passage(line, _level(line)) for line in lines], ending, signature)


def _level(line: str) -> int:
    return next((level for level, form in enumerate(_HEADINGS, 1) if form.fullmatch(line)), 0)
