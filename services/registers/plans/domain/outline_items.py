"""Propose the items of a plan: its innermost numbered parts, paragraphs and table rows.

    一、指导思想          no item: it states principles
    二、重点工作          no item: it only groups the parts below it
    1.举办家政培训班。    an item
    责任部门：发展部      a detail, which continues that item

``_gather_parts`` groups the blocks, ``_choose_items`` picks the groups that are work, and
``_propose`` gives each a title and months. Blocks are referred to by their index, named ``at``.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise

from services.registers.plans.domain.outline import (
    Block,
    ItemProposal,
    Months,
    Source,
)
from services.registers.plans.domain.outline_dates import find_periods, has_period, is_schedule
from services.registers.plans.domain.outline_frame import is_credit, is_greeting
from services.registers.plans.domain.outline_levels import STOCK_HEADING
from services.registers.plans.domain.outline_markers import is_contents_line, leading_marker
from services.registers.plans.domain.outline_targets import find_targets
from services.registers.plans.domain.outline_text import (
    fold,
    is_page_number,
    mask_quotes,
    with_digit_years,
)
from services.registers.plans.domain.outline_titles import cut_title, explains, skip_explanation

# A heading that looks back: 工作回顾 or 存在的问题, but not 重点工作.
_REVIEW = re.compile(
    "回顾|工作总结$|(?:主要|取得的?)(?:成[绩效就])|存在的?(?:问题|不足)|发展(?:基础|现状)|基本情况|背景"
    "|^(?:去年|上年|过去).{0,8}工作|(?i:^background|^review of)"
)
# A single year that begins a heading: 2025年工作, but not 2025年至2030年.
_YEAR_OF_SECTION = re.compile("(20[0-9]{2}) ?年(?![-~至—])")
# A heading of a section without work: 指导思想 or 基本原则, but not 主要任务.
_PRINCIPLES = re.compile(
    "指导思想|指導思想|(?:总体|工作)(?:要求|思路)|(?:几点|有关)要求|基本原则|结束语"
    r"|^前\s*言|^目\s*录|^附\s*则|^附件[:：]$|(?i:^introduction|principles)"
)
# A line about the document, or left from a web page: 抄送 or 打印本页, but not 联系群众.
_REMARK = re.compile(
    r"总之|综上|特此|以上|附件|附表|抄[送报]|备?注:|联系(?:人|电话)"
    r"|\(此件|\[[0-9]|-? ?[0-9]{1,3} ?-?$"
    r"|【?(?:分享到|[上下]一[篇条]:|打印本页|关闭窗口|返回顶部|扫一扫|责任编辑|\(?共印)"
)
# A closing formula: 本计划自印发之日起实施 or 请遵照执行, but not 本计划包括三项工作.
_CLOSING = re.compile(
    "本(?:实施|工作|行动)?(?:规划|计划|方案|要点|纲要|意见|办法|细则|通知)"
    "[^。]{0,30}(?:起(?:实施|施行|执行|生效)|解释)"
    "|未尽事宜|[此请]?[予以]?遵照执行|This plan (?:takes effect|comes into)"
)
# A labelled detail of the item above: "责任部门:发展部", but not 负责组织培训.
_DETAIL = re.compile(r"\(?(?:责任|牵头|配合|负责|承办|地点|对象|内容|目标)[^:。,]{0,4}:")
# A closing wish or appeal: 让我们携手 or 为此而努力奋斗, but not 举办培训班.
_WISH = re.compile(
    "^(?:展望|各位|同志们|姐妹们|谢谢|在?新的一年|在?今后)|让我们|相信|一定[会能]|而.{0,4}奋斗|!$"
)
# Words that announce a list: 抓好三项工作 or 如下, but not 抓好培训.
_COUNTS_POINTS = re.compile("[两三四五六七八九十几0-9][项件个点方大]|如下|以下|下列")
_DAY_IN_DIGITS = re.compile(r"(1[0-2]|[1-9])[./][0-3]?[0-9](?![0-9]| ?[万亿%元倍个月])")  # 3.8
_MAX_TOPIC = 30


@dataclass
class _Part:
    """A heading, a numbered block or a paragraph, with the blocks that continue it."""

    first: int
    last: int
    parents: tuple[int, ...]  # the blocks of the headings above it, outermost first
    schedule: int | None = None
    paragraphs: list["_Part"] = field(default_factory=list)
    is_parent: bool = False  # whether numbered parts, a schedule or a table lie below it
    last_numbered: int = -1  # the block of its last numbered part


def find_months(sources: Sequence[Source]) -> Months | None:
    """Return the labelled period (完成时限：6月), or the only period that the words name."""
    stated = [(period, source) for source in sources for period in find_periods(source.words)]
    stated = [pair for pair in stated if pair[0].is_labelled] or stated
    # Compare first, last, year and ends_next_year, but not the positions in the text.
    if len({period[2:6] for period, _ in stated}) != 1:
        return None
    period, source = stated[0]
    words = source.words[period.start : period.end]
    source = source._replace(start=source.start + period.start, words=words)
    return Months(period.first, period.last, source, period.year, period.ends_next_year)


def find_reviews(blocks: Sequence[Block], first_year: int | None) -> set[int]:
    """Return the blocks of the sections that look back. They hold no items and no targets.

    ``level`` is that of the open review section, or 0 outside one. 做好工作总结 is work, not a
    review.
    """
    reviews = set()
    level = 0
    for at, block in enumerate(blocks):
        if 0 < block.level <= level:
            level = 0
        is_short_heading = block.kind == "heading" and len(block.text) <= 20
        is_work = re.match("做好|开展|完成|搞好|进行", block.text)
        year = _YEAR_OF_SECTION.match(with_digit_years(block.text))
        is_past = _REVIEW.search(block.text) or (year and int(year[1]) < (first_year or 0))
        if not level and is_short_heading and not is_work and is_past:
            level = block.level
        if level:
            reviews.add(at)
    return reviews


def find_items(blocks: Sequence[Block]) -> Iterator[ItemProposal]:
    """Yield the items outside tables."""
    for part in _gather_parts(blocks):
        if _states_principles(blocks, part):
            continue
        for item in _choose_items(blocks, part):
            text = blocks[item.first].text
            if text and not _CLOSING.match(text):
                yield _propose(blocks, item)


def _states_principles(blocks: Sequence[Block], part: _Part) -> bool:
    """Return whether a part is, or lies below, a short heading such as 指导思想."""
    headings = [blocks[at] for at in (*part.parents, part.first) if blocks[at].kind == "heading"]
    return any(len(block.text) <= 16 and _PRINCIPLES.search(block.text) for block in headings)


def _choose_items(blocks: Sequence[Block], part: _Part) -> list[_Part]:
    """Return the items within a part: the part itself, some of its paragraphs, or both."""
    block = blocks[part.first]
    if part.is_parent or is_schedule(block.text):
        # The text above numbered parts only introduces them, unless it has its own targets.
        own = [part] if _has_targets(blocks, part) else []
        return own + [
            below
            for below in part.paragraphs
            if _has_targets(blocks, below) or _stands_alone(blocks, below, part)
        ]
    if block.kind == "heading" and _only_groups(blocks, part):
        has_own_text = part.last > part.first
        own = [part] if has_own_text else []
        return own + [
            below
            for below in part.paragraphs
            if skip_explanation(blocks[below.first].text) or _has_targets(blocks, below)
        ]
    # The part is a single item, so extend it over its paragraphs.
    part.last = max(below.last for below in (part, *part.paragraphs))
    return [part]


def _only_groups(blocks: Sequence[Block], section: _Part) -> bool:
    """Return whether a section's work is named by its paragraphs rather than its heading.

    If so, each paragraph becomes an item. Below a subheading, that takes two or more paragraphs
    that all open with a topic sentence. A top heading groups if it is a common one, such as
    重点工作, or if at least two paragraphs, and half of all, do more than explain. Otherwise the
    heading is the item.
    """
    heading = blocks[section.first]
    paragraphs = section.paragraphs
    if heading.level > 1 and not re.fullmatch("[一二三四五六七八九十]+、", heading.marker):
        is_list = section.last == section.first and not heading.marker[:1].isdigit()
        named = [_names_own_work(blocks, below.first) for below in paragraphs]
        return is_list and len(named) > 1 and all(named)
    if paragraphs and STOCK_HEADING.fullmatch(heading.text.rstrip("：:")):
        return True
    naming = sum(not explains(blocks[below.first].text) for below in paragraphs)
    return naming >= max(2, len(paragraphs) / 2) and not heading.marker[:1].isdigit()


def _stands_alone(blocks: Sequence[Block], paragraph: _Part, parent: _Part) -> bool:
    """Return whether a paragraph beside numbered parts is work, and not their introduction."""
    text = blocks[paragraph.first].text
    if paragraph.first > parent.last_numbered:
        return bool(skip_explanation(text))
    return blocks[parent.last_numbered].is_run_in and _names_own_work(blocks, paragraph.first)


def _names_own_work(blocks: Sequence[Block], at: int) -> bool:
    """Return whether a paragraph has a topic sentence and more text."""
    runs_on = any(block.is_run_in for block in blocks[at + 1 : at + 2])
    return (runs_on or "。" in blocks[at].text[:-1]) and _has_topic(blocks[at].text)


def _has_topic(text: str) -> bool:
    """Return whether a paragraph opens with a short sentence that names one piece of work."""
    topic = re.split("[。:]", mask_quotes(text[:80]))[0]
    return len(topic) <= _MAX_TOPIC and not (explains(text) or _COUNTS_POINTS.search(topic))


def is_remark(block: Block) -> bool:
    """Return whether a paragraph is about the document, such as its list of copies."""
    return _is_paragraph(block) and bool(_REMARK.match(fold(block.text)))


def _is_paragraph(block: Block) -> bool:
    return block.kind == "prose" and not (block.level or block.is_run_in)


def _find_steps(blocks: Sequence[Block], end: int) -> set[int]:
    """Return the points inside those paragraphs that name their work, as their neighbours do.

    In 加强培训。一是……二是……, beside other plain paragraphs, the paragraph is one item and its
    points are only steps.
    """
    starts = [at for at in range(end) if not blocks[at].is_run_in]
    steps: set[int] = set()
    for index, (start, stop) in enumerate(pairwise([*starts, end])):
        around = [blocks[at] for at in starts[max(index - 1, 0) : index + 2] if at != start]
        is_topic = _is_paragraph(blocks[start]) and _has_topic(blocks[start].text)
        if is_topic and any(map(_is_paragraph, around)) and _number(blocks[start + 1 : stop]) == 1:
            steps.update(range(start + 1, stop))
    return steps


def _number(blocks: Iterable[Block]) -> int:
    """Return the number of the first numbered block, or 0."""
    marker = next((leading_marker(block.marker) for block in blocks if block.marker), None)
    return marker.number if marker else 0


def _ends_list(blocks: Sequence[Block], entry: _Part, at: int) -> bool:
    """Return whether the block at ``at`` is a new paragraph after a list that ``entry`` ends."""
    block = blocks[entry.first]
    if entry.paragraphs or not _is_paragraph(blocks[at]) or is_page_number(blocks[at - 1].text):
        return False
    # In a list whose entries each have a paragraph below them, the last one has too.
    is_close = entry.parents and blocks[entry.first - 1].level and block.kind == "prose"
    if not (block.is_run_in or (is_close and _names_own_work(blocks, at))):
        return False
    # The list goes on if the next entry of its level has a higher number.
    later = (blocks[below] for below in range(at, len(blocks)))
    following = next((below for below in later if 0 < below.level <= block.level), block)
    return following.level < block.level or _number([following]) <= _number([block])


def _find_end(blocks: Sequence[Block]) -> int:
    """Return where the closing wishes begin, or else the number of blocks."""
    end = len(blocks)
    for at in range(len(blocks) - 1, 0, -1):
        block = blocks[at]
        text = mask_quotes(blocks[at].text)
        if block.kind in ("signature", "date") or is_remark(block):
            continue
        is_wish = _is_paragraph(block) and blocks[at - 1].kind == "prose" and _WISH.search(text)
        if not is_wish or any(find_targets(Source(at, 0, block.text))):
            break
        end = at
    return end


def _has_targets(blocks: Sequence[Block], part: _Part) -> bool:
    own = (Source(at, 0, blocks[at].text) for at in range(part.first, part.last + 1))
    return any(target for source in own for target in find_targets(source))


@dataclass
class _PartCollector:
    """The parts found so far, and the place in the outline that reading has reached."""

    blocks: Sequence[Block]
    parts: list[_Part] = field(default_factory=list)
    above: list[_Part] = field(default_factory=list)  # the open parts, outermost first
    latest: _Part | None = None  # the part that the next block may continue
    schedule: int | None = None  # the schedule line, such as 3月, that dates the next parts
    schedule_depth: int = 0  # the number of open parts above that line

    def add_numbered(self, at: int) -> None:
        """Open a heading or a numbered block, closing the open parts of its level or deeper."""
        level = self.blocks[at].level
        self.above = [part for part in self.above if self.blocks[part.first].level < level]
        if len(self.above) < self.schedule_depth:  # the schedule line's section has ended
            self.schedule = None
        if self.above and self.schedule is None:
            self.above[-1].last_numbered = at
        self.latest = _Part(at, at, _start_below(self.above), self.schedule)
        self.parts.append(self.latest)
        self.above.append(self.latest)

    def add_schedule(self, at: int) -> None:
        """Start a schedule line. It closes list entries, and all below the previous such line."""
        if self.schedule is not None:
            del self.above[self.schedule_depth :]
        self.above = [part for part in self.above if self.blocks[part.first].kind == "heading"]
        _start_below(self.above)
        self.schedule = at
        self.schedule_depth = len(self.above)
        self.latest = None

    def add_paragraph(self, at: int) -> None:
        """Add a paragraph to the open part. Directly below a schedule line, it stands alone."""
        self.above = [part for part in self.above if not _ends_list(self.blocks, part, at)]
        self.latest = _Part(at, at, tuple(part.first for part in self.above), self.schedule)
        is_scheduled = self.schedule is not None and len(self.above) == self.schedule_depth
        if self.above and not is_scheduled:
            self.above[-1].paragraphs.append(self.latest)
        else:
            self.parts.append(self.latest)

    def skip(self, at: int) -> None:
        """Pass over a block. A heading directly above a table becomes a parent."""
        self.latest = None
        if self.blocks[at].kind == "table" and self.above:
            innermost = self.above[-1]
            if not innermost.paragraphs:
                innermost.is_parent = self.blocks[innermost.first].kind == "heading"


def _gather_parts(blocks: Sequence[Block]) -> list[_Part]:
    """Group the blocks before the closing wishes into parts, in the order of the text."""
    collector = _PartCollector(blocks)
    end = _find_end(blocks)
    steps = _find_steps(blocks, end)
    trailing = _find_trailing_schedules(blocks) | steps  # these belong to the work before them
    for at, block in enumerate(blocks[:end]):
        if is_page_number(block.text) and not block.marker:
            continue
        latest = collector.latest
        depth = len(collector.above)
        is_letterhead = not collector.parts and _has_title(blocks, at)
        if latest and (at in trailing or _continues(block, blocks[latest.first], depth)):
            latest.last = at
        elif block.level:
            collector.add_numbered(at)
        elif block.kind == "schedule":
            collector.add_schedule(at)
        elif at + 1 in steps or _is_work(block, is_framed=is_letterhead):
            collector.add_paragraph(at)
        else:
            collector.skip(at)
    return collector.parts


def _start_below(above: Sequence[_Part]) -> tuple[int, ...]:
    """Mark the innermost open part as a parent, and return the blocks of all of them."""
    if above:
        above[-1].is_parent = True
    return tuple(part.first for part in above)


def _has_title(blocks: Sequence[Block], at: int) -> bool:
    """Return whether the title is still to come, as it is after a letterhead."""
    return any(block.kind == "title" for block in blocks[at : at + 4])


def _is_work(block: Block, *, is_framed: bool) -> bool:
    """Check whether a paragraph can be an item. ``is_framed`` means that it precedes the title."""
    text = fold(block.text)
    is_aside = _REMARK.match(text) or _CLOSING.match(text) or is_greeting(text) or is_credit(text)
    if block.kind != "prose":
        return False
    return not (is_framed or is_aside or is_contents_line(text) or text.endswith(":"))


def _continues(block: Block, first: Block, depth: int) -> bool:
    """Return whether a block belongs to the part that began with ``first``."""
    if block.kind != "prose" or is_schedule(first.text):
        return False
    if block.marker:  # 一是 and 二是 are the steps of a numbered item, but the items of a section
        is_item = depth > 1 or first.marker[:1].isdigit()
        is_step = block.is_run_in and block.marker[-1] in "是要" and first.marker[-1:] not in "是要"
        return is_step and is_item and block.level > first.level > 0
    return (block.is_run_in and first.level > 0) or bool(_DETAIL.match(fold(block.text[:12])))


def _find_trailing_schedules(blocks: Sequence[Block]) -> set[int]:
    """Return the schedule lines that follow their work: deadlines, or a list that ends in one.

    If a section has prose before its first schedule line and ends with one, as in 举办培训 / 3月 /
    走访慰问 / 5月, each line dates the work above it. The added "date" block closes the last
    section.
    """
    trailing: set[int] = set()
    run: list[int] = []
    for at, block in enumerate([*blocks, Block("date", "")]):
        if block.kind == "schedule":
            run.append(at)
            if _is_labelled(block.text) or block.text.rstrip("。").endswith("完成"):
                trailing.add(at)
        elif run and (
            block.kind in ("signature", "date")
            or (0 < block.level == 1 and block.kind == "heading")
        ):
            if run[-1] == at - 1 and blocks[run[0] - 1].kind == "prose":
                trailing.update(run)
            run = []
    return trailing


def _propose(blocks: Sequence[Block], part: _Part) -> ItemProposal:
    own = [Source(at, 0, blocks[at].text) for at in range(part.first, part.last + 1)]
    scheduled = (
        [] if part.schedule is None else [Source(part.schedule, 0, blocks[part.schedule].text)]
    )
    headings = [
        [Source(at, 0, blocks[at].text)]
        for at in part.parents[::-1]
        if blocks[at].kind == "heading"
    ]
    lines = [source for source in own if is_schedule(source.words)]
    nearer = [above for above in headings if scheduled and above[0].block > scheduled[0].block]
    # The first of these that names a period dates the item: its own schedule lines, headings below
    # the schedule line above it, that line, its own words, and then any heading, innermost first.
    choices = (lines, *nearer, scheduled, _dating_all(blocks, own), *headings)
    months = next(filter(None, map(find_months, choices)), None)
    # Within a schedule, an item that begins with a day such as 3.8 takes that month instead.
    if scheduled and (day := _DAY_IN_DIGITS.match(fold(own[0].words[:8]))):
        months = Months(int(day[1]), int(day[1]), own[0]._replace(words=own[0].words[: day.end()]))
    section = next((at for at in part.parents if blocks[at].kind == "heading"), None)
    return ItemProposal(cut_title(own[0].words), own[0], part.last, section, months)


def _dating_all(blocks: Sequence[Block], own: list[Source]) -> list[Source]:
    """Return an item's words, or nothing if they date only one of its points or sentences."""
    points = [source for source in own[1:] if blocks[source.block].marker]
    lead = [source for source in own if not points or source.block < points[0].block]
    sentences = [
        sentence
        for source in lead
        for sentence in re.split(r"[。;]|\. ", mask_quotes(source.words))
        if sentence.strip() and (not _DETAIL.match(sentence) or _is_labelled(sentence))
    ]
    # Skip the first sentence if it is the heading.
    steps = sentences[blocks[own[0].block].kind == "heading" :]
    is_whole = (
        any(map(has_period, sentences[:1]))
        or any(_is_labelled(sentence) or is_schedule(sentence) for sentence in sentences)
        or all(map(has_period, [point.words for point in points] or steps))
        or _is_labelled(own[-1].words)
    )
    return own if is_whole else []


def _is_labelled(text: str) -> bool:
    return any(period.is_labelled for period in find_periods(text))
