"""Move and remove the blocks of a plan's text, and add and remove table rows.

The functions change the blocks that they are given.
"""

from collections.abc import Sequence
from typing import NamedTuple

from services.registers.planning.plans.domain.document import (
    TableCell,
    TextBlock,
    end_of_paragraph,
    end_of_section,
    full_text,
    index_of,
    is_section,
    visible,
)
from services.registers.planning.plans.domain.outline import MAX_BLOCKS, MAX_CHARACTERS
from shared.refusal import Conflict, Invalid

_MAX_REMOVED = 100


class CannotMove(Conflict):
    zh = "这一段在所在章节里已是最前或最后，不能再移动。"
    en = "This paragraph is already first or last in its section, so it cannot move further."


class PlanTooLong(Invalid):
    zh = "一份计划最多{characters}字、{blocks}段。请先删去一些内容。"
    en = "A plan holds up to {characters} characters in {blocks} paragraphs. Remove some first."


class NoEarlierText(Conflict):
    zh = "这份计划的正文没有被替换过，没有可以换回的内容。"
    en = "This plan's text has not been replaced, so there is nothing to restore."


class TableShapeWrong(Invalid):
    zh = "提交的内容与这一段的表格对不上。请刷新页面，在各单元格中修改。"
    en = (
        "What you sent does not match this paragraph's table. Reload the page and edit it cell by "
        "cell."
    )


class NoSuchRow(Invalid):
    zh = "表格中没有这一行，请重新选择。"
    en = "The table has no such row. Choose another."


class RowNotEmpty(Invalid):
    zh = "只能删除空行，请先清空该行各格。要删除整个表格，请选“删除该段”。"
    en = "Only an empty row can be removed. Clear its cells first, or remove the whole table."


class _Exchange(NamedTuple):
    """Two adjacent runs that a move exchanges: blocks[start:middle] and blocks[middle:end]."""

    start: int
    middle: int
    end: int


def _find_exchange(blocks: Sequence[TextBlock], key: str, *, is_up: bool) -> _Exchange | None:
    """Return the runs of blocks that a move exchanges, or None if the block cannot move."""
    index = index_of(blocks, key)
    head = blocks[index]
    end_of = end_of_section if is_section(head) else end_of_paragraph
    end = end_of(blocks, index)
    if not is_up:
        has_next = end < len(blocks) and _can_swap(head, blocks[end])
        return _Exchange(index, end, end_of(blocks, end)) if has_next else None
    for start in reversed(range(index)):
        if not blocks[start]["is_removed"] and _can_swap(head, blocks[start]):
            return _Exchange(start, index, end) if end_of(blocks, start) == index else None
    return None


def _can_swap(head: TextBlock, other: TextBlock) -> bool:
    """Check whether a block can swap with another.

    A section needs one of its kind and level. Other blocks must be numbered siblings, or both begin
    a paragraph.
    """
    if is_section(head):
        return (other["kind"], other["level"]) == (head["kind"], head["level"])
    is_sibling = 0 < other["level"] == head["level"]
    return is_sibling or not (other["is_run_in"] or head["is_run_in"])


def can_move(blocks: Sequence[TextBlock], key: str, *, is_up: bool) -> bool:
    return _find_exchange(blocks, key, is_up=is_up) is not None


def move(blocks: list[TextBlock], key: str, *, is_up: bool) -> None:
    """Exchange a paragraph, or a heading with its section, with its neighbour.

    Numbered siblings also exchange their numbers. Raises NoSuchBlock, CannotMove.
    """
    exchange = _find_exchange(blocks, key, is_up=is_up)
    if exchange is None:
        raise CannotMove
    start, middle, end = exchange
    first = blocks[start]
    second = blocks[middle]
    if first["level"] == second["level"]:
        # Being run in belongs to the position: whichever comes first must begin the paragraph.
        original_first = first.copy()
        first["is_run_in"] = second["is_run_in"]
        second["is_run_in"] = original_first["is_run_in"]
        if first["marker"] and second["marker"]:
            first["marker"] = second["marker"]
            second["marker"] = original_first["marker"]
    blocks[start:end] = blocks[middle:end] + blocks[start:middle]


def remove(blocks: list[TextBlock], key: str) -> None:
    """Flag a block as removed. Beyond a limit, other removed blocks are dropped for good."""
    removed = [block for block in blocks if block["is_removed"]]
    blocks[index_of(blocks, key)]["is_removed"] = True
    for block in removed[:-_MAX_REMOVED]:
        blocks.remove(block)


def add_row(block: TextBlock, above: int) -> None:
    """Add an empty table row below another. A cell merged across both sides grows.

    Raises NoSuchRow.
    """
    rows = block["rows"]
    if above >= len(rows):
        raise NoSuchRow(field="row")
    for cell in _merged_into(rows, above + 1):
        cell["rows"] += 1
    rows.insert(above + 1, [TableCell(text="", columns=1, rows=1) for _ in rows[above]])


def remove_row(block: TextBlock, index: int) -> None:
    """Remove an empty table row. Raises NoSuchRow, RowNotEmpty."""
    rows = block["rows"]
    if index >= len(rows):
        raise NoSuchRow(field="row")
    if len(rows) == 1 or any(cell["text"] for cell in rows[index]):
        raise RowNotEmpty(field="row")
    for cell in _merged_into(rows, index):
        cell["rows"] -= 1
    del rows[index]


def _merged_into(rows: Sequence[Sequence[TableCell]], index: int) -> list[TableCell]:
    """Return the cells of earlier rows that reach into a row."""
    return [
        cell for top, row in enumerate(rows[:index]) for cell in row if top + cell["rows"] > index
    ]


def check_size(blocks: Sequence[TextBlock]) -> None:
    """Refuse a plan of more than twice the size that can be pasted. Raises PlanTooLong."""
    characters = 2 * MAX_CHARACTERS
    count = 2 * MAX_BLOCKS
    shown = visible(blocks)
    if len(shown) > count or sum(len(full_text(block)) for block in shown) > characters:
        raise PlanTooLong(characters=characters, blocks=count)
