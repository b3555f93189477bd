"""The part of a plan's text that describes one item.

A block's ``item_ids`` names the items that begin there, and ``joined`` has, by item id, the titles
of further parts of an item.
"""

from collections.abc import Mapping, Sequence
from functools import partial
from itertools import takewhile
from typing import Any

from services.registers.planning.plans.domain.document import (
    ITEM,
    TextBlock,
    full_text,
    paragraphs,
    visible,
)


def text_of_item(blocks: Sequence[TextBlock], item: Mapping[str, Any]) -> str:
    """Return each of the item's parts with the text below it, or its rows of a table."""
    shown = [block for block in visible(blocks) if block["kind"] != ITEM]
    # Keyed by block id, so that a block below two of the item's parts appears once.
    own: dict[str, TextBlock] = {}
    for at, head in enumerate(shown):
        joined = head.get("joined", {}).get(item["_id"], [])
        if not joined and item["_id"] not in head["item_ids"]:
            continue
        if head["rows"]:
            own[head["id"]] = _with_rows_of([item["title"], *joined], head)
        else:
            below = takewhile(partial(_belongs_to, head), shown[at + 1 :])
            own |= {block["id"]: block for block in (head, *below)}
    return "\n".join("".join(map(full_text, group)) for group in paragraphs([*own.values()]))


def _with_rows_of(titles: Sequence[str], table: TextBlock) -> TextBlock:
    """Keep the header and the rows that name a title, or all rows if none does."""
    heads, *rows = table["rows"]
    named = [row for row in rows if any(title in cell["text"] for cell in row for title in titles)]
    return {**table, "rows": [heads, *(named or rows)]}


def _belongs_to(head: TextBlock, block: TextBlock) -> bool:
    """Check whether a following block is still part of the text that ``head`` begins.

    A numbered block must be deeper. Below an unnumbered head, it must also be in the same
    paragraph. Prose and tables always belong to a heading, but to any other head only if they have
    no items of their own.
    """
    if block["level"]:
        return (block["is_run_in"] or head["level"] > 0) and head["level"] < block["level"]
    is_text = block["kind"] == "prose" or bool(block["rows"])
    return is_text and (head["kind"] == "heading" or not block["item_ids"])
