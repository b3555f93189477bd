"""Compare what a file will hold with what its template asks for, before anybody downloads it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from services.hours.context import Context
from services.hours.reporting.handovers.domain.columns import Column
from services.hours.reporting.handovers.domain.contents import (
    COUNTS,
    DURATIONS,
    EMPTY,
    YEAR_HOURS,
    names_other_figure,
)
from services.hours.reporting.handovers.domain.hints import (
    TemplateDemands,
    list_example_notes,
    read_demands,
)
from services.hours.reporting.handovers.domain.refusals import MAX_SERVICES
from services.hours.reporting.handovers.domain.rows import FileRow
from services.hours.reporting.handovers.domain.services import count_times
from services.hours.reporting.handovers.domain.unused_text import (
    Breach,
    UnusedText,
    check_column,
    describe_breach,
    describe_note,
    describe_options,
    is_accepted,
)
from services.hours.reporting.handovers.operations.cells import RowValues
from services.hours.reporting.handovers.operations.files import (
    FileContents,
    FileWriter,
    count_file_activities,
    list_rows,
)
from services.hours.reporting.handovers.operations.templates import list_headings
from services.hours.reporting.handovers.store import Template
from shared.people.document_kinds import DOCUMENT_KINDS
from shared.security.auth import Identity
from shared.security.identity_tickets import IdentityNumber
from shared.spreadsheets.templates.labels import (
    complete_line,
    list_empty_labels,
    list_kept_periods,
    names_other_period,
)
from shared.spreadsheets.templates.layout import TableColumn

# ID documents are released only for a download. Until then, each is taken as a resident's card.
_STAND_IN_DOCUMENT = IdentityNumber("resident_card", "0" * 18)
_FIGURES = (*DURATIONS, *COUNTS)
_REMARKS = re.compile(r"备\s*注|remarks?", re.I)  # a column that nobody expects to be filled


@dataclass(frozen=True)
class Review:
    """A file's rows without real ID numbers, and the template's text that they do not follow."""

    writer: FileWriter
    volunteer_ids: list[str]  # one for each row, and empty for a village's
    rows: list[RowValues]
    activity_count: int
    demands: TemplateDemands
    all_unused: list[UnusedText]

    @property
    def unused_text(self) -> list[UnusedText]:
        """The unused text, without the doubts that a coordinator has accepted."""
        accepted = self.writer.template.get("accepted_text", [])
        return [unused for unused in self.all_unused if not is_accepted(unused, accepted)]


def review_file(
    template: Template, contents: FileContents, *, by: Identity, context: Context
) -> Review:
    """Check the file that these contents would give. This logs nothing."""
    numbers = {
        key: _STAND_IN_DOCUMENT
        for key, person in contents.named_people.items()
        if person.get("identified") is not False
        and by.reaches("coordinator", person["organisation_path"])
    }
    writer = FileWriter(template, contents, numbers, by=by, context=context)
    file_rows = list_rows(template, contents, contents.services)[:MAX_SERVICES]
    rows = writer.describe(file_rows)
    held = [column.holds for column in writer.columns]
    demands = read_demands(template["layout"], writer.guidance, held)
    unused = [*_list_departed(writer), *_list_unused(writer, demands, rows)]
    if rows:  # otherwise there is no period yet
        unused += _list_other_periods(writer, contents.days.last.year)
    if template["row_unit"] == "village":
        unused += _list_activity_counts(writer)
    elif contents.figures and contents.figures.table.total.imported_minutes:
        unused += _list_incomplete_counts(writer, file_rows)
    volunteer_ids = [row.volunteer_id for row in file_rows]
    return Review(writer, volunteer_ids, rows, count_file_activities(file_rows), demands, unused)


def _list_departed(writer: FileWriter) -> Iterator[UnusedText]:
    """Yield the lines and columns that had a departed colleague's name or number."""
    reworded = writer.without_departed
    for row in writer.guidance.label_rows:
        if row.number in reworded.row_numbers:
            yield describe_note("departed_staff", complete_line(row, writer.facts))
    for index in reworded.column_indexes:
        table_column = writer.template["layout"]["columns"][index]
        breach = Breach("departed_staff", table_column["heading"])
        yield describe_breach(table_column, writer.columns[index], breach)


