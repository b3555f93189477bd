"""Read each person's part of a time bank's rows, and sort the rows of one name into people."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import Amount
from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_own_amounts
from services.volunteers.imports.earlier_hours.operations.reading.bank_figures import (
    Figures,
    find_unreadable,
    read_figures,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import Bank, RowKey
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.row_dates import read_when
from services.volunteers.imports.earlier_hours.operations.reading.workbook import (
    DETAILS,
    person_key,
)
from shared.imports.importer import ParsedRow
from shared.imports.layout import Layout
from shared.imports.table_reader import parse_on_trial
from shared.refusal import Invalid

_EXPLANATION = re.compile("备注|说明|原因|摘要|事由|note|remark", re.I)


class BankRow(NamedTuple):
    """One person's part of a row, in a time bank's table or in an ordinary table of hours."""

    layout: Layout
    table: str
    number: int
    position: int  # of the person among the names in the row
    name: str
    details: tuple[str, ...]  # volunteer number, ID number, phone and organisation, or "" each
    period: str  # "2019-03-05", "2019-03", "2019" or ""
    text: str  # the description and remarks, only of a correction
    own: list[Amount]  # the service in its cells; ``amounts`` includes changes by other rows
    figures: Figures  # the time bank's cells, such as spending and balance
    is_readable: bool

    @property
    def key(self) -> RowKey:
        return self.table, self.number, self.position

    @property
    def findings(self) -> TableInterpretation:
        findings: TableInterpretation = self.layout.findings
        return findings

    @property
    def bank(self) -> Bank | None:
        return self.findings.bank if self.findings.bank and self.findings.bank.is_carried else None

    @property
    def amounts(self) -> list[Amount]:
        return self.findings.adjusted.get(self.number, self.own)

    @property
    def corrected(self) -> int:
        """The minutes that later corrections have taken from its amounts."""
        return self.findings.corrected.get(self.number, 0)

    @property
    def cancelled_service(self) -> int:
        """The service that the row cancels as a correction: 0 if its table counts no service."""
        return 0 if self.bank and not self.bank.counts_as_service else self.figures.cancelled


def read_rows(layout: Layout) -> Iterator[BankRow]:
    bank = layout.findings.bank
    for row, problems in parse_on_trial(layout, COLUMNS):
        figures = read_figures(row, bank) if bank else Figures()
        # Several people in one row can share service, but not spending or a balance.
        is_shared = row.share.people > 1 and figures._replace(served=0) != Figures()
        is_readable = False
        own: list[Amount] = []
        period = ""
        with suppress(Invalid):  # a trial run: the import itself reports the error later
            period = read_when(row).period
            is_adjusted = row.number in layout.findings.adjusted
            own = [] if problems or is_adjusted else read_own_amounts(row)
            is_readable = not (problems or is_shared or figures.is_unknown or find_unreadable(row))
        yield BankRow(
            layout=layout,
            table=row.sheet,
            number=row.number,
            position=row.share.position,
            name=person_key(row),
            details=tuple(row.values[name] or "" for name in DETAILS),
            period=period,
            text=_describe(layout, row) if figures.cancelled else "",
            own=own,
            figures=figures,
            is_readable=is_readable,
        )


def _describe(layout: Layout, row: ParsedRow) -> str:
    """Join a line's description and remarks, in which a correction may name its deposit."""
    headings = [h for h in layout.headings_of("") if _EXPLANATION.search(h.label)]
    lines = (line for line in layout.data if line.number == row.number)
    remarks = (heading.text_in(line) for line in lines for heading in headings)
    return " ".join([row.values["title"] or "", *remarks])


def split_namesakes(rows: Sequence[BankRow]) -> list[list[BankRow]]:
    """Divide the rows of one name into people, by the first detail that all of the rows have.

    Two phone numbers for 王兰 within one table mean two people. One number in the sheet for 2018
    and another in that for 2019 do not.
    """
    for at in range(len(DETAILS)):
        if all(row.details[at] for row in rows):
            # Count the detail's distinct values per table. A Layout is unhashable, hence id().
            tables = Counter(table for table, _ in {(id(r.layout), r.details[at]) for r in rows})
            if max(tables.values()) == 1:
                break  # no table has two values; the remaining details are not tried
            people: dict[str, list[BankRow]] = defaultdict(list)
            for row in rows:
                people[row.details[at]].append(row)
            return list(people.values())
    # A table with one row per person repeats a name only for namesakes. Their rows cannot be
    # matched up, so every row gets its own account.
    repeats = Counter(id(row.layout) for row in rows if row.bank and not row.bank.is_passbook)
    if max(repeats.values(), default=0) > 1:
        return [[row] for row in rows]
    return [list(rows)]


def sort_oldest_first(rows: Sequence[BankRow]) -> list[BankRow]:
    """Put the oldest first. Within a table the lines keep their order, as its balance does."""
    tables: dict[int, list[BankRow]] = defaultdict(list)
    for row in rows:
        tables[id(row.layout)].append(row)
    for own in tables.values():
        periods = [row.period for row in own if row.period]
        if periods and periods[0] > periods[-1]:
            own.reverse()
    by_start = sorted(tables.values(), key=lambda own: own[0].period or own[-1].period)
    return [row for own in by_start for row in own]
