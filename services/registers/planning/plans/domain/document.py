"""The text of a plan: its blocks in order, and the paragraphs and sections that they form.

For example, （一）加强培训。全年举办10期。 is one paragraph of two blocks: a heading with the
marker （一）, and run-in prose. The heading's section lasts until the next heading of its level or
above.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from typing import NotRequired, TypedDict

from shared.refusal import NotFound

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
_OPEN_MARKER = re.compile("[章节条篇分0-9一二三四五六七八九十]$")  # no punctuation ends it: 第一章


class NoSuchBlock(NotFound):
    zh = "这一段已不在计划中，可能已被同事删除或替换。"
    en = "This paragraph is no longer in the plan. A colleague may have removed or replaced it."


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


def is_section(block: TextBlock) -> bool:
    return block["kind"] in ("heading", "schedule")


def end_of_section(blocks: Sequence[TextBlock], start: int) -> int:
    """Return the index after the section that the heading or schedule at ``start`` opens."""
    head = blocks[start]
    for index in range(start + 1, len(blocks)):
        block = blocks[index]
        if block["is_removed"]:
            continue
        is_peer = (block["kind"], block["level"]) == (head["kind"], head["level"])
        is_outer = 0 < block["level"] <= head["level"]
        ends_schedule = head["kind"] == "schedule" and not head["level"] and is_section(block)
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
