"""Export an organisation's volunteers, service, training, honours and evaluations.

Each is a sheet of an Excel workbook, or a CSV file in a zip. Imported hours add a sixth.
"""

import io
import zipfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, tzinfo
from functools import cached_property
from itertools import count, islice
from typing import Any

from services.hours.benefits.certificates.domain.lines import active_credits, certifiable_imports
from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.benefits.recognition.store import Records
from services.hours.core.ledger.domain.imported import imported_minutes
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.times import to_local_time
from services.hours.core.ledger.store.services import volumes
from services.hours.reporting.reports.domain import (
    AWARD,
    EVALUATION,
    IMPORTED,
    KINDS,
    MAX_ROWS,
    PERSON,
    SERVICE,
    TRAINING,
    AttendanceJoiner,
    TooManyRows,
    column_headings,
    decimal_hours,
    sheet_title,
    value_label,
)
from services.hours.store import Store
from shared.spreadsheets import fill_sheet, workbook, write_csv
from shared.storage.mongo import Document, one_snapshot

_BATCH_SIZE = 1_000
Row = Sequence[object]


@dataclass(frozen=True)
class Export:
    """A source of export rows for the subtree ``path``, in ``language`` (zh or en)."""

    path: str
    days: DateRange
    store: Store
    zone: tzinfo
    language: str

    def rows(self, kind: str) -> Iterator[Row]:
        """Yield the rows of one record type. Raises TooManyRows."""
        producers: Mapping[str, Any] = {
            PERSON: self._volunteer_rows,
            SERVICE: self._service_rows,
            IMPORTED: self._imported_rows,
            TRAINING: lambda: self._record_rows(
                self.store.trainings, "title", "content", "minutes", "unit", "date"
            ),
            AWARD: lambda: self._record_rows(self.store.honours, "title", "unit", "date"),
            EVALUATION: lambda: self._record_rows(
                self.store.evaluations,
                "activity_title",
                "kind",
                "said_by",
                "score",
                "text",
                "date",
                "late",
            ),
        }
        yield from producers[kind]()

    @cached_property
    def units(self) -> dict[str, str]:
        """Return organisation names by id."""
        return {
            organisation["_id"]: organisation["name"]
            for organisation in self.store.replicas.within([self.path])
        }

    @cached_property
    def volunteer_ids(self) -> list[str]:
        """Those who may have served at the units in the period."""
        first, last = self.days.around(self.zone)
        return self.store.counts.list_volunteer_ids(list(self.units), first.year, last.year)

    @cached_property
    def kinds(self) -> tuple[str, ...]:
        """The tables to write."""
        return (*KINDS, IMPORTED) if any(self._imported_rows()) else KINDS

    def _imported_rows(self) -> Iterator[Row]:
        years = (self.days.first.year, self.days.last.year)
        active = self.store.imported.active_in_years(list(self.units), self.volunteer_ids, *years)
        while batch := list(islice(active, _BATCH_SIZE)):
            yield from self._with_volunteer_columns(
                [dict(credit) for credit in certifiable_imports(batch, self.days, self.zone)],
                lambda credit: (
                    credit["date"],
                    credit["title"],
                    credit["source"],
                    self.units[credit["organisation_id"]],
                    imported_minutes(credit),
                ),
            )

    def _volunteer_rows(self) -> Iterator[Row]:
        for person in self.store.people.within(self.path):
            yield (
                person["number"],
                person["name"],
                value_label(person["sex"], self.language),
                person["birth_date"],
                (person["phone"] or "").removeprefix("+86"),
                self.units.get(person["organisation_id"], ""),
                value_label(person["status"], self.language),
            )

    def _service_rows(self) -> Iterator[Row]:
        attendances = self._attendances()
        for offset in count(0, _BATCH_SIZE):
            if not (batch := list(islice(attendances, _BATCH_SIZE))):
                return
            if offset + len(batch) > MAX_ROWS:
                raise TooManyRows(most=f"{MAX_ROWS:,}")
            yield from self._with_volunteer_columns(batch, self._service_cells)

    def _attendances(self) -> Iterator[Document]:
        """Yield one merged record per attendance at a shift, matching how totals count them."""
        joiner = AttendanceJoiner()
        for volume in volumes(*self.days.around(self.zone)):
            month = self.store.services.journals_in_month(
                volume, list(self.units), self.volunteer_ids
            )
            for batch in _batch_by_volunteer(month):
                yield from joiner.add_month(volume, active_credits(batch, self.days, self.zone))
        yield from joiner.flush()

    def _service_cells(self, attendance: Document) -> Row:
        return (
            to_local_time(attendance["day"], self.zone)[0].isoformat(),
            attendance["activity_title"],
            attendance["activity_kind"],
            attendance["role"],
            self.units[attendance["organisation_id"]],
            self._format_time(attendance["check_in_at"]),
            self._format_time(attendance["check_out_at"]),
            attendance["minutes"] - attendance["back_minutes"],
            attendance["back_minutes"],
            decimal_hours(attendance["minutes"]),
            attendance["record_id"],
        )

    def _record_rows(self, repository: Records, *fields: str) -> Iterator[Row]:
        first = self.days.first.isoformat()
        last = self.days.last.isoformat()
        records = repository.between(list(self.units), first, last)
        while batch := list(islice(records, _BATCH_SIZE)):
            yield from self._with_volunteer_columns(
                batch,
                lambda record: [
                    value_label(record[name], self.language)
                    if name in ("kind", "late")
                    else record[name]
                    for name in fields
                ],
            )

    def _with_volunteer_columns(self, batch: Sequence[Document], to_cells: Any) -> Iterator[Row]:
        people = self.store.replicas.people({record["volunteer_id"] for record in batch})
        for record in batch:
            person = people.get(record["volunteer_id"], {})
            yield (person.get("number"), person.get("name"), *to_cells(record))

    def _format_time(self, moment: datetime) -> str:
        return f"{moment.astimezone(self.zone):%Y-%m-%d %H:%M}"


def as_xlsx(export: Export) -> bytes:
    """Return a workbook with one sheet per table. Raises TooManyRows."""
    out = io.BytesIO()
    with one_snapshot(export.store.database), workbook(out) as book:
        for kind in export.kinds:
            names = (sheet_title(kind, export.language), column_headings(kind, export.language))
            fill_sheet(book, *names, export.rows(kind))
    return out.getvalue()


def as_csv(export: Export) -> bytes:
    """Return a ZIP archive with one CSV file per table. Raises TooManyRows."""
    out = io.BytesIO()
    with (
        one_snapshot(export.store.database),
        zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive,
    ):
        for index, kind in enumerate(export.kinds, 1):
            table = write_csv(column_headings(kind, export.language), export.rows(kind))
            archive.writestr(f"{index}-{sheet_title(kind, export.language)}.csv", table)
    return out.getvalue()


def _batch_by_volunteer(journals: Iterable[Journal]) -> Iterator[list[Journal]]:
    """Yield batches of journals without splitting one volunteer's across batches.

    A credit and its reversal must be in one batch to cancel out. ``journals`` are sorted by
    volunteer.
    """
    batch: list[Journal] = []
    for journal in journals:
        if len(batch) >= _BATCH_SIZE and journal["volunteer_id"] != batch[-1]["volunteer_id"]:
            yield batch
            batch = []
        batch.append(journal)
    if batch:
        yield batch
