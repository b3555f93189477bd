"""The amounts of a whole file by person, for the rules that relate one row to others.

An amount is a number of minutes with a period and an activity. For example, summaries.py compares
a person's amounts in a summary sheet with those in the monthly sheets.

A ``Layout`` is unhashable, so ``id()`` is its key.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import Amount
from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_own_amounts
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.row_dates import read_when
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import total_column
from shared.imports.importer import ParsedRow
from shared.imports.layout import Layout
from shared.imports.table_reader import read_on_trial
from shared.refusal import Invalid
from shared.storage.names import normalise_name

# The fields that tell namesakes apart. Only the first that all rows of a name have is used.
DETAILS = ("number", "identity_number", "phone", "organisation")


class Service(NamedTuple):
    """The essentials of one valid row.

    ``number`` is the row's number in its sheet. ``details`` has its values of DETAILS, or "" each.
    ``period`` is the earliest of its amounts: "2019-03-05", "2019-03", "2019" or "".
    """

    layout: Layout
    number: int
    person: str
    details: tuple[str, ...]
    period: str
    title: str
    own: list[Amount] | None
    """The amounts in its cells, or None if it has none."""
    running: int | None
    """The minutes in its column of running totals, if any."""
    origin: int
    """The row from which a merged cell gives it the duration, or 0."""

    @property
    def findings(self) -> TableInterpretation:
        findings: TableInterpretation = self.layout.findings
        return findings

    @property
    def amounts(self) -> list[Amount]:
        """The row's amounts after the corrections that rules have stored in the findings."""
        return self.findings.adjusted.get(self.number, self.own or [])

    @property
    def served(self) -> int:
        return sum(amount.minutes for amount in self.amounts if not amount.is_balance)


def person_key(row: ParsedRow) -> str:
    return normalise_name(row.values["name"] or row.values["number"] or "")


class Workbook:
    """All tables of one file. Their rows are read only if a rule needs them, as that is slow."""

    def __init__(self, layouts: Sequence[Layout]) -> None:
        self.layouts = layouts

    @cached_property
    def _services(self) -> list[Service]:
        return [service for layout in self.layouts for service in _read_services(layout)]

    def services(self) -> list[Service]:
        """List the rows of the tables that are not left out, in file order."""
        return [service for service in self._services if not service.layout.problem]

    def _group_by_name(self) -> dict[str, list[Service]]:
        by_name: dict[str, list[Service]] = defaultdict(list)
        for service in self.services():
            by_name[service.person].append(service)
        return by_name

    _by_name = cached_property(_group_by_name)  # for use once no more tables are left out

    def by_person(self) -> list[list[Service]]:
        """Group the rows by name, and by the numbers, phones or villages that a name always has."""
        people: dict[tuple[str, ...], list[Service]] = defaultdict(list)
        for name, services in self._group_by_name().items():
            given = [at for at in range(len(DETAILS)) if all(s.details[at] for s in services)]
            tables: dict[int, set[str]] = defaultdict(set)
            if given:
                for service in services:
                    tables[id(service.layout)].add(service.details[given[0]])
            # A name stands for several people only if its details differ within one table.
            has_namesakes = any(len(details) > 1 for details in tables.values())
            for service in services:
                people[name, service.details[given[0]] if has_namesakes else ""].append(service)
        return list(people.values())

    @cached_property
    def contents(self) -> Counter[tuple[str, int]]:
        """The number of amounts with each period and size."""
        all_amounts = (amount for service in self.services() for amount in service.amounts)
        return Counter((amount.period, amount.minutes) for amount in all_amounts)

    def amounts_of(self, row: ParsedRow) -> list[Amount]:
        """List the non-zero amounts of all rows with this row's name."""
        services = self._by_name.get(person_key(row), ())
        return [amount for service in services for amount in service.amounts if amount.minutes]

    def first_period(self, row: ParsedRow) -> str:
        """Return the earliest period in which the file lists this row's name, or ""."""
        periods = (service.period for service in self._by_name.get(person_key(row), ()))
        return min(filter(None, periods), default="")


def _read_services(layout: Layout) -> Iterator[Service]:
    for row in read_on_trial(layout, COLUMNS):
        column = total_column(row)
        try:
            period = read_when(row).period
            # Keep a row without any duration, since it may share the total of a row above. In a
            # time bank such a row may be spending, so it is blank only if its cell continues one
            # above.
            is_blank = row.values[column] is None and column in row.present and not row.parts
            is_blank = is_blank and not any(map(row.values.get, ("minutes", "credit", "honorary")))
            is_blank = is_blank and (not layout.findings.bank or column in row.inherited)
            own = None if is_blank else read_own_amounts(row)
        except Invalid:
            continue  # a trial run: the import itself reports the error later
        yield Service(
            layout,
            row.number,
            person_key(row),
            tuple(row.values[name] or "" for name in DETAILS),
            min((item.period for item in own or () if not item.is_balance), default=period),
            row.values["title"] or "",
            own,
            row.values["running"],
            row.inherited.get(column, 0),
        )
