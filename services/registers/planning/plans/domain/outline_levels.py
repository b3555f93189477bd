"""Decide which lines of a plan are headings, and their levels, by comparing similar lines.

Lines are similar if they are numbered in the same style: 一、 and 二、 have the style "han". A
heading without a number is given one of the ``UNNUMBERED`` styles. Stock headings, which many plans
use, such as 指导思想, are recognised by their words.

In widths, a Chinese character counts twice.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from services.registers.planning.plans.domain.outline import Block
from services.registers.planning.plans.domain.outline_dates import is_schedule
from services.registers.planning.plans.domain.outline_frame import is_credit, is_greeting
from services.registers.planning.plans.domain.outline_markers import (
    OUTERMOST,
    SECTION_STYLES,
    is_contents_line,
)
from services.registers.planning.plans.domain.outline_text import (
    is_page_number,
    mask_quotes,
    width_of,
)

# The styles of headings without a number: above 一、, above other such headings, and the rest.
_PART = "part"
_GROUP = "group"
_BARE = "bare"
UNNUMBERED = (_PART, _GROUP, _BARE)
MAX_HEADING = 90  # printed width
_MAX_LONE_HEADING = 50  # printed width
# A heading that many plans use: 指导思想 or 保障措施, but not 家庭教育.
STOCK_HEADING = re.compile(
    "指导思想|(?:总体|工作)(?:要求|思路|目标)|基本原则|主要(?:目标|任务|工作|措施)|目标任务"
    "|重点(?:工作|任务)|工作重点|(?:保障|工作|具体)措施"
    "|(?:具体|时间|活动|工作|月[度份]|[每各逐]月|进度)安排"
    "|(?i:schedule|timetable|calendar)"
)
# Words that announce what follows: 安排如下 or 特制定本计划, but not "控制在5%以下。".
ANNOUNCES = re.compile("如下|以下(?![。，])|下列|制[定订]本|(?i:as follows)")


class Piece(NamedTuple):
    """A block before its kind and level are known."""

    block: Block
    style: str = ""  # the style of its marker
    number: int = 0  # the value of its marker
    styled_level: int = 0  # the level of its Word heading style
    next_number: int = 0  # the value of the next marker of its style

    @property
    def is_continued(self) -> bool:
        """Whether its list goes on further down, rather than ending or starting again."""
        return self.next_number > self.number


END = Piece(Block("date", ""))  # stands for "nothing below"


def assign_levels(pieces: Sequence[Piece]) -> list[Piece]:
    """Return the pieces with a style for each unnumbered heading, and their blocks with levels."""
    styled = _style_unnumbered(_separate_digits(pieces))
    levels = _Levels()
    return [levels.enter(piece) for piece in _link(styled)]


def _separate_digits(pieces: Sequence[Piece]) -> list[Piece]:
    """Treat 1、 and 1. as two styles if one begins a list directly below the other."""
    is_nested = any(
        above.style == below.style == "digit"
        and below.number == 1
        and ("、" in above.block.marker) != ("、" in below.block.marker)
        for above, below in pairwise(pieces)
    )
    return [
        piece._replace(style="digit、")
        if is_nested and piece.style == "digit" and "、" in piece.block.marker
        else piece
        for piece in pieces
    ]


def _link(pieces: Sequence[Piece]) -> list[Piece]:
    """Give each piece the number of the next marker of its style."""
    following: dict[str, int] = {}
    linked = []
    for piece in reversed(pieces):
        linked.append(piece._replace(next_number=following.get(piece.style, 0)))
        following[piece.style] = piece.number
    return linked[::-1]


def _style_unnumbered(pieces: Sequence[Piece]) -> list[Piece]:
    """Give a style to the lines that head something, and to doubtful lines that resemble them."""
    # The candidates, by their index in ``pieces``. The two sets hold such indexes too.
    lines = dict(_open_lines(pieces))
    below = [*pieces[1:], END]
    stock = {at for at, text in lines.items() if _is_stock_heading(text)}
    above_text = {at for at in lines if _begins_text(below[at])}
    shapes = Counter(shape for at in above_text - stock for shape in _shapes(lines[at]))
    has_parts = sum(map(_is_first_section, pieces)) > 1  # the numbering starts again at 一、
    styles: dict[int, str] = {}
    # Go upwards, because a stock heading's style depends on that of the line below it.
    for at, text in reversed(lines.items()):
        is_short = width_of(text) <= _MAX_LONE_HEADING
        if has_parts and is_short and _is_first_section(below[at]):
            styles[at] = _PART
        elif at in stock:
            is_above_subheading = styles.get(at + 1) == _BARE and at + 1 not in stock
            styles[at] = _GROUP if is_above_subheading else _BARE
        elif at in above_text:
            # ``shapes`` has counted this line itself, so a similar line makes the count 2.
            if is_short or any(shapes[shape] > 1 for shape in _shapes(text)):
                styles[at] = _BARE
        else:
            is_above_list = below[at].style not in ("", *OUTERMOST)
            if is_above_list and any(shapes[shape] for shape in _shapes(text)):
                styles[at] = _BARE
    if _GROUP in styles.values():  # keep the stock headings on one level
        styles |= {at: _GROUP for at in stock if styles[at] == _BARE}
    _unmark_false_heading(styles, pieces, lines, stock, shapes)
    return [piece._replace(style=styles.get(at, piece.style)) for at, piece in enumerate(pieces)]


def _unmark_false_heading(
    styles: dict[int, str],
    pieces: Sequence[Piece],
    lines: dict[int, str],
    stock: set[int],
    shapes: Counter[str],
) -> None:
    """Remove from ``styles`` an opening motto, or a lone sentence that only lacks its full stop."""
    first = next((at for at, piece in enumerate(pieces) if piece.style or at in styles), 0)
    freely_worded = [at for at, style in styles.items() if style == _BARE and at not in stock]
    if first in freely_worded and _is_motto(pieces[first:], lines[first], shapes):
        del styles[first]
    elif len(freely_worded) == 1 and first in stock and _lacks_full_stop(pieces, freely_worded[0]):
        del styles[freely_worded[0]]


def _is_first_section(piece: Piece) -> bool:
    """Return whether a piece is numbered 一、."""
    return piece.style == "han" and piece.number == 1


def _is_stock_heading(text: str) -> bool:
    return len(text) <= 12 and bool(STOCK_HEADING.search(text))


def _open_lines(pieces: Sequence[Piece]) -> Iterator[tuple[int, str]]:
    """Yield the plain lines that are no sentences, except the work listed under a month."""
    is_scheduled = False
    for at, (piece, following) in enumerate(pairwise([*pieces, END])):
        block = piece.block
        below = following.block
        if block.kind == "schedule" or piece.style in SECTION_STYLES or piece.styled_level:
            is_scheduled = is_schedule(block.text)
        elif piece.style:
            is_scheduled = is_scheduled or is_schedule(block.text)
        elif block.kind == "prose" and not block.is_run_in and _is_open(block.text):
            text = mask_quotes(block.text).removesuffix(":")
            is_stock = _is_stock_heading(text)
            is_scheduled = is_scheduled and not is_stock
            # A lead is the start of a paragraph that goes on in the same line, so it is no heading.
            # Only stock headings and 附件 (attachment) are headings even there.
            is_lead = below.is_run_in and not (is_stock or text == "附件")
            # A line above the closing signature or date, or above END, has no text to head.
            if not (is_scheduled or is_lead or below.kind in ("date", "signature")):
                yield at, text


def _is_open(line: str) -> bool:
    """Return whether a line could be a heading: it is short, and is not a sentence."""
    if width_of(line) > MAX_HEADING or is_page_number(line):
        return False
    if is_greeting(line) or is_credit(line):
        return False
    text = mask_quotes(line).removesuffix(":")  # this also turns ；：！？ into ;:!?
    is_sentence = re.search("[。;:!?]|[.,]$", text) or ANNOUNCES.search(text)
    return not (is_sentence or is_contents_line(text))


def _begins_text(piece: Piece) -> bool:
    """Return whether a piece is what follows a heading: a sentence, a table or a new list."""
    if piece.style:
        return piece.style not in OUTERMOST and piece.number == 1
    text = piece.block.text
    is_sentence = text.endswith(("。", ".", "；", ";")) or width_of(text) > MAX_HEADING
    return piece.block.kind == "table" or (is_sentence and piece.block.kind != "schedule")


def _shapes(text: str) -> set[str]:
    """Return what parallel headings may share: their first or last word, or their clauses.

    >>> sorted(_shapes("加强组织建设"))  # one clause, the last word and the first word
    ['1', '…建设', '加强…']
    """
    clauses = len(re.split("[, ]+", text))
    is_plain_and_long = clauses == 1 and width_of(text) > _MAX_LONE_HEADING
    return {f"{text[:2]}…", f"…{text[-2:]}", *([] if is_plain_and_long else [str(clauses)])}


def _lacks_full_stop(pieces: Sequence[Piece], at: int) -> bool:
    """Return whether a line stands between plain sentences."""
    around = pieces[at - 1], pieces[at + 1]
    return all(not piece.style and piece.block.text.endswith("。") for piece in around)


def _is_motto(pieces: Sequence[Piece], text: str, shapes: Counter[str]) -> bool:
    """Return whether the first line is a subtitle or a speaker, above the introduction."""
    if pieces[1].style:
        return False
    is_alone = all(shapes[shape] < 2 for shape in _shapes(text))
    has_sections = any(piece.style in SECTION_STYLES for piece in pieces)
    is_announced = re.search(
        "(?:如下|制[定订]本).{0,4}(?:计划|要点|方案)", pieces[1].block.text[-24:]
    )
    return bool(is_announced) or (is_alone and has_sections)


class _Levels:
    """The headings and list entries above the current block, outermost first."""

    def __init__(self) -> None:
        self._open: list[Piece] = []
        self._nested: set[tuple[str, str]] = set()  # outer and inner styles seen together
        self._numbers: dict[str, int] = {}  # the latest number of each style

    def enter(self, piece: Piece) -> Piece:
        """Close what the piece ends, and return it with its level."""
        if not (piece.style or piece.styled_level):
            if not piece.block.is_run_in:  # a list inside a paragraph ends with it
                self._open = [
                    above for above in self._open if above.is_continued or not above.block.is_run_in
                ]
            return piece
        piece = self._fill_gap(piece)
        kept = self._parents(piece)
        self._nested.update((above.style, piece.style) for above in kept)
        self._open = [*kept, piece]
        self._numbers[piece.style] = piece.number
        return piece._replace(block=piece.block._replace(level=len(self._open)))

    def _fill_gap(self, piece: Piece) -> Piece:
        """Give （二） between 一、 and 三、 the style of its neighbours."""
        if piece.number > 1 and self._numbers.get(piece.style) != piece.number - 1:
            for above in self._open:
                if (above.number, above.next_number) == (piece.number - 1, piece.number + 1):
                    return piece._replace(style=above.style, next_number=above.next_number)
        return piece

    def _parents(self, piece: Piece) -> list[Piece]:
        """Return the pieces that stay open. One in an open style is that entry's sibling."""
        styles = [above.style for above in self._open]
        if piece.style in styles and (piece.style in SECTION_STYLES or not piece.styled_level):
            return self._open[: styles.index(piece.style)]
        return [above for above in self._open if self._holds(above, piece)]

    def _holds(self, above: Piece, piece: Piece) -> bool:
        """Return whether an open heading or entry holds the first piece of another style.

        The first rule that applies decides. Top-level numbering outranks Word's heading styles,
        which outrank the other kinds of numbering.
        """
        if above.style in OUTERMOST and piece.number and piece.style not in OUTERMOST:
            return True
        if piece.styled_level:
            return 0 < above.styled_level < piece.styled_level
        # A Word heading holds all that has no heading style. The exception is a numbered one, such
        # as 一、, which does not hold a part or top-level numbering.
        if above.styled_level and not (above.number and piece.style in (_PART, *OUTERMOST)):
            return True
        if piece.style in (_PART, *OUTERMOST):
            # Only a part, 第一章 or 第一节 can hold a top-level heading such as 一、.
            return above.style in (_PART, *OUTERMOST[:2])
        if piece.style in UNNUMBERED:
            return above.style in (_PART, _GROUP, *SECTION_STYLES) or above.is_continued
        # （一） after 2. usually ends that list. It lies inside only if a 3. follows, or if the
        # plan has nested these styles before. Likewise, a new paragraph ends a run-in list that
        # does not go on.
        is_inverted = piece.style in SECTION_STYLES and above.number > 1
        if is_inverted or (above.block.is_run_in and not piece.block.is_run_in):
            return above.is_continued or (
                is_inverted and (above.style, piece.style) in self._nested
            )
        return True
