"""Pair the proposals of a revised plan with the items that it already has."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from services.registers.planning.plans.domain.document import (
    TextBlock,
    full_text,
    visible,
)
from services.registers.planning.plans.domain.review import Draft

Item = Mapping[str, Any]


def match_existing(
    draft: Draft, items: Sequence[Item], current: Iterable[TextBlock]
) -> dict[str, Item]:
    """Pair proposals with the plan's items: by their title, or else by their unchanged text.

    The result maps proposal keys to saved items, each used once. ``current`` is the saved plan's
    text.
    """
    proposals = draft["items"]
    titles = {key: proposal["title"] for key, proposal in proposals.items()}
    by_title = _pair(titles, items, lambda item: item["title"])

    old_texts = {key: _wording(block) for block in visible(current) for key in block["item_ids"]}
    block_texts = {block["id"]: _wording(block) for block in draft["blocks"]}
    new_texts = {
        key: block_texts[proposal["block"]]
        for key, proposal in proposals.items()
        if key not in by_title
    }
    matched_ids = {item["_id"] for item in by_title.values()}
    remaining = [item for item in items if item["_id"] not in matched_ids]
    return by_title | _pair(new_texts, remaining, lambda item: old_texts.get(item["_id"]))


def _pair(
    wanted: Mapping[str, str], items: Sequence[Item], words_of: Callable[[Item], str | None]
) -> dict[str, Item]:
    """Give each key the first item not yet taken that has its words."""
    available = [*items]
    pairs = {}
    for key, words in wanted.items():
        if match := next((item for item in available if words_of(item) == words), None):
            pairs[key] = match
            available.remove(match)
    return pairs


def _wording(block: TextBlock) -> str:
    """Return a block's text without its number, which a revision may change."""
    return block["text"] or full_text(block)
