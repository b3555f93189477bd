"""The text of a plan: its blocks in order, the items beside them, and the rules for editing it.

Plan items are separate records. A block's ``item_ids`` names those shown beside it.
"""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple, NotRequired, TypedDict

from services.registers.plans.domain import chapter_sort_key
from services.registers.plans.domain.outline import MAX_BLOCKS, MAX_CHARACTERS
from shared.refusal import Conflict, Invalid, NotFound

MAX_YEARS = 10
MAX_CHAPTER_LENGTH = 50
ITEM = "item"
"""The kind of block that stands for a plan item without text of its own."""
CLOSING_KINDS = ("signature", "date")
STYLES = {
    "heading1": ("一级标题", "Heading 1"),
    "heading2": ("二级标题", "Heading 2"),
    "heading3": ("三级标题", "Heading 3"),
    "heading4": ("四级标题", "Heading 4"),
    "prose": ("正文", "Body text"),
    "schedule": ("时间安排", "Schedule heading"),
    "title": ("文件标题", "Document title"),
    "addressee": ("主送单位", "Addressee"),
    "signature": ("落款", "Signature"),
    "date": ("成文日期", "Date"),
}
_DEEPEST_LEVEL = 4
_MAX_REMOVED = 100
_OPEN_MARKER = re.compile("[章节条篇分0-9一二三四五六七八九十]$")  # no punctuation ends it: 第一章


class YearsInvalid(Invalid):
    zh = "结束年度须晚于开始年度，且规划最长{limit}年。年度计划不填结束年度。"
    en = "A plan ends after its first year and lasts up to {limit}. For one year, leave this empty."


class NoSuchBlock(NotFound):
    zh = "这一段已不在计划中，可能已被同事删除或替换。"
    en = "This paragraph is no longer in the plan. A colleague may have removed or replaced it."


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


class Span(NamedTuple):
    """The year of an annual plan, or the first and last year of a longer one."""

    year: int
    end_year: int | None = None

    @classmethod
    def of(cls, record: Mapping[str, Any]) -> "Span":
        return cls(record["year"], record.get("end_year"))

    @property
    def years(self) -> range:
        return range(self.year, (self.end_year or self.year) + 1)

    @property
    def label(self) -> str:
        return f"{self.year}—{self.end_year}" if self.end_year else str(self.year)

    def validated(self, field: str = "end_year") -> "Span":
        """Return the span. Raises YearsInvalid."""
        if self.end_year and not 1 < len(self.years) <= MAX_YEARS:
            raise YearsInvalid(field=field, limit=MAX_YEARS)
        return self


class TableCell(TypedDict):
    """A cell and the columns and rows that it spans. The cells that it covers are empty."""

    text: str
    columns: int
    rows: int


class TextBlock(TypedDict):
    """A stored ``outline.Block``. A removed one keeps its place, so that it can be restored."""

    id: str
    kind: str
    text: str
    marker: str
    level: int
    is_run_in: bool
    rows: list[list[TableCell]]
    item_ids: list[str]
    joined: NotRequired[dict[str, list[str]]]  # by item id: the titles of its further parts here
    is_removed: bool


def new_block(key: str, kind: str, text: str = "", item_ids: Iterable[str] = ()) -> TextBlock:
    return TextBlock(
        id=key,
        kind=kind,
        text=text,
        marker="",
        level=1 if kind == "heading" else 0,
        is_run_in=False,
        rows=[],
        item_ids=[*item_ids],
        is_removed=False,
    )


def full_text(block: TextBlock) -> str:
    """Return a block as it reads, with a table's cells separated by tabs."""
    if block["rows"]:
        return "\n".join("\t".join(cell["text"] for cell in row) for row in block["rows"])
    marker = block["marker"]
    text = block["text"]
    return (f"{marker} " if text and _OPEN_MARKER.search(marker) else spaced(marker, text)) + text


def compact(text: str) -> str:
    """Return a text without its white space."""
    return "".join(text.split())


def spaced(before: str, after: str) -> str:
    """Return ``before``, with the space that Latin text needs in front of ``after``."""
    is_latin = before and after and before[-1].isascii() and after[0].isascii()
    return f"{before} " if is_latin else before


def style_of(block: TextBlock) -> str:
    if block["kind"] == "heading":
        return f"heading{min(max(block['level'], 1), _DEEPEST_LEVEL)}"
    return block["kind"] if block["kind"] in STYLES else "prose"


def restyle(block: TextBlock, style: str) -> None:
    """Give a block one of STYLES. A table stays a table."""
    if block["rows"] or style == style_of(block):
        return
    if style.startswith("heading"):
        block["kind"] = "heading"
        block["level"] = int(style[-1])
    else:
        block["kind"] = style
        block["level"] = 0
    block["is_run_in"] = block["is_run_in"] and block["kind"] in ("heading", "prose")


def visible(blocks: Iterable[TextBlock]) -> list[TextBlock]:
    return [block for block in blocks if not block["is_removed"]]


