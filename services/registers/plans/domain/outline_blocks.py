"""Divide a plan's paragraphs into headings, prose, schedule lines and tables."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from services.registers.plans.domain.outline import Block, Paragraph
from services.registers.plans.domain.outline_dates import is_schedule
from services.registers.plans.domain.outline_frame import mark_closing, split_cover, split_opening
from services.registers.plans.domain.outline_markers import (
    OUTERMOST,
    SECTION_STYLES,
    Marker,
    find_markers,
    is_contents_line,
)
from services.registers.plans.domain.outline_text import (
    has_chinese,
    is_page_number,
    mask_quotes,
    width_of,
)

_BARE = "bare"
_MAX_HEADING, _MAX_BARE_HEADING = 90, 50  # printed widths
STOCK_HEADING = re.compile(
    "指导思想|(?:总体|工作)(?:要求|思路|目标)|基本原则|主要(?:目标|任务|工作|措施)|目标任务"
    "|重点(?:工作|任务)|工作重点|(?:保障|工作|具体)措施"
    "|(?:具体|时间|活动|工作|月[度份]|[每各逐]月|进度)安排"
    "|(?i:schedule|timetable|calendar)"
)
_HEAD_END = re.compile(
    r"[。!]|(?<!第.阶段)(?<!第.步):|\.(?= )|(?<=[^\x00-\x7f]) (?=[^\x00-\x7f]|20)"
)
_SCHEDULE_LEAD = re.compile(
    r"(?:^|(?<=[。; ]))([^。;:,]{2,24}?)(?::|(?<=[月份度年初底末旬日前后)]) )"
)
_AFTER_SENTENCE = re.compile("(?<=。)(?![”’）)])")
_ANNOUNCES = re.compile("如下|以下|下列|(?i:as follows)")
_ENDS_INTRODUCTION = re.compile("如下|以下(?![。，])|下列|制[定订]本|(?i:as follows)")
_PREAMBLE = re.compile("^(?:为|根据|按照|[0-9]{4}年|新的一年)|制[定订]|如下")


class _Piece(NamedTuple):
    """A block before its kind and level are known."""

    block: Block
    style: str = ""  # the style of its marker
    styled_level: int = 0  # the level of its Word heading style


_END = _Piece(Block("date", ""))  # stands for "nothing below"


class _Levels:
    """The styles of the headings above the current block. Their order of use gives the levels."""

    def __init__(self) -> None:
        self._open: list[_Piece] = []

    def is_open(self, style: str) -> bool:
        """Return whether a marker of this style would continue a list, not begin one."""
        return bool(style) and any(above.style == style for above in self._open)

    def enter(self, piece: _Piece) -> int:
        """Close the headings that the piece ends, and return its level."""
        styles = [above.style for above in self._open]
        if piece.styled_level:
            kept = [above for above in self._open if 0 < above.styled_level < piece.styled_level]
        elif piece.style in styles:
            kept = self._open[: styles.index(piece.style)]
        elif piece.style in OUTERMOST or piece.style == _BARE:
            outer = SECTION_STYLES if piece.style == _BARE else OUTERMOST[:2]
            kept = [above for above in self._open if above.styled_level or above.style in outer]
        else:
            is_inside = piece.block.is_run_in
            kept = [above for above in self._open if is_inside or not above.block.is_run_in]
        self._open = [*kept, piece]
        return len(self._open)


def divide(paragraphs: Sequence[Paragraph]) -> list[Block]:
    """Return blocks that hold all the text of the paragraphs, in order."""
    cover, rest = split_cover(paragraphs)
    opening, rest = split_opening(rest)
    pieces = list(_cut(mark_closing(rest)))
    levels, body = _Levels(), []
    is_scheduled = False
    for piece, following in pairwise([*pieces, _END]):
        if _is_bare_heading(piece, following, is_scheduled=is_scheduled):
            piece = piece._replace(style=_BARE)  # noqa: PLW2901
        if not (piece.style or piece.styled_level):
            body.append(piece.block)
        else:
            level = levels.enter(piece)
            is_next_heading = following.styled_level or _is_stock_heading(following)
            is_outside = levels.is_open(following.style) or is_next_heading
            body += _split_heading(piece, _END if is_outside else following, level)
        if body[-1].kind in ("schedule", "heading"):
            is_scheduled = is_schedule(body[-1].text)
    return cover + opening + _mark_introduction(body)


def _cut(parts: Sequence[Paragraph | Block]) -> Iterator[_Piece]:
    """Cut the paragraphs before each marker and around each schedule line."""
    texts = [part.text if isinstance(part, Paragraph) else "" for part in parts]
    for part, markers in zip(parts, find_markers(texts), strict=True):
        if isinstance(part, Block):
            yield _Piece(part)
        elif part.rows:
            yield _Piece(Block("table", "", rows=part.rows))
        else:
            first, *others = _cut_at_markers(part.text, markers)
            is_heading = part.level and first.block.kind == "prose"
            yield first._replace(styled_level=part.level) if is_heading else first
            yield from others


def _cut_at_markers(text: str, markers: Sequence[Marker]) -> Iterator[_Piece]:
    # Sections inside one paragraph show that its line breaks were lost.
    has_lost_breaks = any(marker.start and marker.style in SECTION_STYLES for marker in markers)
    starts = [*(marker.start for marker in markers), len(text)]
    yield from map(_Piece, _cut_at_schedules(text[: starts[0]]))
    for marker, end in zip(markers, starts[1:], strict=True):
        is_run_in = marker.start > 0 and (marker.style == "point" or not has_lost_breaks)
        own = text[marker.end : end].strip()
        first, *others = [*_cut_at_schedules(own, is_numbered=True)] or [Block("prose", "")]
        typed = text[marker.start : marker.end].strip()
        yield _Piece(first._replace(marker=typed, is_run_in=is_run_in), marker.style)
        yield from map(_Piece, others)


def _cut_at_schedules(text: str, *, is_numbered: bool = False) -> Iterator[Block]:
    """Make a block of each schedule line, which may lead its work: 3月：举办培训班."""
    if not is_numbered and is_schedule(text):
        yield Block("schedule", text.strip())
        return
    start = 0
    for lead in _SCHEDULE_LEAD.finditer(mask_quotes(text)):
        is_inside = text[max(lead.start() - 1, 0) : lead.start()].isspace() and not lead[
            0
        ].endswith(":")
        if is_schedule(lead[1]) and not is_inside and (lead.start() or not is_numbered):
            if before := text[start : lead.start()].strip():
                yield Block("prose", before, is_run_in=start > 0)
            yield Block("schedule", text[lead.start() : lead.end()].strip())
            start = lead.end()
    if rest := text[start:].strip():
        yield Block("prose", rest, is_run_in=start > 0)


def _is_bare_heading(piece: _Piece, following: _Piece, *, is_scheduled: bool) -> bool:
    block, below = piece.block, following.block
    if piece.style or piece.styled_level or block.kind != "prose" or block.is_run_in:
        return False
    is_too_long = width_of(block.text) > _MAX_BARE_HEADING
    if is_too_long or is_page_number(block.text) or below.kind in ("date", "signature"):
        return False
    text = mask_quotes(block.text).removesuffix(":")
    if re.search("[。;:!?]|[.,]$", text) or _ANNOUNCES.search(text) or is_contents_line(text):
        return False
    if len(text) <= 12 and STOCK_HEADING.search(text):
        return True
    if is_scheduled or below.kind == "schedule":
        return False
    if following.style:
        return following.style not in OUTERMOST and below.marker.strip("(（")[:1] in "1１一①•·●-*"
    is_sentence = below.text.endswith(("。", ".", "；", ";")) or width_of(below.text) > _MAX_HEADING
    return below.kind == "table" or is_sentence


def _is_stock_heading(piece: _Piece) -> bool:
    """Return whether a line without a number is one of the usual headings."""
    return not piece.style and bool(STOCK_HEADING.fullmatch(piece.block.text.rstrip("：:")))


def _split_heading(piece: _Piece, following: _Piece, level: int) -> list[Block]:
    """Return a numbered or styled piece as a heading, as prose, or as a heading and its prose."""
    block = piece.block._replace(level=level)
    heading, text = block._replace(kind="heading"), block.text
    if piece.style == _BARE or (piece.styled_level and width_of(text) <= _MAX_HEADING):
        return [heading]
    if piece.style in ("point", "bullet"):
        return [block]
    end = _heading_length(text)
    if 0 < end < len(text):
        prose = Block("prose", text[end:].strip(), is_run_in=True)
        return [heading._replace(text=text[:end].strip()), prose]
    below = following.block
    has_text_below = below.kind in ("prose", "table", "schedule")
    is_open = not text.endswith(("。", ".", "；", ";"))
    is_section = piece.style in SECTION_STYLES
    is_lead = is_open or (is_section and end == len(text))
    is_parent = has_text_below and following.style not in SECTION_STYLES
    if below.kind == "schedule":  # which usually begins the next month of a list
        is_parent = bool(STOCK_HEADING.search(text))
    if piece.style in OUTERMOST:
        is_heading = is_open or has_text_below
    else:
        is_heading = (is_section and is_open) or (is_parent and (is_lead or below.is_run_in))
    return [heading if is_heading and width_of(text) <= _MAX_HEADING else block]


def _heading_length(text: str) -> int:
    """Return the length of a short first sentence that can serve as a heading, or 0."""
    masked = mask_quotes(text[:200])
    stock = STOCK_HEADING.match(masked)
    if (
        stock
        and has_chinese(stock[0])
        and "。" in masked
        and masked[stock.end()] not in "是为。:,、和与及"
    ):
        return stock.end()
    end = _HEAD_END.search(masked)
    if not end or width_of(text[: end.start()]) > 70 or end.start() < 2:
        return 0
    is_spaced_name = end[0] == " " and not re.search("[。,;]", masked[end.end() :])
    return 0 if is_spaced_name or masked[: end.start()].count(",") > 2 else end.end()


def _mark_introduction(body: list[Block]) -> list[Block]:
    """Mark the prose before the first heading, number, schedule line or table."""
    count = next(
        (at for at, block in enumerate(body) if block.kind != "prose" or block.level), len(body)
    )
    ends = (at + 1 for at in range(count) if _ENDS_INTRODUCTION.search(body[at].text[-24:]))
    if announced := next(ends, 0):
        count = announced
    elif count == len(body) or body[count].kind in ("signature", "date", "schedule"):
        count = int(count > 0 and bool(_PREAMBLE.search(body[0].text)))
    if count == 1 and all(block.kind in ("signature", "date") for block in body[1:]):
        # A whole plan in one paragraph: each sentence after the first is a piece of work.
        first, *others = (text.strip() for text in _AFTER_SENTENCE.split(body[0].text))
        prose = [Block("prose", text, is_run_in=True) for text in others if text]
        return [Block("introduction", first), *prose, *body[1:]]
    return [block._replace(kind="introduction") for block in body[:count]] + body[count:]
