"""Find the months of a proposed item, in its own words or in the lines above it.

Below the schedule line 3月：, 举办培训班 is work for March. With 完成时限：6月 on the next line, it
is due in June instead.
"""

import re
from collections.abc import Sequence

from services.registers.planning.plans.domain.outline import (
    Block,
    Months,
    Source,
)
from services.registers.planning.plans.domain.outline_dates import (
    find_periods,
    has_period,
    is_schedule,
)
from services.registers.planning.plans.domain.outline_groups import (
    DETAIL,
    Group,
    has_labelled_period,
)
from services.registers.planning.plans.domain.outline_text import (
    fold,
    mask_quotes,
)

_DAY_IN_DIGITS = re.compile(r"(1[0-2]|[1-9])[./][0-3]?[0-9](?![0-9]| ?[万亿%元倍个月])")  # 3.8


def months_of_group(blocks: Sequence[Block], group: Group) -> Months | None:
    """Return the months of an item, from the nearest words that name one period."""
    own = group.sources(blocks)
    schedule_lines = [source for source in own if is_schedule(source.words)]
    # Each heading above the item is a choice of its own, the innermost first.
    headings = [at for at in reversed(group.parents) if blocks[at].kind == "heading"]
    nearer: list[int] = []
    if group.schedule is not None:
        # Within a schedule, an item that begins with a day such as 3.8 takes that month.
        if day := _DAY_IN_DIGITS.match(fold(own[0].words[:8])):
            month = int(day[1])
            return Months(month, month, own[0]._replace(words=own[0].words[: day.end()]))
        nearer = [*(at for at in headings if at > group.schedule), group.schedule]
    choices = [
        schedule_lines,
        *([Source(at, 0, blocks[at].text)] for at in nearer),
        _words_dating_whole_item(blocks, own),
        *([Source(at, 0, blocks[at].text)] for at in headings),
    ]
    return next(filter(None, map(find_months, choices)), None)


def find_months(sources: Sequence[Source]) -> Months | None:
    """Return the labelled period (完成时限：6月), or the only period that the words name."""
    stated = [(period, source) for source in sources for period in find_periods(source.words)]
    stated = [(period, source) for period, source in stated if period.is_labelled] or stated
    distinct = {
        (period.first, period.last, period.year, period.ends_next_year) for period, _ in stated
    }
    if len(distinct) != 1:
        return None
    period, source = stated[0]
    words = source.words[period.start : period.end]
    source = source._replace(start=source.start + period.start, words=words)
    return Months(period.first, period.last, source, period.year, period.ends_next_year)


def _words_dating_whole_item(blocks: Sequence[Block], own: list[Source]) -> list[Source]:
    """Return an item's words, or nothing if they date only one of its points or sentences."""
    points = [source for source in own[1:] if blocks[source.block].marker]
    lead = [source for source in own if not points or source.block < points[0].block]
    sentences = [
        sentence
        for source in lead
        for sentence in re.split(r"[。;]|\. ", mask_quotes(source.words))
        if sentence.strip() and (not DETAIL.match(sentence) or has_labelled_period(sentence))
    ]
    is_heading = blocks[own[0].block].kind == "heading"
    steps = sentences[1:] if is_heading else sentences
    is_whole = (
        any(map(has_period, sentences[:1]))
        or any(has_labelled_period(sentence) or is_schedule(sentence) for sentence in sentences)
        or all(map(has_period, [point.words for point in points] or steps))
        or has_labelled_period(own[-1].words)
    )
    return own if is_whole else []