def has_text(blocks: Iterable[TextBlock]) -> bool:
    return any(block["kind"] != ITEM for block in visible(blocks))


def paragraphs(blocks: Iterable[TextBlock]) -> list[list[TextBlock]]:
    """Group the visible blocks into the paragraphs in which they are printed."""
    groups: list[list[TextBlock]] = []
    for block in visible(blocks):
        if block["is_run_in"] and groups and _takes_run_in(groups[-1][-1]):
            groups[-1].append(block)
        else:
            groups.append([block])
    return groups


def passages(
    blocks: Iterable[TextBlock], has_items: Callable[[TextBlock], bool]
) -> list[list[list[TextBlock]]]:
    """Group paragraphs so that the items of one also stand beside the prose that follows it.

    The result is a list of passages, each a list of paragraphs, each a list of blocks.
    """
    groups: list[list[list[TextBlock]]] = []
    for paragraph in paragraphs(blocks):
        is_plain = paragraph[0]["kind"] == "prose" and not any(map(has_items, paragraph))
        if groups and is_plain and groups[-1][0][0]["kind"] != ITEM:
            groups[-1].append(paragraph)
        else:
            groups.append([paragraph])
    return groups


def _takes_run_in(block: TextBlock) -> bool:
    return block["kind"] in ("heading", "prose", "introduction", "schedule")


def index_of(blocks: Sequence[TextBlock], key: str, *, is_removed: bool = False) -> int:
    """Return a block's position. Raises NoSuchBlock."""
    for index, block in enumerate(blocks):
        if block["id"] == key and block["is_removed"] is is_removed:
            return index
    raise NoSuchBlock


def end_of_body(blocks: Sequence[TextBlock]) -> int:
    """Return the position before the closing signature and date."""
    end = len(blocks)
    while end and (blocks[end - 1]["kind"] in CLOSING_KINDS or blocks[end - 1]["is_removed"]):
        end -= 1
    return end


def chapter_at(blocks: Sequence[TextBlock], index: int) -> str:
    """Return the label of the outermost section that holds a block."""
    headings = [block for block in visible(blocks[: index + 1]) if block["kind"] == "heading"]
    # Of the headings with the lowest level, take the last: ``min`` returns the first that it sees.
    outermost = min(reversed(headings), key=lambda block: block["level"], default=None)
    return _chapter_label(outermost) if outermost else ""


def chapters(blocks: Iterable[TextBlock]) -> dict[str, str]:
    """Return the label that each heading gives to its items, by the heading's id."""
    return {row["id"]: _chapter_label(row) for row in visible(blocks) if row["kind"] == "heading"}


def _chapter_label(heading: TextBlock) -> str:
    return " ".join(full_text(heading).split()).rstrip("。：:")[:MAX_CHAPTER_LENGTH]


def items_beside_text(blocks: Iterable[TextBlock]) -> set[str]:
    """Return the ids of the items that stand beside a text."""
    return {key for block in visible(blocks) if block["kind"] != ITEM for key in block["item_ids"]}


def with_items(stored: Sequence[TextBlock], items: Sequence[Mapping[str, Any]]) -> list[TextBlock]:
    """Return copies of the blocks in which each item has a place.

    An item without a paragraph gets a block of its own: where its paragraph was removed, or at the
    end of its section. A section that the text lacks is added at the end of the body.
    """
    in_text = items_beside_text(stored)
    keys = {block["id"] for block in stored}
    without_text = {item["_id"]: item for item in items if item["_id"] not in in_text}
    with_block = {key for block in visible(stored) for key in block["item_ids"]}
    blocks = []
    for block in stored:
        if block["kind"] != ITEM:
            blocks.append(block.copy())
            orphans = block["item_ids"] if block["is_removed"] else ()
            blocks += [
                new_block(_unused(key, keys), ITEM, item_ids=[key])
                for key in orphans
                if key not in with_block and without_text.pop(key, None) is not None
            ]
        # A placeholder is dropped once its item has a text, or has left the plan.
        elif not block["is_removed"] and without_text.pop(block["item_ids"][0], None) is not None:
            blocks.append(block.copy())
    for item in sorted(without_text.values(), key=lambda item: chapter_sort_key(item["chapter"])):
        start = _find_heading(blocks, item["chapter"])
        end = end_of_body(blocks) if start is None else _end_of_section(blocks, start)
        added = [new_block(_unused(item["_id"], keys), ITEM, item_ids=[item["_id"]])]
        if item["chapter"] and start is None:
            added.insert(0, new_block(_unused(item["_id"], keys), "heading", item["chapter"]))
        blocks[end:end] = added
    return blocks


def _unused(key: str, keys: set[str]) -> str:
    """Take the first id from ``key`` onwards that no block has, the same in every request."""
    while key in keys:
        # Step by a fixed amount, wrapping around so that the id keeps its 24 hexadecimal digits.
        key = f"{(int(key, 16) + 2**64) % 2**96:024x}"
    keys.add(key)
    return key


