"""Find or add the item to which a position in a draft belongs.

An item is given by its key in ``draft["items"]``. ``text`` is the ``DraftText`` of the same draft.
"""

import re

from services.registers.planning.plans.domain import review
from services.registers.planning.plans.domain.document import compact
from services.registers.planning.plans.domain.draft_text import DraftText
from services.registers.planning.plans.domain.outline import Source
from services.registers.planning.plans.domain.outline_months import find_months
from services.registers.planning.plans.domain.outline_titles import cut_title
from services.registers.planning.plans.domain.review import (
    Draft,
    ProposedItem,
    ProposedTarget,
)
from services.registers.planning.plans.domain.spans import Span


def span_of(draft: Draft) -> Span | None:
    """Return the draft's years, if its text states them."""
    return Span.of(draft) if draft["is_year_stated"] else None


def item_before(draft: Draft, text: DraftText, position: int) -> str:
    """Return the key of the chosen range's last item at or before a position, or ""."""
    items = draft["items"]
    start = text.starts[draft["first"]]
    keys = [key for key, item in items.items() if start <= item["position"] <= position]
    return max(keys, key=lambda key: items[key]["position"], default="")


def find_or_add_item(draft: Draft, text: DraftText, target: ProposedTarget) -> str:
    """Return the item above a target, or add one if another section lies between them."""
    if key := item_before(draft, text, target["position"]):
        blocks = draft["blocks"]
        first = text.index_at(draft["items"][key]["position"])
        last = text.index_at(target["position"])
        # An unnumbered item (level 0) is ended by a heading or number of any level.
        level = blocks[first]["level"] or float("inf")
        if not any(0 < block["level"] <= level for block in blocks[first + 1 : last + 1]):
            return key
    return add_item_for(draft, text, target)


def add_item_for(draft: Draft, text: DraftText, target: ProposedTarget) -> str:
    """Add an item at the start of a target's clause."""
    lead = compact(clause_before(text, target["position"]))
    return add_item_at(draft, text, target["position"] - len(lead), target["words"])


def clause_before(text: DraftText, position: int) -> str:
    """Return the words from the last punctuation to a position, at most 40 characters back."""
    start = text.after_marker(text.starts[text.index_at(position)])
    words = text.words(max(start, position - 40), position + 1)[:-1]
    return re.split(r"[，。；：、,;:\t\n]|\. ", words)[-1].strip()


def allocate_key(draft: Draft) -> str:
    """Return a key that is never reused, so input for an undone proposal reaches no other."""
    draft["next_key"] += 1
    return str(draft["next_key"] - 1)


def months_in(
    draft: Draft, text: DraftText, position: int, words: str
) -> tuple[int | None, int | None]:
    """Return the first and last month that the words state. In a table, use only one row."""
    is_table = draft["blocks"][text.index_at(position)]["rows"]
    own = words.partition("\n")[0] if is_table else words
    # Only the months are used, so the source's block and offset are left at 0.
    return review.stated_months(find_months([Source(0, 0, own)]), span_of(draft))


def add_item_at(draft: Draft, text: DraftText, position: int, words: str, title: str = "") -> str:
    """Add an item, dated by its own words or else by the schedule that it stands under."""
    key = allocate_key(draft)
    block = draft["blocks"][text.index_at(position)]
    months = months_in(draft, text, position, words)
    if not any(months):
        months = months_in(draft, text, position, text.schedule_at(position))
    first, last = months
    draft["items"][key] = ProposedItem(
        block=block["id"],
        title=title or title_of(words),
        first_month=first,
        last_month=last,
        position=position,
        # Saving may give an added item a block of its own, if it begins a sentence.
        is_added=True,
    )
    return key


def title_of(words: str) -> str:
    return " ".join(cut_title(words.replace("\t", "\n")).split()) or words[:1]
