"""Classify the lines of a review, so that a page can count and filter them without reading them.

A table's statuses are stored as a text with one letter for each line.
"""

from collections.abc import Iterable

from shared.imports.review.model import SheetRow

NEW = "n"
UPDATED = "a"
"""A valid line that adds to a record which is stored, or which an earlier line creates."""
REPEATED = "r"
ASKED = "q"
"""A refused line whose problems are all questions."""
DOUBTED = "d"
"""A valid line that a proposal may leave out."""
WRONG = "w"
LEFT_OUT = "l"
UNCHECKED = "u"

REFUSED = "problems"
FILTERS = {
    "new": NEW,
    "updated": UPDATED,
    "asked": ASKED + DOUBTED,
    "wrong": WRONG,
    "repeated": REPEATED,
    "left_out": LEFT_OUT,
    REFUSED: ASKED + WRONG,
}
"""The statuses that each value of a page's ``show`` selects."""
_BY_RESULT = {"new": NEW, "repeated": REPEATED, "unchecked": UNCHECKED}


def status_of(row: SheetRow) -> str:
    if row["result"] == "refused":
        return ASKED if all(item["has_question"] for item in row.get("problems", ())) else WRONG
    if row["result"] not in _BY_RESULT:
        return LEFT_OUT
    if row.get("doubts"):
        return DOUBTED
    status = _BY_RESULT[row["result"]]
    return UPDATED if status == NEW and row.get("is_update") else status


def join_statuses(rows: Iterable[SheetRow]) -> str:
    return "".join(map(status_of, rows))


def count_lines(statuses: str, show: str) -> int:
    """Count the lines that a filter selects, or without one, all lines."""
    return sum(map(statuses.count, FILTERS[show])) if show else len(statuses)


def select_lines(statuses: str, show: str) -> list[int]:
    """Return the indexes of the lines that a filter selects: [1, 3] of "nwnw" for "wrong"."""
    return [index for index, status in enumerate(statuses) if status in FILTERS[show]]
