"""Find the numbering of a plan: 一、 （一） 1. （1） ① 一是 第一章, at or inside a line.

Such a number is a marker, and its style is the way of numbering, named after the pattern's
group: "han" for 一、 and "point" for 一是. A candidate inside a line, or a loose one such as "3 ",
is doubtful, and counts only within a sequence. So 一是 in the middle of a line is a marker only
if a 二是 follows.

The patterns run on text with half-width digits and punctuation (``fold``), so "(" also matches （.
The first alternative that matches wins.
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from services.registers.planning.plans.domain.outline_dates import find_periods, is_schedule
from services.registers.planning.plans.domain.outline_text import (
    fold,
    has_chinese,
    is_page_number,
    mask_quotes,
    read_whole_number,
)

_HAN = "[一二三四五六七八九十]{1,3}"
_ANYWHERE = (
    rf"第(?P<chapter>{_HAN}|[0-9]{{1,2}})(?:章|部分|篇)[、:]?",
    rf"第(?P<section>{_HAN}|[0-9]{{1,2}})节(?!课)",
    rf"第(?P<ordinal>{_HAN})[,、:]",
    rf"\( ?(?P<bracketed_han>{_HAN}) ?\)[、.]?",
    r"\( ?(?P<bracketed_digit>[0-9]{1,2}) ?\)[、.]?",
    rf"(?P<point>{_HAN})[是要]",
    rf"(?P<han>{_HAN}) ?[、.]",
    # A dot before a digit is a decimal point, unless a year or month follows: 1.2031年, 2.3月.
    r"(?P<digit>[0-9]{1,3}) ?(?:、|\.(?![0-9])|\.(?=[0-9]{4}|[0-9]{1,2}(?:[-~至][0-9]{1,2})?月))",
    r"(?P<circled>[①-⑳])[、.]?",
    r"(?P<enclosed_han>[㈠-㈩])",
    r"(?P<enclosed_digit>[⑴-⒇])",
    r"(?P<dotted_digit>[⒈-⒛])",
    rf"第(?P<article>{_HAN}|[0-9]{{1,2}})条",
    r"(?P<half_bracketed>[0-9]{1,2})\)[、.]?",
)
_AT_START = (
    # 1.2 numbers a subsection, but 1.2万 is an amount and 1.2月 names a month.
    r"(?P<decimal>[0-9]{1,2}(?:\.[0-9]{1,2}){1,3})(?![0-9]|[-~至][0-9]| ?[月万亿%元倍个])[.、]?",
    *_ANYWHERE,
    r"(?P<roman>[IVX]{1,4})[.、](?![A-Z]\.)",
    r"\(?(?P<letter>[a-hA-H])(?:[)、]|\.(?= |[^\x00-\x7f]))",
    r"(?P<bullet>[•·●○■□◆◇▲★☆※➢✓√]|[-*](?= )|--)",
    r"(?P<loose_digit>[0-9]{1,2})(?:[,.]| (?! ?[月个]))",
    rf"(?P<loose_han>{_HAN})[ ,:]",
)
_LEADING = re.compile("|".join(_AT_START))
_INSIDE = re.compile(f"(?<![0-9一二三四五六七八九十])(?:{'|'.join(_ANYWHERE)})")
_SAME_STYLE = {
    "enclosed_han": "bracketed_han",
    "enclosed_digit": "bracketed_digit",
    "dotted_digit": "digit",
    "loose_digit": "digit",
    "loose_han": "han",
}
_ALSO_IN_SENTENCES = ("article", "half_bracketed")  # 依照第三条, (见附件1)
_NEXT_MONTH = re.compile(rf"([0-9]{{1,2}}|{_HAN})(?:、[0-9一-十]{{1,2}})?两?个?(?:月|季度)")
# A character that makes the next numeral part of a word: 周一、 or 统一、 or 附件1、.
_PART_OF_WORD = re.compile(r"[周期第初高统唯之件表图见级A-Za-z0-9.、/+~-]")
_CONTENTS_LINE = re.compile(r"(?:[.·…]{3}|……|\t) ?[0-9]{1,3}$")
# The styles of top-level headings. Order matters: outline_levels.py lets only the first two contain
# the others.
OUTERMOST = ("chapter", "section", "han", "roman")
SECTION_STYLES = (*OUTERMOST, "bracketed_han")


class Marker(NamedTuple):
    """A number at ``start:end`` of a line. A doubtful one counts only as part of a sequence."""

    line: int
    start: int
    end: int
    style: str
    number: int
    is_doubtful: bool = False
    follows_break: bool = True  # whether punctuation or a space precedes it


def is_contents_line(text: str) -> bool:
    """Return whether a line belongs to a table of contents, which repeats the headings."""
    return bool(_CONTENTS_LINE.search(text[-12:]))


def leading_marker(text: str, line: int = 0) -> Marker | None:
    """Return the marker with which a line starts."""
    folded = fold(text[:30])
    match = _LEADING.match(folded)
    if not match or is_contents_line(text) or is_page_number(text):
        return None
    name = match.lastgroup or ""
    number = _number_of(name, match[name])
    month = _NEXT_MONTH.match(folded, match.end())
    joins_months = match[0].endswith("、") or (match[0].endswith(".") and is_schedule(text))
    is_doubtful = name.startswith("loose") or bool(  # 3、4月份 names two months
        month and joins_months and read_whole_number(month[1]) == number + 1
    )
    style = _SAME_STYLE.get(name, name)
    if name == "decimal":
        style = f"decimal{match[name].count('.')}"
        is_doubtful = number > 1
    return Marker(line, 0, match.end(), style, number, is_doubtful) if number else None


def find_markers(lines: Sequence[str]) -> list[list[Marker]]:
    """Return the markers of each line, in order."""
    candidates = [marker for at, text in enumerate(lines) for marker in _candidates(text, at)]
    # Going backwards, find each candidate's successor: the next one of its style with the next
    # number. A later candidate with the same number (a rival) may take that successor instead.
    following: list[Marker | None] = []
    nearest: dict[tuple[str, int], Marker] = {}
    for marker in reversed(candidates):
        successor = nearest.get((marker.style, marker.number + 1))
        rival = nearest.get((marker.style, marker.number))
        # Markers compare by line and position, so ``<`` means earlier in the text.
        is_taken = successor and rival and rival.follows_break and rival < successor
        following.append(None if is_taken else successor)
        nearest[marker.style, marker.number] = marker
    markers: list[list[Marker]] = [[] for _ in lines]
    latest: dict[str, Marker] = {}
    for marker, successor in zip(candidates, reversed(following), strict=True):
        previous = latest.get(marker.style)
        if _is_numbering(marker, previous, successor) and not _are_months(marker, previous, lines):
            markers[marker.line].append(marker)
            latest[marker.style] = marker
    return markers


def _number_of(name: str, numeral: str) -> int:
    """Return a marker's number, or 0 if it is unreadable.

    The number of 2.3 is 3. Bullets and Roman numerals are never doubtful, so they need no sequence
    and all count as 1.
    """
    if name == "letter":
        return ord(numeral.lower()) - ord("a") + 1
    if name in ("bullet", "roman"):
        return 1
    if len(numeral) == 1:
        return int(unicodedata.numeric(numeral))
    return read_whole_number(numeral.rpartition(".")[2])


def _candidates(text: str, line: int) -> Iterator[Marker]:
    if first := leading_marker(text, line):
        yield first
    masked = mask_quotes(text)
    for match in _INSIDE.finditer(masked, first.end if first else 1):
        style = match.lastgroup or ""
        before = masked[max(match.start() - 4, 0) : match.start()]
        last = before.rstrip()[-1:]
        ends_sentence = last in "。;:!?" or before.endswith(". ")
        follows_break = (
            ends_sentence
            or (before.endswith(" ") and not last.isascii())
            or (last == "," and style in ("point", "circled", "bracketed_digit"))
        )
        is_word = _PART_OF_WORD.match(last) or not has_chinese(text[match.end() :][:8])
        names_months = _NEXT_MONTH.match(masked, match.end()) and not ends_sentence
        if follows_break or not (is_word or names_months or style in _ALSO_IN_SENTENCES):
            number = _number_of(style, match[style])
            style = _SAME_STYLE.get(style, style)
            yield Marker(line, match.start(), match.end(), style, number, True, follows_break)


def _are_months(marker: Marker, previous: Marker | None, lines: Sequence[str]) -> bool:
    """Return whether 3、4月份 is a schedule line, and not the third of a numbered list."""
    if marker.start or not marker.is_doubtful or lines[marker.line][marker.end - 1] not in "、.．":
        return False
    # After the entry 2、3月, the line 3、4月 is entry 3 of a list whose entries begin with a month.
    if previous and previous.number == marker.number - 1:
        periods = find_periods(lines[previous.line][previous.end :][:20])
        if periods and not periods[0].start:
            return False
    return is_schedule(fold(lines[marker.line][:41]).partition(":")[0])


def _is_numbering(marker: Marker, previous: Marker | None, successor: Marker | None) -> bool:
    """Check whether a candidate is certain, or fits a sequence with its style's neighbours."""
    if not marker.is_doubtful:
        return True
    step = marker.number - previous.number if previous else 0
    if not marker.start:
        return step == 1 or successor is not None
    # The rest concerns candidates inside a line. A 1 needs a 2 after it, and any other number needs
    # its predecessor. Within one line, a number may be skipped after punctuation: 一是…；三是….
    if marker.number == 1:
        return successor is not None and (successor.line == marker.line or successor.follows_break)
    if previous and previous.line == marker.line:
        return step == 1 or (step == 2 and marker.follows_break)
    return step == 1 and marker.follows_break
