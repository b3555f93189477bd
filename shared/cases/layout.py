"""Declare how pages present a case type: list columns, lead, timeline and form groups.

A layout grants nothing. Its functions receive the reader's views of cases whose content the reader
may see, and must load other cases as that reader.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from datetime import date, datetime
from typing import Any, NamedTuple

from shared.cases.context import Record
from shared.fields import Words
from shared.security.auth import Identity

STANDARD_COLUMNS: Mapping[str, Words] = {
    "number": ("编号", "Number"),
    "organisation": ("组织", "Organisation"),
    "at": ("登记日期", "Recorded"),
    "next_due": ("办理期限", "Due"),
    "status": ("状态", "Status"),
}
"""The columns that need no field. A field of the same name takes precedence."""


class Cell(NamedTuple):
    """A value in a list. With a ``tone`` it is a badge, and ``note`` is a second, muted line."""

    text: str = ""
    tone: str = ""
    note: str = ""
    order: float | str | None = None
    """The value to sort by, if not the text."""


@dataclass(frozen=True)
class ListColumn:
    """A column: a field, one of ``STANDARD_COLUMNS``, or a computed value with a ``label``."""

    name: str
    label: Words | None = None
    _: KW_ONLY
    value: Callable[[Record], Cell] | None = None
    """Computes a cell from its case alone."""
    load: Callable[[Sequence[Record], Identity, Any], Mapping[str, Cell]] | None = None
    """Returns the cells of many cases by ``_id``, in a fixed number of queries."""
    otherwise: str = ""
    """The field to show where the cell would be empty."""
    note: str = ""
    """The field or standard column to show as a second line."""
    is_number: bool = False


class TimelineEvent(NamedTuple):
    """An entry of a timeline from outside the case's history, such as a visit to a family."""

    at: datetime | date
    title: str
    text: str = ""
    details: Sequence[str] = ()
    href: str = ""
    badge: Cell | None = None
    recorded_at: datetime | None = None
    """Orders an event that has only a date among the others of that day."""


class FormGroup(NamedTuple):
    """Optional fields that a form folds into one row, which shows their values."""

    label: Words
    fields: tuple[str, ...]
    replaces: str = ""
    """The usual field, if the group is its alternative. A form without it shows the group."""


def by_urgency(case: Record) -> float:
    """Rank cases by their next deadline, and those without one last."""
    return float(case["next_due"].timestamp() if case.get("next_due") else "inf")


@dataclass(frozen=True, kw_only=True)
class Layout:
    """The presentation of a case type. Strings name its fields."""

    columns: tuple[ListColumn | str, ...] = ()
    """The first links to the case. By default the ``list_fields``, a date and the status."""
    has_optional_first_column: bool = False
    """Whether the first column that has a value leads, for cases without a number or title."""
    summary: Words | None = None
    """The list's subtitle, if the type's description is an instruction for its form."""
    rank: Callable[[Record], Any] | None = None
    """The sort key of a list that fits on one page. A case may have only its metadata."""
    heading: tuple[str, ...] = ()
    """The first of these with a value heads the page. It never enters the browser's title."""
    badges: tuple[str, ...] = ()
    subtitle: tuple[str, ...] = ()
    lead: tuple[str, ...] = ()
    """The need, problem or progress. If it has a value, the other fields move to the side."""
    omitted: tuple[str, ...] = ()
    """The fields that the page already states in another way."""
    timeline: Callable[[Record, Identity, Any], Sequence[TimelineEvent]] | None = None
    """Returns events to merge with the case's history."""
    form_groups: tuple[FormGroup, ...] = ()
    form_notes: tuple[Words, ...] = ()
    """The rules and effects to know before adding a case, listed beside the form."""
    cautions: tuple[str, ...] = ()
    """The fields to know before acting. An action's page shows them on every screen size."""
    type_label: str = ""
    """Opens a case's subtitle in place of the type's noun, if that says too little."""
    add_label: Words | None = None
    """Names the form for a new case and its buttons, if "Add" and "Save" are the wrong verbs."""

    @property
    def list_columns(self) -> list[ListColumn]:
        return [ListColumn(item) if isinstance(item, str) else item for item in self.columns]

    def column_sources(self) -> Iterator[str]:
        """Yield the fields and standard columns that the list shows."""
        for column in self.list_columns:
            is_computed = column.label and (column.value or column.load)
            yield from filter(None, (column.otherwise, column.note))
            if not is_computed:
                yield column.name

    def field_names(self) -> Iterator[str]:
        """Yield the fields that the page of a case and its forms name."""
        yield from (*self.heading, *self.badges, *self.subtitle, *self.lead, *self.omitted)
        yield from self.cautions
        for group in self.form_groups:
            yield from group.fields
