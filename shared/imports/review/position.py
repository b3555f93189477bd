"""The part of a review that a page shows, as its URL names it.

``?table=0&page=2&show=wrong&ask=1`` shows the second page of the first table's invalid rows, beside
the second card.
"""

from collections.abc import Mapping
from typing import NamedTuple
from urllib.parse import urlencode

from shared.imports.review.cards import Card
from shared.imports.review.model import PAGE_SIZE
from shared.imports.review.repairs import Review
from shared.imports.review.statuses import FILTERS, WRONG, count_lines


class Position(NamedTuple):
    table: int = 0
    page: int = 1
    """The page of rows, or 0 to let the sheet follow the question."""
    show: str = ""
    """The name of a filter of rows."""
    edit: int = 0
    """The number of the row that is open for editing."""
    column: str = ""
    """The letter of the column whose settings are open."""
    ask: int = 0
    """The index of the card that is shown."""
    each: bool = False
    """Whether the questions of a group are asked one by one."""

    @property
    def query(self) -> str:
        parts = self._asdict() | {"each": int(self.each)}
        given = {name: value for name, value in parts.items() if value}
        return urlencode({"table": self.table} | given if self.page else given)

    def at_question(self, index: int) -> "Position":
        """Return the position that shows a card, beside its first row."""
        return Position(page=0, ask=index, each=self.each)


def read_position(query: Mapping[str, str], review: Review) -> Position:
    """Read a page's query. If it names no place, choose the rows that need attention first."""

    def number(name: str, default: int = 0) -> int:
        text = query.get(name, "")
        return int(text) if text.isdecimal() and len(text) < 9 else default

    each = "each" in query
    cards = review.cards(each=each)
    ask = number("ask") if number("ask") < len(cards) else 0
    table, page = _find_open_work(review, cards[ask] if cards else None)
    if "table" in query or "show" in query:
        table = min(number("table", table), len(review.statuses) - 1)
        page = 1
    show = query.get("show", "")
    if show not in FILTERS or not count_lines(review.statuses[table], show):
        show = ""
    page = max(1, min(number("page", page), review.count_pages(table, show)))
    return Position(table, page, show, number("edit"), query.get("column", "")[:3], ask, each)


def _find_open_work(review: Review, card: Card | None) -> tuple[int, int]:
    """Return the table and page of a card's first row, or else those of the first error."""
    subjects = card.subjects if card else ()
    for subject in subjects:
        if concern := review.concerns.get(subject):
            return concern["table"], concern["page"]
    for index, statuses in enumerate(review.statuses):
        if WRONG in statuses:
            return index, statuses.index(WRONG) // PAGE_SIZE + 1
    tables = review.require_overview()["tables"]
    return min(range(len(tables)), key=lambda index: bool(tables[index]["problem"])), 1
