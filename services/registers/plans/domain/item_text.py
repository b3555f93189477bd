"""The part of a plan's text that describes one item."""

from collections.abc import Mapping, Sequence
from functools import partial
from itertools import takewhile
from typing import Any

from services.registers.plans.domain.document import ITEM, TextBlock, full_text, paragraphs, visible


def text_of_item(blocks: Sequence[TextBlock], item: Mapping[str, Any]) -> str:
    """Return the item's block with the text below it, or its rows of a table."""
    shown = [block for block in visible(blocks) if block["kind"] != ITEM]
    start = next((at for at, block in enumerate(shown) if item["_id"] in block["item_ids"]), None)
    if start is None:
        return ""
    head = shown[start]
    if head["rows"]:
        heads, *rows = ("\t".join(cell["text"] for cell in row) for row in head["rows"])
        return "\n".join((heads, *([row for row in rows if item["title"] in row] or rows)))
    own = [head, *takewhile(partial(_belongs_to, head), shown[start + 1 :])]
    return "\n".join("".join(map(full_text, group)) for group in paragraphs(own))


def _belongs_to(head: TextBlock, block: TextBlock) -> bool:
    if block["level"]:
        return (block["is_run_in"] or head["level"] > 0) and head["level"] < block["level"]
    is_text = block["kind"] == "prose" or bool(block["rows"])
    return is_text and (head["kind"] == "heading" or not block["item_ids"])
