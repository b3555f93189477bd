"""Build the rows of a filled template: one for each service, person or village."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.reporting.handovers.domain.services import (
    Service,
    count_times,
    group_rows,
    sum_minutes,
)
from services.hours.reporting.person_totals.domain.table import Row as TableRow
from services.hours.reporting.person_totals.domain.table import Table
from services.hours.reporting.person_totals.domain.tree import Village


class PersonFigures(NamedTuple):
    """The table of hours by person for a file's days, and each village's year so far."""

    table: Table
    year_minutes_by_village: Mapping[Village | None, int]


FiguresReader = Callable[[str, DateRange, str], PersonFigures]
"""Reads the figures of an organisation's id and some days, for a file with this row unit."""


class FileRow(NamedTuple):
    """One row of a file. Its ``minutes`` exceed those of its services by any imported hours."""

    volunteer_id: str
    """Empty in a village's row."""
    village: Village | None
    services: Sequence[Service]
    people: int
    minutes: int
    times: int
    year_minutes: int
    is_others: bool = False


def list_service_rows(
    services: Iterable[Service], row_unit: str, table: Table | None
) -> list[FileRow]:
    """Return rows that count only these services. ``table`` gives their villages and years."""
    listed = {row.person.volunteer_id: row for row in table.rows} if table else {}
    rows = []
    for group in group_rows(services, row_unit):
        volunteer_id = group[0]["volunteer_id"]
        own = listed.get(volunteer_id)
        row = FileRow(
            volunteer_id=volunteer_id,
            village=own.village if own else None,
            services=group,
            people=1,
            minutes=sum_minutes(group),
            times=count_times(group),
            year_minutes=own.sums.year_minutes if own else 0,
        )
        rows.append(row)
    return rows


def list_table_rows(table: Table, services: Iterable[Service]) -> list[FileRow]:
    """Return the table's own rows and figures, in its order by village."""
    services_of = {group[0]["volunteer_id"]: group for group in group_rows(services, "person")}
    return [_convert(row, services_of.get(row.person.volunteer_id, [])) for row in table.rows]


def list_others_this_year(table: Table) -> list[FileRow]:
    """Return a row for those who served only earlier in the year, if any did.

    Without it, the column of the year would not add up to the office's own figure.
    """
    minutes = table.everyone.year_minutes - table.total.year_minutes
    return [FileRow("", None, [], 0, 0, 0, minutes, is_others=True)] if minutes else []


def _convert(row: TableRow, services: Sequence[Service]) -> FileRow:
    return FileRow(
        volunteer_id=row.person.volunteer_id,
        village=row.village,
        services=services,
        people=1,
        minutes=row.sums.minutes,
        times=row.sums.attendances,
        year_minutes=row.sums.year_minutes,
    )


def add_up_villages(
    rows: Iterable[FileRow], year_minutes: Mapping[Village | None, int]
) -> list[FileRow]:
    """Turn a row for each person into one for each village, with guests last.

    ``year_minutes`` has every village to list. It also counts those who did not serve this month.
    """
    members: dict[Village | None, list[FileRow]] = {village: [] for village in year_minutes}
    for row in rows:
        members.setdefault(row.village, []).append(row)
    villages = sorted(members, key=lambda village: (village is None, village or ()))
    return [
        FileRow(
            volunteer_id="",
            village=village,
            services=[service for row in members[village] for service in row.services],
            people=len(members[village]),
            minutes=sum(row.minutes for row in members[village]),
            times=sum(row.times for row in members[village]),
            year_minutes=year_minutes.get(village, 0),
        )
        for village in villages
    ]
