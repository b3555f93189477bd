"""Propose the items of a plan: its innermost numbered blocks and paragraphs.

    一、指导思想          no item: it states principles
    二、重点工作          no item: it only heads the work below it
    1.举办家政培训班。    an item
    责任部门：发展部      a detail, which continues that item

``gather_groups`` groups the blocks, ``_choose_items`` picks the groups that are work, and
``_propose`` gives each a title and months. Blocks are referred to by their index, named ``at``.
"""

import re
from collections.abc import Iterator, Sequence

from services.registers.planning.plans.domain.outline import (
    Block,
    ItemProposal,
    Source,
)
from services.registers.planning.plans.domain.outline_asides import CLOSING_FORMULA, PRINCIPLES
from services.registers.planning.plans.domain.outline_dates import is_schedule
from services.registers.planning.plans.domain.outline_groups import (
    Group,
    gather_groups,
    names_own_work,
)
from services.registers.planning.plans.domain.outline_levels import STOCK_HEADING
from services.registers.planning.plans.domain.outline_months import (
    months_of_group,
)
from services.registers.planning.plans.domain.outline_targets import find_targets
from services.registers.planning.plans.domain.outline_titles import (
    cut_title,
    explains,
    skip_explanation,
)


def find_items(blocks: Sequence[Block]) -> Iterator[ItemProposal]:
    """Yield the items outside tables."""
    for group in gather_groups(blocks):
        if _states_principles(blocks, group):
            continue
        for item in _choose_items(blocks, group):
            text = blocks[item.first].text
            if text and not CLOSING_FORMULA.match(text):
                yield _propose(blocks, item)


def _states_principles(blocks: Sequence[Block], group: Group) -> bool:
    """Return whether a group is, or lies below, a short heading such as 指导思想."""
    headings = [blocks[at] for at in (*group.parents, group.first) if blocks[at].kind == "heading"]
    return any(len(block.text) <= 16 and PRINCIPLES.search(block.text) for block in headings)


def _choose_items(blocks: Sequence[Block], group: Group) -> list[Group]:
    """Return the items within a group: the group itself, some of its paragraphs, or both."""
    block = blocks[group.first]
    if group.is_parent or is_schedule(block.text):
        # The text above numbered blocks only introduces them, unless it has its own targets.
        own = [group] if _has_targets(blocks, group) else []
        return own + [
            below
            for below in group.paragraphs
            if _has_targets(blocks, below) or _stands_alone(blocks, below, group)
        ]
    if block.kind == "heading" and _only_groups(blocks, group):
        has_own_text = group.last > group.first
        own = [group] if has_own_text else []
        return own + [
            below
            for below in group.paragraphs
            if skip_explanation(blocks[below.first].text) or _has_targets(blocks, below)
        ]
    # The group is a single item, so extend it over its paragraphs.
    group.last = max(below.last for below in (group, *group.paragraphs))
    return [group]


def _only_groups(blocks: Sequence[Block], section: Group) -> bool:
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
        named = [names_own_work(blocks, below.first) for below in paragraphs]
        return is_list and len(named) > 1 and all(named)
    if paragraphs and STOCK_HEADING.fullmatch(heading.text.rstrip("：:")):
        return True
    naming = sum(not explains(blocks[below.first].text) for below in paragraphs)
    return naming >= max(2, len(paragraphs) / 2) and not heading.marker[:1].isdigit()


def _stands_alone(blocks: Sequence[Block], paragraph: Group, parent: Group) -> bool:
    """Return whether a paragraph beside numbered blocks is work, and not their introduction."""
    text = blocks[paragraph.first].text
    if paragraph.first > parent.last_numbered:
        return bool(skip_explanation(text))
    return blocks[parent.last_numbered].is_run_in and names_own_work(blocks, paragraph.first)


def _has_targets(blocks: Sequence[Block], group: Group) -> bool:
    return any(target for source in group.sources(blocks) for target in find_targets(source))


def _propose(blocks: Sequence[Block], group: Group) -> ItemProposal:
    opening = Source(group.first, 0, blocks[group.first].text)
    return ItemProposal(
        title=cut_title(opening.words),
        source=opening,
        last_block=group.last,
        section=next((at for at in group.parents if blocks[at].kind == "heading"), None),
        months=months_of_group(blocks, group),
    )
