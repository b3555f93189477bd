"""Group a plan's blocks into the passages that could each be one item.

    二、重点工作          a group, and the parent of the next two
    1.举办家政培训班。    a group
    责任部门：发展部      a detail, which continues that group
    2.走访困难家庭。      a group

Blocks are referred to by their index, named ``at``.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import pairwise

from services.registers.planning.plans.domain.outline import (
    Block,
    Source,
)
from services.registers.planning.plans.domain.outline_asides import (
    can_be_work,
    find_closing_wishes,
    is_paragraph,
    precedes_title,
)
from services.registers.planning.plans.domain.outline_dates import find_periods, is_schedule
from services.registers.planning.plans.domain.outline_markers import leading_marker
from services.registers.planning.plans.domain.outline_text import (
    fold,
    is_page_number,
    mask_quotes,
)
from services.registers.planning.plans.domain.outline_titles import explains

# A labelled detail of the item above: "责任部门:发展部", but not 负责组织培训.
DETAIL = re.compile(r"\(?(?:责任|牵头|配合|负责|承办|地点|对象|内容|目标)[^:。,]{0,4}:")
# Words that announce a list: 抓好三项工作 or 如下, but not 抓好培训.
_COUNTS_POINTS = re.compile("[两三四五六七八九十几0-9][项件个点方大]|如下|以下|下列")
_MAX_TOPIC = 30


@dataclass
class Group:
    """A heading, a numbered block or a paragraph, with the blocks that continue it."""

    first: int
    last: int
    parents: tuple[int, ...]  # the blocks of the headings above it, outermost first
    schedule: int | None = None  # the schedule line that dates it
    paragraphs: list["Group"] = field(default_factory=list)
    is_parent: bool = False  # whether numbered blocks, a schedule or a table lie below it
    last_numbered: int = -1  # the last numbered block directly below it

    def sources(self, blocks: Sequence[Block]) -> list[Source]:
        """Return the whole text of each of its blocks."""
        return [Source(at, 0, blocks[at].text) for at in range(self.first, self.last + 1)]


@dataclass
class _GroupCollector:
    """The groups found so far, and the point in the outline that reading has reached."""

    blocks: Sequence[Block]
    groups: list[Group] = field(default_factory=list)
    above: list[Group] = field(default_factory=list)  # the open groups, outermost first
    latest: Group | None = None  # the group that the next block may continue
    schedule: int | None = None  # the schedule line, such as 3月, that dates the next groups
    schedule_depth: int = 0  # the number of open groups above that line

    def add_numbered(self, at: int) -> None:
        """Open a heading or a numbered block, closing the open groups of its level or deeper."""
        level = self.blocks[at].level
        self.above = [group for group in self.above if self.blocks[group.first].level < level]
        if len(self.above) < self.schedule_depth:  # the schedule line's section has ended
            self.schedule = None
        if self.above and self.schedule is None:
            self.above[-1].last_numbered = at
        self.latest = Group(at, at, _start_below(self.above), self.schedule)
        self.groups.append(self.latest)
        self.above.append(self.latest)

    def add_schedule(self, at: int) -> None:
        """Start a schedule line. It closes list entries, and all below the previous such line."""
        if self.schedule is not None:
            del self.above[self.schedule_depth :]
        self.above = [group for group in self.above if self.blocks[group.first].kind == "heading"]
        _start_below(self.above)
        self.schedule = at
        self.schedule_depth = len(self.above)
        self.latest = None

    def add_paragraph(self, at: int) -> None:
        """Add a paragraph to the open group. Directly below a schedule line, it stands alone."""
        self.above = [group for group in self.above if not _ends_list(self.blocks, group, at)]
        self.latest = Group(at, at, tuple(group.first for group in self.above), self.schedule)
        is_scheduled = self.schedule is not None and len(self.above) == self.schedule_depth
        if self.above and not is_scheduled:
            self.above[-1].paragraphs.append(self.latest)
        else:
            self.groups.append(self.latest)

    def skip(self, at: int) -> None:
        """Pass over a block. A heading directly above a table becomes a parent."""
        self.latest = None
        if self.blocks[at].kind == "table" and self.above:
            innermost = self.above[-1]
            if not innermost.paragraphs:
                innermost.is_parent = self.blocks[innermost.first].kind == "heading"


def gather_groups(blocks: Sequence[Block]) -> list[Group]:
    """Group the blocks before the closing wishes, in the order of the text."""
    collector = _GroupCollector(blocks)
    end = find_closing_wishes(blocks)
    steps = _find_steps(blocks, end)
    trailing = _find_trailing_schedules(blocks) | steps  # these belong to the work before them
    for at, block in enumerate(blocks[:end]):
        if is_page_number(block.text) and not block.marker:
            continue
        latest = collector.latest
        depth = len(collector.above)
        is_letterhead = not collector.groups and precedes_title(blocks, at)
        if latest and (at in trailing or _continues(block, blocks[latest.first], depth)):
            latest.last = at
        elif block.level:
            collector.add_numbered(at)
        elif block.kind == "schedule":
            collector.add_schedule(at)
        elif at + 1 in steps or (can_be_work(block) and not is_letterhead):
            collector.add_paragraph(at)
        else:
            collector.skip(at)
    return collector.groups


def _start_below(above: Sequence[Group]) -> tuple[int, ...]:
    """Make the innermost open group a parent, and return the blocks of all of them."""
    if above:
        above[-1].is_parent = True
    return tuple(group.first for group in above)


def _continues(block: Block, first: Block, depth: int) -> bool:
    """Return whether a block belongs to the group that began with ``first``."""
    if block.kind != "prose" or is_schedule(first.text):
        return False
    if block.marker:  # 一是 and 二是 are the steps of a numbered item, but the items of a section
        is_item = depth > 1 or first.marker[:1].isdigit()
        is_step = block.is_run_in and block.marker[-1] in "是要" and first.marker[-1:] not in "是要"
        return is_step and is_item and block.level > first.level > 0
    return (block.is_run_in and first.level > 0) or bool(DETAIL.match(fold(block.text[:12])))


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
            if has_labelled_period(block.text) or block.text.rstrip("。").endswith("完成"):
                trailing.add(at)
        elif run and (
            block.kind in ("signature", "date") or (block.level == 1 and block.kind == "heading")
        ):
            if run[-1] == at - 1 and blocks[run[0] - 1].kind == "prose":
                trailing.update(run)
            run = []
    return trailing


def _find_steps(blocks: Sequence[Block], end: int) -> set[int]:
    """Return the points inside those paragraphs that name their work, as their neighbours do.

    In 加强培训。一是……二是……, beside other plain paragraphs, the paragraph is one item and its
    points are only steps.
    """
    starts = [at for at in range(end) if not blocks[at].is_run_in]
    steps: set[int] = set()
    for index, (start, stop) in enumerate(pairwise([*starts, end])):
        around = [blocks[at] for at in starts[max(index - 1, 0) : index + 2] if at != start]
        is_topic = is_paragraph(blocks[start]) and _has_topic(blocks[start].text)
        if (
            is_topic
            and any(map(is_paragraph, around))
            and _first_number(blocks[start + 1 : stop]) == 1
        ):
            steps.update(range(start + 1, stop))
    return steps


def _ends_list(blocks: Sequence[Block], entry: Group, at: int) -> bool:
    """Return whether the block at ``at`` is a new paragraph after a list that ``entry`` ends."""
    block = blocks[entry.first]
    if entry.paragraphs or not is_paragraph(blocks[at]) or is_page_number(blocks[at - 1].text):
        return False
    # In a list whose entries each have a paragraph below them, the last one has too.
    is_close = entry.parents and blocks[entry.first - 1].level and block.kind == "prose"
    if not (block.is_run_in or (is_close and names_own_work(blocks, at))):
        return False
    # The list goes on if the next entry of its level has a higher number.
    later = (blocks[below] for below in range(at, len(blocks)))
    following = next((below for below in later if 0 < below.level <= block.level), block)
    return following.level < block.level or _first_number([following]) <= _first_number([block])


def _first_number(blocks: Iterable[Block]) -> int:
    """Return the number of the first numbered block, or 0."""
    marker = next((leading_marker(block.marker) for block in blocks if block.marker), None)
    return marker.number if marker else 0


def names_own_work(blocks: Sequence[Block], at: int) -> bool:
    """Return whether a paragraph has a topic sentence and more text."""
    runs_on = any(block.is_run_in for block in blocks[at + 1 : at + 2])
    return (runs_on or "。" in blocks[at].text[:-1]) and _has_topic(blocks[at].text)


def _has_topic(text: str) -> bool:
    """Return whether a paragraph opens with a short sentence that names one piece of work."""
    topic = re.split("[。:]", mask_quotes(text[:80]))[0]
    return len(topic) <= _MAX_TOPIC and not (explains(text) or _COUNTS_POINTS.search(topic))


def has_labelled_period(text: str) -> bool:
    return any(period.is_labelled for period in find_periods(text))
