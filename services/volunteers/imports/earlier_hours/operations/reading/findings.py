"""The result of interpreting a table, which tells how to read each of its rows.

For the columns 1月 | 2月 | 合计 (January, February, total), it has a ``Slot`` for each month.
"""

from collections import Counter
from dataclasses import dataclass, field
from typing import NamedTuple, Protocol

from services.volunteers.imports.earlier_hours.domain import Amount
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import (
    Account,
    Bank,
    RowKey,
)
from shared.imports.importer import ParsedRow
from shared.imports.questions import Question
from shared.parsing.partial_dates import UNKNOWN, When


class FileAmounts(Protocol):
    """The amounts of the whole file. See ``workbook.Workbook``."""

    @property
    def contents(self) -> Counter[tuple[str, int]]: ...

    def amounts_of(self, row: ParsedRow) -> list[Amount]: ...

    def first_period(self, row: ParsedRow) -> str: ...


class Slot(NamedTuple):
    """The meaning of one of many columns of hours."""

    when: When = UNKNOWN
    title: str = ""
    tick_minutes: int = 0
    counts_ticks: bool = False
    """True if 1 stands for a tick."""
    is_honorary: bool = False
    date_heading: str = ""
    title_heading: str = ""
    """The columns that date and name the amounts of this one."""


class Subtotal(NamedTuple):
    """A column that is checked against others and never added to them."""

    covers: list[frozenset[str]]
    """The sets of columns of which it may be the sum."""
    when: When
    """The period that it has in a row where those are all blank."""


class Note(NamedTuple):
    """A warning about a table. ``subject`` names its columns or cells."""

    kind: str
    row: int
    subject: str = ""


@dataclass
class TableInterpretation:
    """The meaning of a table's columns and rows. Columns are given by heading, rows by number."""

    slots: dict[str, Slot] = field(default_factory=dict)
    subtotals: dict[str, Subtotal] = field(default_factory=dict)
    spans: dict[tuple[int, str], list[str]] = field(default_factory=dict)
    """The other columns that a cell is merged across."""
    pairs: list[tuple[str, str]] = field(default_factory=list)
    """The columns of each start and end, if there are several."""
    time_cells: dict[int, tuple[tuple[str, str], ...]] = field(default_factory=dict)
    """By row, the field and text of each time of day that stands beside a duration."""
    adds_pair: bool = False
    """True if a start and end add to the time ranges beside them, and do not restate them."""
    headings: dict[str, str] = field(default_factory=dict)
    """The heading of one column for each field."""
    adds_minutes: bool = False
    """True if the column of minutes is a part of the duration, and not the same in other units."""
    compares_minutes: bool = False
    is_cumulative: bool = False
    """True if the amounts are called cumulative, and so may be running totals."""
    year_question: Question | None = None
    adjusted: dict[int, list[Amount]] = field(default_factory=dict)
    """The amounts of rows that depend on other rows."""
    unassignable: set[int] = field(default_factory=set)
    """The rows of several people that share one total."""
    notes: list[Note] = field(default_factory=list)
    row_notes: dict[int, str] = field(default_factory=dict)
    caption: str = ""
    """A hash of the sheet's name and title, which tells equal rows of different files apart."""
    has_new_dates: bool = False
    """True if the dates are under a less usual heading, which another reading may have left out."""
    has_new_titles: bool = False
    """True if the activities' names are under such a heading."""
    is_per_person: bool = False
    """True if the heading says that each of the people in a row served its hours."""
    is_hours_by_person: bool = False
    """True for Kindhours' own table of that name, whose totals the ledger may have already."""
    workbook: FileAmounts | None = None
    bank: Bank | None = None
    """Set if the table states spending or balances."""
    accounts: dict[RowKey, Account] = field(default_factory=dict)
    corrected: dict[int, int] = field(default_factory=dict)
    """The minutes that a passbook's corrections subtract from its deposits."""
    unmatched_corrections: set[int] = field(default_factory=set)
    """The rows of a passbook that cancel service which it does not list."""


def findings_of(row: ParsedRow) -> TableInterpretation:
    """Return the findings of a row's table. A mapping's ``fields`` leave them empty."""
    return row.findings if isinstance(row.findings, TableInterpretation) else _NO_FINDINGS


_NO_FINDINGS = TableInterpretation()
