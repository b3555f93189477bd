"""Divide a plan's paragraphs into headings, prose, schedule lines and tables.

For example, （一）加强培训。全年举办10期。 becomes a heading and run-in prose. The patterns see
text after ``mask_quotes``, so they have ASCII commas and colons. In widths, a Chinese character
counts twice.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

from services.registers.planning.plans.domain.outline import Block, Paragraph
from services.registers.planning.plans.domain.outline_dates import is_schedule
from services.registers.planning.plans.domain.outline_frame import (
    recognise_closing,
    split_cover,
    split_opening,
)
from services.registers.planning.plans.domain.outline_levels import (
    ANNOUNCES,
    END,
    MAX_HEADING,
    STOCK_HEADING,
    UNNUMBERED,
    Piece,
    assign_levels,
)
from services.registers.planning.plans.domain.outline_markers import (
    OUTERMOST,
    SECTION_STYLES,
    Marker,
    find_markers,
)
from services.registers.planning.plans.domain.outline_text import (
    has_chinese,
    mask_quotes,
    width_of,
)

# The end of a heading that shares its line with prose:
# "加强培训。" or "加强培训:", but not "第一阶段:".
_HEAD_END = re.compile(
    r"[。!]|(?<!第.阶段)(?<!第.步):|\.(?= )|(?<=[^\x00-\x7f]) (?=[^\x00-\x7f]|20)"
)
# Opening words that may be a schedule line: "3月:举办" or "第一季度 举办", but not 3月举办.
_SCHEDULE_LEAD = re.compile(
    r"(?:^|(?<=[。; ]))([^。;:,]{2,24}?)(?::|(?<=[月份度年初底末旬日前后)]) )"
)
# The position after a full stop, unless a closing quotation mark or bracket follows.
_AFTER_SENTENCE = re.compile("(?<=。)(?![”’）)])")
# The wording of an introduction: 根据上级部署 or 特制定本计划, but not 举办培训班.
_PREAMBLE = re.compile("^(?:为|根据|按照|[0-9]{4}年|新的一年)|制[定订]|如下")


def divide(paragraphs: Sequence[Paragraph]) -> list[Block]:
    """Return blocks that hold all the text of the paragraphs, in order."""
    cover, rest = split_cover(paragraphs)
    opening, rest = split_opening(rest)
    pieces = assign_levels([*_cut(recognise_closing(rest))])
    body: list[Block] = []
    for piece, following in pairwise([*pieces, END]):
        # A sibling or an outer heading is not text below this piece.
        is_outside = 0 < following.block.level <= piece.block.level
        body += _split_heading(piece, END if is_outside else following)
    return cover + opening + _recognise_introduction(body)


def _cut(parts: Sequence[Paragraph | Block]) -> Iterator[Piece]:
    """Cut the paragraphs before each marker and around each schedule line."""
    texts = [part.text if isinstance(part, Paragraph) else "" for part in parts]
    for part, markers in zip(parts, find_markers(texts), strict=True):
        if isinstance(part, Block):
            yield Piece(part)
        elif part.rows:
            yield Piece(Block("table", "", rows=part.rows))
        else:
            first, *others = _cut_at_markers(part.text, markers)
            is_heading = part.level and first.block.kind == "prose"
            yield first._replace(styled_level=part.level) if is_heading else first
            yield from others


def _cut_at_markers(text: str, markers: Sequence[Marker]) -> Iterator[Piece]:
    # Sections inside one paragraph show that its line breaks were lost.
    has_lost_breaks = any(marker.start and marker.style in SECTION_STYLES for marker in markers)
    starts = [*(marker.start for marker in markers), len(text)]
    yield from map(Piece, _cut_at_schedules(text[: starts[0]]))
    for marker, end in zip(markers, starts[1:], strict=True):
        is_run_in = marker.start > 0 and (marker.style == "point" or not has_lost_breaks)
        own = text[marker.end : end].strip()
        first, *others = [*_cut_at_schedules(own, is_numbered=True)] or [Block("prose", "")]
        typed = text[marker.start : marker.end].strip()
        yield Piece(first._replace(marker=typed, is_run_in=is_run_in), marker.style, marker.number)
        yield from map(Piece, others)


def _cut_at_schedules(text: str, *, is_numbered: bool = False) -> Iterator[Block]:
    """Make a block of each schedule line, which may lead its work: 3月：举办培训班.

    A time that opens a numbered entry, as in 1.3月：举办培训班, stays in that entry.
    """
    if not is_numbered and is_schedule(text):
        yield Block("schedule", text.strip())
        return
    start = 0
    for lead in _SCHEDULE_LEAD.finditer(mask_quotes(text)):
        # A month between spaces, without a colon, is part of its sentence.
        follows_space = text[max(lead.start() - 1, 0) : lead.start()].isspace()
        is_inside = follows_space and not lead[0].endswith(":")
        if is_schedule(lead[1]) and not is_inside and (lead.start() or not is_numbered):
            if before := text[start : lead.start()].strip():
                yield Block("prose", before, is_run_in=start > 0)
            yield Block("schedule", text[lead.start() : lead.end()].strip())
            start = lead.end()
    if rest := text[start:].strip():
        yield Block("prose", rest, is_run_in=start > 0)


def _split_heading(piece: Piece, following: Piece) -> list[Block]:
    """Return a piece as a heading, as prose, or as a heading and its prose.

    （一）加强培训。全年举办10期。 becomes a heading, and prose that is run in: on the same line.
    """
    block = piece.block
    heading = block._replace(kind="heading")
    text = block.text
    is_styled_in_word = piece.styled_level and width_of(text) <= MAX_HEADING
    if piece.style in UNNUMBERED or is_styled_in_word:
        return [heading]
    if not block.level or piece.style in ("point", "bullet"):
        return [block]
    end = _heading_length(text)
    if 0 < end < len(text):
        prose = Block("prose", text[end:].strip(), is_run_in=True)
        return [heading._replace(text=text[:end].strip()), prose]
    if _is_whole_heading(piece, following, is_short_sentence=end == len(text)):
        return [heading]
    return [block]


def _is_whole_heading(piece: Piece, following: Piece, *, is_short_sentence: bool) -> bool:
    """Return whether all of a numbered line is a heading, and not an entry of a list."""
    text = piece.block.text
    below = following.block
    has_text_below = below.kind in ("prose", "table", "schedule")
    is_section = piece.style in SECTION_STYLES
    # A section's heading may be twice as long if it is one sentence with text below it.
    may_be_long = is_section and has_text_below and "。" not in text[:-1]
    max_width = 2 * MAX_HEADING if may_be_long else MAX_HEADING
    if width_of(text) > max_width:
        return False
    lacks_full_stop = not text.endswith(("。", ".", "；", ";"))
    if piece.style in OUTERMOST:
        return lacks_full_stop or has_text_below
    if is_section and lacks_full_stop:
        return True
    if below.kind == "schedule":  # which usually begins the next month of a list
        is_parent = bool(STOCK_HEADING.search(text))
    else:
        is_parent = has_text_below and following.style not in SECTION_STYLES
    reads_as_heading = lacks_full_stop or (is_section and is_short_sentence)
    return is_parent and (reads_as_heading or below.is_run_in)


def _heading_length(text: str) -> int:
    """Return the length of a short first sentence that can serve as a heading, or 0."""
    masked = mask_quotes(text[:200])
    # A common heading may run into its text without punctuation: 指导思想坚持以……。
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
    # A space ends a heading only if a sentence follows. 凝心聚力 服务大局 is a single heading.
    is_spaced_name = end[0] == " " and not re.search("[。,;]", masked[end.end() :])
    return 0 if is_spaced_name or masked[: end.start()].count(",") > 2 else end.end()


def _recognise_introduction(body: list[Block]) -> list[Block]:
    """Mark the prose before the first heading, number, schedule line or table.

    A paragraph that ends in words such as 如下 closes the introduction. Without one, and with no
    heading, number or table next, the prose may be the work itself. Then only the first paragraph
    is recognised, if it reads like a preamble. An introduction yields no items.
    """
    count = next(
        (at for at, block in enumerate(body) if block.kind != "prose" or block.level), len(body)
    )
    ends = (at + 1 for at in range(count) if ANNOUNCES.search(body[at].text[-24:]))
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