def _find_heading(blocks: Sequence[TextBlock], chapter: str) -> int | None:
    for index, block in enumerate(blocks if chapter else ()):
        is_heading = block["kind"] == "heading" and not block["is_removed"]
        if is_heading and chapter in (_chapter_label(block), block["text"]):
            return index
    return None


def _is_section(block: TextBlock) -> bool:
    return block["kind"] in ("heading", "schedule")


def _end_of_section(blocks: Sequence[TextBlock], start: int) -> int:
    """Return the index after the section that the heading or schedule at ``start`` opens."""
    head = blocks[start]
    for index in range(start + 1, len(blocks)):
        block = blocks[index]
        if block["is_removed"]:
            continue
        is_peer = (block["kind"], block["level"]) == (head["kind"], head["level"])
        is_outer = 0 < block["level"] <= head["level"]
        ends_schedule = head["kind"] == "schedule" and not head["level"] and _is_section(block)
        if is_peer or is_outer or ends_schedule or block["kind"] in CLOSING_KINDS:
            return index
    return len(blocks)


def end_of_paragraph(blocks: Sequence[TextBlock], start: int) -> int:
    """Return the position after a block and the text that runs on from it."""
    head = blocks[start]
    end = start + 1
    while end < len(blocks):
        block = blocks[end]
        is_peer = 0 < block["level"] <= head["level"]
        if not block["is_removed"] and (not block["is_run_in"] or is_peer):
            break
        end += 1
    return end


def _neighbours(
    blocks: Sequence[TextBlock], index: int, is_up: bool
) -> tuple[int, int, int] | None:
    """Return the bounds of the two adjacent runs of blocks that a move exchanges.

    They are (start, middle, end), for blocks[start:middle] and blocks[middle:end]. None means that
    the block cannot move.
    """
    head = blocks[index]
    end_of = _end_of_section if _is_section(head) else end_of_paragraph

    def is_partner(block: TextBlock) -> bool:
        """Check whether a block can change places with ``head``.

        A section needs one of its kind and level. Other blocks must be numbered siblings, or both
        begin a paragraph.
        """
        if _is_section(head):
            return (block["kind"], block["level"]) == (head["kind"], head["level"])
        is_sibling = 0 < block["level"] == head["level"]
        return is_sibling or not (block["is_run_in"] or head["is_run_in"])

    end = end_of(blocks, index)
    if not is_up:
        has_next = end < len(blocks) and is_partner(blocks[end])
        return (index, end, end_of(blocks, end)) if has_next else None
    for start in reversed(range(index)):
        if not blocks[start]["is_removed"] and is_partner(blocks[start]):
            return (start, index, end) if end_of(blocks, start) == index else None
    return None


def can_move(blocks: Sequence[TextBlock], key: str, *, is_up: bool) -> bool:
    return _neighbours(blocks, index_of(blocks, key), is_up) is not None


def move(blocks: list[TextBlock], key: str, *, is_up: bool) -> None:
    """Exchange a paragraph, or a heading with its section, with its neighbour.

    Numbered siblings also exchange their numbers. Raises NoSuchBlock, CannotMove.
    """
    bounds = _neighbours(blocks, index_of(blocks, key), is_up)
    if bounds is None:
        raise CannotMove
    start, middle, end = bounds
    first = blocks[start]
    second = blocks[middle]
    if first["level"] == second["level"]:
        # Being run in belongs to the place: whichever comes first must begin the paragraph.
        original_first = first.copy()
        first["is_run_in"] = second["is_run_in"]
        second["is_run_in"] = original_first["is_run_in"]
        if first["marker"] and second["marker"]:
            first["marker"] = second["marker"]
            second["marker"] = original_first["marker"]
    blocks[start:end] = blocks[middle:end] + blocks[start:middle]


def remove(blocks: list[TextBlock], key: str) -> None:
    """Mark a block as removed. Beyond a limit, other removed blocks are dropped for good."""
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


def copied_text(
    blocks: Iterable[TextBlock], year: int, successors: Mapping[str, str]
) -> list[TextBlock]:
    """Return last year's text for ``year``, with that year in its title and its items' copies.

    ``successors`` maps last year's item ids to this year's.
    """
    copies = []
    for block in (original.copy() for original in visible(blocks)):
        block["item_ids"] = [successors[key] for key in block["item_ids"] if key in successors]
        if joined := block.get("joined"):
            block["joined"] = {successors[key]: joined[key] for key in joined if key in successors}
        if block["kind"] == "title":
            block["text"] = block["text"].replace(str(year - 1), str(year))
        if block["kind"] != ITEM or block["item_ids"]:
            copies.append(block)
    return copies


def check_size(blocks: Sequence[TextBlock]) -> None:
    """Refuse a plan of more than twice the size that can be pasted. Raises PlanTooLong."""
    characters = 2 * MAX_CHARACTERS
    count = 2 * MAX_BLOCKS
    shown = visible(blocks)
    if len(shown) > count or sum(len(full_text(block)) for block in shown) > characters:
        raise PlanTooLong(characters=characters, blocks=count)
