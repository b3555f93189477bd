"""Keep a plan's items and its text together.

Plan items are separate records, and a block's ``item_ids`` names those shown beside it. An item
that the text does not mention gets a placeholder block of the kind ITEM.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from services.registers.planning.plans.domain import chapter_sort_key
from services.registers.planning.plans.domain.document import (
    ITEM,
    TextBlock,
    end_of_body,
    end_of_section,
    full_text,
    new_block,
    visible,
)

MAX_CHAPTER_LENGTH = 50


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
        end = end_of_body(blocks) if start is None else end_of_section(blocks, start)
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
