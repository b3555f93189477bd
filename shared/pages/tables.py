"""The columns of the table component (templates/components/tables.html)."""

from collections.abc import Callable, Iterable, Sequence
from itertools import cycle
from typing import NamedTuple

from markupsafe import Markup

from shared.pages.markup import attributes

_STATUS_LABELS = ("状态", "Status")
_SHORT_LABEL_EMS, _MEDIUM_LABEL_EMS = 4, 6


class Column(NamedTuple):
    """A column. ``ascending`` and ``descending`` are the values of ``?sort=`` that order by it."""

    label: object
    ascending: str = ""
    descending: str = ""
    is_number: bool = False
    is_hidden: bool = False
    """Only screen readers get the label, as for a column of buttons."""

    def order(self, sort: str) -> str:
        """Return this column's ``aria-sort`` value if the table is ordered by it."""
        orders = {self.ascending: "ascending", self.descending: "descending"}
        return orders.get(sort, "") if sort else ""

    def next_sort(self, sort: str) -> str:
        """Return the order that a click on the heading selects. Numbers start with the largest."""
        orders = [order for order in (self.ascending, self.descending) if order]
        if self.is_number:
            orders.reverse()
        return next((order for order in orders if order != sort), sort if orders else "")


def as_columns(columns: Iterable[object]) -> list[Column]:
    """Return labels as columns, leaving out empty ones: ``is_shown and label`` is optional."""
    return [item if isinstance(item, Column) else Column(item) for item in columns if item]


def stacked_classes(columns: Sequence[Column]) -> str:
    """Return the classes of a table that a phone stacks, with room for its longest label."""
    labels = (str(column.label) for column in columns[1:] if not column.is_hidden)
    ems = max((len(label) / (2 if label.isascii() else 1) for label in labels), default=0)
    if ems <= _SHORT_LABEL_EMS:
        return "stacked labels-short"
    return "stacked labels-medium" if ems <= _MEDIUM_LABEL_EMS else "stacked"


def cell_attributes(columns: Sequence[Column], is_stacked: bool = True) -> Callable[[], Markup]:
    """Return a function that gives the attributes of the next cell, row after row."""
    return cycle(
        attributes(
            data_label=is_stacked and not column.is_hidden and column.label,
            data_status=is_stacked and column.label in _STATUS_LABELS,
            **{"class": column.is_number and "number"},
        )
        for column in columns
    ).__next__
