"""Read the text of a plan into an outline.

The steps are: restore the paragraphs, divide them into blocks, and propose years, items and
targets. For example, 1.举办培训班10期。 gives one item with a target of 10 期. outline.py defines
the result.
"""

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import islice

from services.registers.planning.plans.domain.outline import (
    MAX_BLOCKS,
    MAX_CHARACTERS,
    Block,
    ItemProposal,
    Outline,
    Paragraph,
    PlanUnreadable,
    Source,
    TargetProposal,
    Years,
    too_long,
)
from services.registers.planning.plans.domain.outline_asides import find_reviews, is_remark
from services.registers.planning.plans.domain.outline_blocks import divide
from services.registers.planning.plans.domain.outline_dates import (
    find_periods,
    find_years,
    is_schedule,
)
from services.registers.planning.plans.domain.outline_items import find_items
from services.registers.planning.plans.domain.outline_lines import restore_paragraphs
from services.registers.planning.plans.domain.outline_tables import Row, read_table
from services.registers.planning.plans.domain.outline_targets import find_targets, looks_back
from shared.parsing.text import clean_text

_BLOCKS_PER_LINE = 3  # more show that line breaks were lost
_JOINED = re.compile("(?![于在到至自从年争保划拟])[一-鿿]")  # ends a word that no date can follow


def read_text(text: str, field: str = "text") -> Outline:
    """Read pasted text. Raises PlanUnreadable, naming ``field``."""
    if len(text) > 2 * MAX_CHARACTERS:
        raise too_long(field)
    return read_paragraphs([Paragraph(clean_text(text))], field)


def read_paragraphs(paragraphs: Sequence[Paragraph], field: str) -> Outline:
    """Read the paragraphs of a text or file. Raises PlanUnreadable, naming ``field``."""
    texts = [paragraph.text for paragraph in paragraphs]
    texts += [cell.text for paragraph in paragraphs for row in paragraph.rows for cell in row]
    length = sum(len("".join(text.split())) for text in texts)
    if not length:
        raise PlanUnreadable(
            field=field,
            zh="其中没有文字，请粘贴计划正文或上传 Word 文档",
            en="it has no text; paste the plan or upload its Word file",
        )
    lines = sum(bool(line.strip()) for text in texts for line in text.split("\n"))
    if length > MAX_CHARACTERS or lines > 3 * MAX_BLOCKS:
        raise too_long(field)
    blocks = divide(restore_paragraphs(paragraphs))
    if len(blocks) > MAX_BLOCKS:
        raise too_long(field)
    outline = read_blocks(blocks)
    if lines == 1 or len(blocks) > _BLOCKS_PER_LINE * lines:
        outline = outline._replace(items=tuple(_without_doubtful_months(outline.items, blocks)))
    if max(len(outline.items), len(outline.targets)) > MAX_BLOCKS:
        raise too_long(field)
    return outline


def read_blocks(blocks: Sequence[Block]) -> Outline:
    """Propose the years, items and targets of a whole text, or of one part of it."""
    years = find_years(blocks)
    items: list[ItemProposal] = []
    targets: list[TargetProposal] = []
    for item, own in _propose(blocks, years):
        targets += [target._replace(item=len(items) if item else None) for target in own]
        if item:
            items.append(_without_past_months(item, years))
    return Outline(tuple(blocks), years, tuple(items), tuple(targets))


def _propose(blocks: Sequence[Block], years: Years | None) -> Iterator[Row]:
    """Yield the items with their targets, and the targets that belong to no item, in order.

    Each result is (item or None, targets). Sections that review the past are skipped, as are
    remarks about the document, such as its list of copies. A single paragraph that looks back is
    still read, but gives an item only if it goes on to set a target.
    """
    items = {item.source.block: item for item in find_items(blocks)}
    reviews = find_reviews(blocks, years.first if years else None)
    past = _find_past_paragraphs(blocks)
    section = None
    # The last block already read as part of an item, which may span several.
    covered = -1
    for at, block in enumerate(blocks):
        if block.level == 1:
            section = at if block.kind == "heading" else None
        if at in reviews or at <= covered or is_remark(block):
            continue
        if block.rows:
            yield from read_table(block.rows, at, section)
        elif block.kind == "introduction":
            yield None, list(find_targets(Source(at, 0, block.text), is_introduction=True))
        elif block.kind in ("heading", "prose"):
            item = items.get(at)
            covered = item.last_block if item else at
            sources = (Source(own, 0, blocks[own].text) for own in range(at, covered + 1))
            found = (
                target
                for source in sources
                for target in find_targets(source, is_review=source.block in past)
            )
            targets = list(islice(found, MAX_BLOCKS + 1))  # enough to refuse the plan
            yield (item if targets or at not in past else None), targets


def _find_past_paragraphs(blocks: Sequence[Block]) -> set[int]:
    """Return the blocks of the paragraphs whose run-in heading looks back."""
    past = set()
    for at, block in enumerate(blocks):
        runs_on = block.is_run_in and at - 1 in past
        if looks_back(block.text) if block.kind == "heading" else runs_on:
            past.add(at)
    return past


def _without_doubtful_months(
    items: Sequence[ItemProposal], blocks: Sequence[Block]
) -> Iterator[ItemProposal]:
    """Drop the months that lost line breaks make doubtful.

    A month inside a block may be the next schedule line: 召开执委会3月. It ends the schedule above
    it, and need not date the words before it.
    """
    # Both hold block indexes. ``inside`` has the blocks with a month in mid-paragraph that has no
    # label such as 完成时限. ``joined`` has those where it also ends the block or is attached to
    # the word before it.
    inside = []
    joined = set()
    for at, block in enumerate(blocks):
        runs_on = block.is_run_in and not block.marker
        if not runs_on and is_schedule(block.text):
            continue
        for period in find_periods(block.text):
            if (period.start or runs_on) and not period.is_labelled:
                inside.append(at)
                before = block.text[: period.start][-1:]
                if period.end == len(block.text) or _JOINED.match(before):
                    joined.add(at)
    for item in items:
        stated = item.months.source.block if item.months else item.last_block
        # Does a block after the one that dates the item, up to the item's end, name a month?
        is_ended = bisect_right(inside, stated) < bisect_right(inside, item.last_block)
        is_doubtful = stated in joined or (is_ended and stated < item.source.block)
        yield item._replace(months=None) if is_doubtful else item


def _without_past_months(item: ItemProposal, years: Years | None) -> ItemProposal:
    """Drop a month before the plan begins, such as the date of a regulation that the item cites."""
    months = item.months
    if years and months and months.year and months.year + months.ends_next_year < years.first:
        return item._replace(months=None)
    return item