def _list_unused(
    writer: FileWriter, demands: TemplateDemands, rows: Sequence[RowValues]
) -> Iterator[UnusedText]:
    held = {column.holds for column in writer.columns}
    table_columns = writer.template["layout"]["columns"]
    for table_column, column, demanded in zip(
        table_columns, writer.columns, demands.columns, strict=True
    ):
        breaches = list(check_column(table_column, column, demanded, rows))
        if not breaches and _is_left_empty(table_column, column):
            breaches.append(Breach("left_empty", table_column["heading"]))
        if names_other_figure(table_column["heading"], column.holds):
            breaches.append(Breach("other_figure", table_column["heading"]))
        if column.holds == "minutes" and held & {"hours", "whole_hours"}:
            breaches.append(Breach("counted_twice", table_column["heading"]))
        if unlisted := _list_unlisted_documents(column, writer.language):
            breaches.append(Breach("other_documents", describe_options(column.options), unlisted))
        yield from (describe_breach(table_column, column, breach) for breach in breaches)
    heading_row = writer.template["layout"]["heading_row"]
    rows_above = [row for row in writer.guidance.label_rows if row.number < heading_row]
    for label in list_empty_labels(rows_above, writer.facts):
        yield describe_note("left_empty", label)
    if unmarked := writer.template["layout"].get("unmarked_rows"):
        yield describe_note("replaced_rows", ", ".join(map(str, unmarked)))
    notes = list(demands.unread_notes)
    if not (writer.template["removed_rows"] or "kept_rows" in writer.template["layout"]):
        # An example that was not found may still be in the file, and be counted.
        notes += list_example_notes(writer.guidance)
    for note in dict.fromkeys(notes):
        yield describe_note("not_understood", note)


def _is_left_empty(table_column: TableColumn, column: Column) -> bool:
    """Check for a column that asks for something and gets neither a value nor a formula."""
    heading = table_column["heading"]
    is_asked_for = bool(heading) and not _REMARKS.fullmatch(heading)
    return is_asked_for and column.holds == EMPTY and not table_column["has_formula"]


def _list_activity_counts(writer: FileWriter) -> Iterator[UnusedText]:
    """Yield the columns of activities in a form by village.

    Such a form asks for the activities that a village held, which only the registers service
    counts. The file has those at which the village's volunteers earned hours.
    """
    table_columns = writer.template["layout"]["columns"]
    for table_column, column in zip(table_columns, writer.columns, strict=True):
        if column.holds == "activities":
            breach = Breach("activities_attended", table_column["heading"])
            yield describe_breach(table_column, column, breach)


def _list_incomplete_counts(writer: FileWriter, rows: Sequence[FileRow]) -> Iterator[UnusedText]:
    """Yield the columns of activities, if the rows have imported attendances, which have none."""
    imported = sum(row.times - count_times(row.services) for row in rows)
    table_columns = writer.template["layout"]["columns"]
    for table_column, column in zip(table_columns, writer.columns, strict=True):
        if imported > 0 and column.holds == "activities":
            yield describe_breach(table_column, column, Breach("imports_left_out", str(imported)))


def _list_other_periods(writer: FileWriter, year: int) -> Iterator[UnusedText]:
    """Yield the headings and lines that name another period than that of their figures."""
    layout = writer.template["layout"]
    for table_column, column in zip(layout["columns"], writer.columns, strict=True):
        heading = table_column["heading"]
        own_year = year if column.holds == YEAR_HOURS else writer.facts.whole_year
        if column.holds in _FIGURES and names_other_period(heading, writer.facts, own_year):
            yield describe_breach(table_column, column, Breach("other_period", heading))
    for line in list_kept_periods(writer.guidance.label_rows, writer.facts, list_headings(layout)):
        yield describe_note("other_period", line)


def list_document_names(language: str) -> list[str]:
    return [labels[language != "zh"] for labels in DOCUMENT_KINDS.values()]


def _list_unlisted_documents(column: Column, language: str) -> list[str]:
    """Return the kinds of ID document for which the column's list has no word."""
    if column.holds != "identity_kind" or not column.options:
        return []
    names = list_document_names(language)
    return [name for name in names if column.write({column.holds: name}) not in column.options]
