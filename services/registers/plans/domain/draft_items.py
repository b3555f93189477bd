"""Find or add the item to which a position in a draft belongs.

The methods edit the draft in place, and return an item's key in ``draft["items"]``.
"""

import re
from collections.abc import Sequence

from services.registers.plans.domain import review
from services.registers.plans.domain.document import compact
from services.registers.plans.domain.draft_text import DraftText
from services.registers.plans.domain.measures import Measure
from services.registers.plans.domain.outline import Source
from services.registers.plans.domain.outline_months import find_months
from services.registers.plans.domain.outline_titles import cut_title
from services.registers.plans.domain.review import (
    Draft,
    ProposedItem,
    ProposedTarget,
)
from services.registers.plans.domain.spans import Span


class DraftItems:
    """The base of the classes that change a draft's proposals."""

    def __init__(self, draft: Draft, measures: Sequence[Measure]) -> None:
        self._draft = draft
        self._measures = measures
        self._text = DraftText(draft["blocks"])
        self._blocks = draft["blocks"]
        self._items = draft["items"]
        self._targets = draft["targets"]

    @property
    def _span(self) -> Span | None:
        return Span.of(self._draft) if self._draft["is_year_stated"] else None

    def _item_before(self, position: int) -> str:
        """Return the key of the chosen range's last item at or before a position, or ""."""
        start = self._text.starts[self._draft["first"]]
        keys = [key for key, item in self._items.items() if start <= item["position"] <= position]
        return max(keys, key=lambda key: self._items[key]["position"], default="")

    def _owner_of(self, target: ProposedTarget) -> str:
        """Return the item above a target, or a new one if another section lies between them."""
        if key := self._item_before(target["position"]):
            first, last = map(
                self._text.index_at, (self._items[key]["position"], target["position"])
            )
            # An unnumbered item (level 0) is ended by a heading or number of any level.
            level = self._blocks[first]["level"] or float("inf")
            if not any(0 < block["level"] <= level for block in self._blocks[first + 1 : last + 1]):
                return key
        return self._item_for(target)

    def _item_for(self, target: ProposedTarget) -> str:
        """Add an item at the start of a target's clause."""
        lead = compact(self._clause_before(target["position"]))
        return self._new_item(target["position"] - len(lead), target["words"])

    def _clause_before(self, position: int) -> str:
        """Return the words from the last punctuation to a position, at most 40 characters back."""
        start = self._text.after_marker(self._text.starts[self._text.index_at(position)])
        words = self._text.words(max(start, position - 40), position + 1)[:-1]
        return re.split(r"[，。；：、,;:\t\n]|\. ", words)[-1].strip()

    def _new_key(self) -> str:
        """Return a key that is never reused, so input for an undone proposal reaches no other."""
        self._draft["next_key"] += 1
        return str(self._draft["next_key"] - 1)

    def _months_in(self, position: int, words: str) -> tuple[int | None, int | None]:
        """Return the first and last month that the words state. In a table, use only one row."""
        is_table = self._blocks[self._text.index_at(position)]["rows"]
        own = words.partition("\n")[0] if is_table else words
        # Only the months are used, so the source's block and offset are left at 0.
        return review.stated_months(find_months([Source(0, 0, own)]), self._span)

    def _new_item(self, position: int, words: str, title: str = "") -> str:
        """Add an item, dated by its own words or else by the schedule that it stands under."""
        key = self._new_key()
        block = self._blocks[self._text.index_at(position)]
        months = self._months_in(position, words)
        first, last = (
            months if any(months) else self._months_in(position, self._text.schedule_at(position))
        )
        self._items[key] = ProposedItem(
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
