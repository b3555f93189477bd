"""Restore a plan's paragraphs: join wrapped lines, and find the tables in pasted text.

Text copied from a PDF has a break after every printed line. If several lines stop mid-sentence at
about the same width, a line of at least 80% of that width counts as full, and is joined with the
next unless it ends a sentence. In widths, a Chinese character counts twice.

Two or more consecutive lines of tab-separated cells become a table.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from services.registers.planning.plans.domain.outline import Cell, Paragraph
from services.registers.planning.plans.domain.outline_dates import is_schedule
from services.registers.planning.plans.domain.outline_markers import (
    SECTION_STYLES,
    is_contents_line,
    leading_marker,
)
from services.registers.planning.plans.domain.outline_text import fold, is_page_number, width_of

# The plausible widths of a printed line: 18 to 80 Chinese characters.
_MIN_WRAP = 36
_MAX_WRAP = 160
_MAX_PASTED_COLUMNS = 30
_ENDED = re.compile(r"[。!?:;.][”\")]?$")
# A quantity that ends a wrapped clause: "200 人次。", but not "3月,".
_QUANTITY = re.compile("[0-9]+ ?[^0-9 年月日、.]{1,2}[,。;]")
_PUNCTUATED = re.compile("[,。;、]")


def restore_paragraphs(paragraphs: Sequence[Paragraph]) -> list[Paragraph]:
    """Return the non-empty paragraphs, without white space around them."""
    lines: list[Paragraph] = []
    for paragraph in paragraphs:
        if paragraph.is_title or paragraph.level:
            lines.append(paragraph)
        else:
            lines += [paragraph._replace(text=line) for line in paragraph.text.split("\n")]
    return _join_wrapped(list(_gather_tables(lines)))


def _is_row(line: Paragraph) -> bool:
    """Return whether tabs divide the line into cells. Word also puts a tab after a marker."""
    cells = line.text.split("\t")
    if not 1 < len(cells) <= _MAX_PASTED_COLUMNS or line.level:
        return False
    filled = [cell.strip() for cell in cells if cell.strip()]
    if len(filled) == 2 and is_contents_line(line.text):
        return False
    marker = leading_marker(filled[0]) if len(filled) == 2 else None
    return len(filled) > 1 and not (marker and marker.end == len(filled[0]))


def _gather_tables(lines: Sequence[Paragraph]) -> Iterator[Paragraph]:
    for is_row, group in groupby(lines, _is_row):
        run = list(group)
        if not is_row or len(run) < 2:
            yield from run
            continue
        rows = [[Cell(cell.strip()) for cell in line.text.split("\t")] for line in run]
        width = max(map(len, rows))
        yield Paragraph("", rows=tuple((*row, *[Cell("")] * (width - len(row))) for row in rows))


def _wrap_width(lines: Sequence[Paragraph]) -> float | None:
    """Return the width of a full line, if several lines break off mid-sentence at one width."""
    texts = [line.text.rstrip() for line in lines if line.text.strip()]
    widths = sorted(map(width_of, texts))
    width = widths[len(widths) * 9 // 10] if widths else 0  # the 90th percentile
    if not _MIN_WRAP <= width <= _MAX_WRAP:
        return None
    full = [pair for pair in pairwise(texts) if width_of(pair[0]) >= 0.8 * width]
    beginnings = Counter(text.lstrip()[:2] for text in texts if "。" not in text)
    broken = [
        text + following
        for text, following in full
        if not _has_ended(text)
        and not _starts_paragraph(following)
        and not (following.endswith("。") and _is_heading(text.lstrip(), beginnings))
    ]
    # Require punctuation, so that a list of equally long titles is not taken for wrapped text.
    sentences = sum(bool(_PUNCTUATED.search(fold(text)) or "." in text) for text in broken)
    return 0.8 * width if sentences >= max(2, len(full) / 3) else None


def _is_heading(text: str, beginnings: Counter[str]) -> bool:
    """Return whether a line is numbered as a section, or begins as other open lines do."""
    marker = leading_marker(text)
    is_parallel = marker.style in SECTION_STYLES if marker else beginnings[text[:2]] > 1
    return is_parallel and "。" not in text and not text.endswith(("，", "、"))


def _starts_paragraph(text: str) -> bool:
    """Check for an indent, a marker, a page number or a leading time such as 3月：.

    A doubtful marker, such as "3 ", may be a number in a wrapped sentence, so it does not count.
    A decimal one, such as 1.2, always does.
    """
    marker = leading_marker(text)
    lead = re.split("[:：]", text[:41])[0]
    return (
        text.startswith(("\u3000", "  ", "\t", "\xa0"))
        or bool(marker and not (marker.is_doubtful and not marker.style.startswith("decimal")))
        or is_page_number(text)
        or (is_schedule(lead) and "完成" not in lead[2:])  # 6月底前完成 ends a sentence
    )


def _join_wrapped(lines: Sequence[Paragraph]) -> list[Paragraph]:
    """Join each full line that breaks off mid-sentence with the next, and drop blank lines."""
    full_width = _wrap_width(lines)
    blanks = sum(not (line.text.strip() or line.rows) for line in lines)
    # Where about every second line is blank, a blank line does not end a paragraph.
    is_double_spaced = blanks >= 0.45 * len(lines)
    joined: list[Paragraph] = []
    is_open = False  # whether the last paragraph may continue on this line
    for line in lines:
        text = line.text.strip()
        if not text and not line.rows:
            is_open = is_open and is_double_spaced
            continue
        is_plain = not (line.rows or line.level or line.is_title)
        if joined and _is_stranded_quantity(text, joined[-1].text):
            is_open = not _has_ended(joined[-1].text)  # even if the line above was not full
        if is_open and is_plain and not _starts_paragraph(line.text):
            joined[-1] = Paragraph(_join_lines(joined[-1].text, text))
        else:
            joined.append(line._replace(text=text))
        is_full = full_width is not None and width_of(line.text.rstrip()) >= full_width
        is_open = is_plain and is_full and not _has_ended(text)
    return joined


def _has_ended(text: str) -> bool:
    return bool(_ENDED.search(fold(text[-2:])))


def _is_stranded_quantity(text: str, above: str) -> bool:
    """Return whether a line below running text begins with a quantity such as 200人次。"""
    return bool(_QUANTITY.match(fold(text[:16])) and _PUNCTUATED.search(fold(above)))


def _join_lines(first: str, second: str) -> str:
    """Join two lines, with a space between English words, but not in Chinese or in a number.

    >>> _join_lines("visit", "families"), _join_lines("培训12", "00人")
    ('visit families', '培训1200人')
    """
    is_inside_number = first[-1].isdigit() and second[0] in "0123456789.%"
    if first[-1].isascii() and second[0].isascii() and not is_inside_number:
        return f"{first} {second}"
    return first + second
