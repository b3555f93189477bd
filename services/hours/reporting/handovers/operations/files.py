"""Build a download: the filled template, or a zip of one for each activity."""

import io
import re
from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple
from zipfile import ZipFile

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.reporting.handovers.domain.columns import Column
from services.hours.reporting.handovers.domain.contents import (
    DATE_STYLES,
    DURATIONS,
    EMPTY,
    TOWN,
    YEAR_HOURS,
    needs_table,
)
from services.hours.reporting.handovers.domain.refusals import MAX_FILES, TooManyActivityFiles
from services.hours.reporting.handovers.domain.rows import (
    FiguresReader,
    FileRow,
    PersonFigures,
    add_up_villages,
    list_others_this_year,
    list_service_rows,
    list_table_rows,
)
from services.hours.reporting.handovers.domain.services import (
    Service,
    count_activities,
    group_by_activity,
)
from services.hours.reporting.handovers.operations.cells import (
    CellSource,
    RowValues,
    find_town_name,
)
from services.hours.reporting.handovers.operations.signatories import leave_out_departed
from services.hours.reporting.handovers.operations.templates import list_headings, load_guidance
from services.hours.reporting.handovers.store import Template
from services.hours.reporting.person_totals.domain.periods import parse_period
from shared.ids import new_id
from shared.language.places import place_name
from shared.parsing.text import clean_text
from shared.people.shared_names import is_left_off
from shared.security.auth import Identity
from shared.security.identity_tickets import IdentityNumber
from shared.spreadsheets.sheets import MAX_UNCOMPRESSED
from shared.spreadsheets.templates.filling import fill
from shared.spreadsheets.templates.labels import LABELS, FormFacts
from shared.spreadsheets.templates.values import Moment, Value
from shared.storage.mongo import Document

_FORBIDDEN_IN_NAME = re.compile(r'[\\/:*?"<>|.\s]+')
_MAX_TITLE_LENGTH = 40
_PEOPLE_PER_LOG_ENTRY = 200
_SUMMED = (*DURATIONS, "times", "people")
# Each of a person's services repeats these figures, so their sum would count her several times.
_OF_HER_PERIOD = ("people", YEAR_HOURS)


class FileContents(NamedTuple):
    """The records that go into a file."""

    days: DateRange
    filled_on: date
    services: Sequence[Service]
    named_people: Mapping[str, Document]
    figures: PersonFigures | None  # if the file needs them
    is_whole_month: bool = False


class FilledFile(NamedTuple):
    content: bytes
    extension: str


def check_file_count(template: Template, services: Sequence[Service]) -> None:
    """Raise TooManyActivityFiles. A large template allows fewer, as each is a copy of it."""
    limit = min(MAX_FILES, MAX_UNCOMPRESSED // template["unpacked_bytes"])
    if template["file_per_activity"] and len({row["activity_id"] for row in services}) > limit:
        raise TooManyActivityFiles(most=limit)


def describe_services(
    template: Template,
    services: Sequence[Service],
    people: Mapping[str, Document],
    filled_on: date,
    read_figures: FiguresReader,
    *,
    days: DateRange | None = None,
) -> FileContents:
    """Return the contents of a hand-over's file, by default for the days of its services."""
    dates = [date.fromisoformat(service["date"]) for service in services] or [filled_on]
    days = days or DateRange(min(dates), max(dates))
    figures = None
    if needs_table(template["columns"]):
        figures = read_figures(template["organisation_id"], days, template["row_unit"])
    return FileContents(days, filled_on, services, people, figures)


def lists_services(template: Template) -> bool:
    """Return whether every figure of the file belongs to an activity."""
    return template["row_unit"] == "service" or template["file_per_activity"]


def list_rows(
    template: Template, contents: FileContents, services: Sequence[Service]
) -> list[FileRow]:
    """Return the rows of one file, which has these of the contents' services."""
    row_unit = template["row_unit"]
    table = contents.figures.table if contents.figures else None
    if table and contents.is_whole_month and not lists_services(template):
        rows = list_table_rows(table, services)
        has_year = any(column["holds"] == YEAR_HOURS for column in template["columns"])
        if has_year and row_unit == "person":
            rows += list_others_this_year(table)
    else:
        rows = list_service_rows(services, row_unit, table)
    if contents.figures and row_unit == "village":
        return add_up_villages(rows, contents.figures.year_minutes_by_village)
    return rows


class FileWriter:
    """A writer of a template's files. ``numbers`` are the ID numbers to print, by volunteer id."""

    def __init__(
        self,
        template: Template,
        contents: FileContents,
        numbers: Mapping[str, IdentityNumber],
        *,
        by: Identity,
        context: Context,
    ) -> None:
        self.without_departed = leave_out_departed(template, context.store)
        template = self.without_departed.template
        self.template = template
        self.guidance = load_guidance(template)
        self.columns = list(map(Column, template["columns"], self.guidance.columns))
        self._source = _load_source(template, contents, numbers, by, context)
        self.language = self._source.language
        self.facts = _describe_form(template, contents, self.language, by, context)
        self._form_values: RowValues = {name: getattr(self.facts, name) for name in LABELS}
        # The month and the date of filling are text, unless a format is chosen for them.
        formatted = {column.holds for column in self.columns if column.format}
        for name, day in (("month", self.facts.title_month), ("filled_on", contents.filled_on)):
            if day and name in formatted:
                self._form_values[name] = Moment(day, getattr(self.facts, name))

    def describe(self, file_rows: Sequence[FileRow]) -> list[RowValues]:
        return [
            self._source.describe(file_row)
            | self._form_values
            | {"serial": None if file_row.is_others else serial}
            for serial, file_row in enumerate(file_rows, 1)
        ]

    def write(self, file_rows: Sequence[FileRow]) -> bytes:
        """Return one copy of the template, filled with these rows."""
        template = self.template
        layout = template["layout"]
        columns = {
            table_column["position"]: column
            for table_column, column in zip(layout["columns"], self.columns, strict=True)
            if column.holds != EMPTY
        }
        values = self.describe(file_rows)
        rows = [{at: column.write(row) for at, column in columns.items()} for row in values]
        totals = self.add_up(values, count_file_activities(file_rows))
        return fill(template["extension"], template["content"], layout, rows, totals, self.facts)

    def add_up(self, rows: Sequence[RowValues], activity_count: int) -> dict[int, Value]:
        """Return the cells of the total row by position."""
        template = self.template
        totals: dict[int, Value] = {}
        for table_column, column in zip(template["layout"]["columns"], self.columns, strict=True):
            is_repeated = template["row_unit"] == "service" and column.holds in _OF_HER_PERIOD
            if column.holds == "activities":
                totals[table_column["position"]] = activity_count
            elif column.holds in _SUMMED and not is_repeated:
                totals[table_column["position"]] = _add_up(column, rows)
        return totals


def count_file_activities(file_rows: Sequence[FileRow]) -> int:
    """Count an activity once, although it is in the row of each village whose women attended."""
    return count_activities(service for row in file_rows for service in row.services)


def build_file(
    template: Template,
    contents: FileContents,
    numbers: Mapping[str, IdentityNumber],
    *,
    by: Identity,
    context: Context,
) -> FilledFile:
    """Fill the template. ``numbers`` are the ID numbers to print, by volunteer id."""
    check_file_count(template, contents.services)
    writer = FileWriter(template, contents, numbers, by=by, context=context)

    def fill_with(services: Sequence[Service]) -> bytes:
        return writer.write(list_rows(template, contents, services))

    if not template["file_per_activity"]:
        return FilledFile(fill_with(contents.services), template["extension"])
    out = io.BytesIO()
    with ZipFile(out, "w") as archive:
        for number, group in enumerate(group_by_activity(contents.services), 1):
            title = _FORBIDDEN_IN_NAME.sub(" ", clean_text(group[0]["activity_title"]))
            name = f"{number:02d} {group[0]['date']} {title[:_MAX_TITLE_LENGTH]}".strip()
            archive.writestr(f"{name}.{template['extension']}", fill_with(group))
    return FilledFile(out.getvalue(), "zip")


def log_download(
    template: Template, contents: FileContents, file: FilledFile, *, by: Identity, context: Context
) -> None:
    """Enter a download in the log of exports, and in the access log of everyone whom it names."""
    volunteer_ids = sorted(contents.named_people)
    for start in range(0, len(volunteer_ids), _PEOPLE_PER_LOG_ENTRY):
        batch = volunteer_ids[start : start + _PEOPLE_PER_LOG_ENTRY]
        context.store.reads.add(by.volunteer_id, batch, context.clock(), by.key_name)
    context.store.people.log_export(
        {
            "_id": new_id(),
            "by": by.volunteer_id,
            "at": context.clock(),
            "organisation_id": template["organisation_id"],
            "from": contents.days.first.isoformat(),
            "to": contents.days.last.isoformat(),
            "format": file.extension,
            "rows": len(contents.services),
            "template": template["name"],
            "template_id": template["_id"],
        }
    )


def _load_source(
    template: Template,
    contents: FileContents,
    numbers: Mapping[str, IdentityNumber],
    by: Identity,
    context: Context,
) -> CellSource:
    store = context.store
    services = contents.services
    # Of people outside the caller's organisations, only the name and volunteer number are given.
    people = {
        key: person
        if by.reaches("coordinator", person["organisation_path"])
        else {"name": person["name"], "number": person["number"]}
        for key, person in contents.named_people.items()
    }
    organisation_ids = {row["organisation_id"] for row in services}
    organisation_ids |= {person.get("organisation_id", "") for person in people.values()}
    has_town_column = any(column["holds"] == TOWN for column in template["columns"])
    if has_town_column and (figures := contents.figures):
        villages = {*figures.year_minutes_by_village, *(row.village for row in figures.table.rows)}
        for village in filter(None, villages):
            organisation_ids.update(village.path.strip("/").split("/"))
    # Write Chinese values if any heading has a Chinese character.
    is_chinese = re.search("[\u4e00-\u9fff]", "".join(list_headings(template["layout"])))
    dates = (column for column in template["columns"] if column["holds"] == "date")
    return CellSource(
        people=people,
        numbers=numbers,
        activities=store.certificates.names.activities(row["activity_id"] for row in services),
        organisations=store.replicas.organisations(organisation_ids),
        language="zh" if is_chinese else "en",
        date_style=template["date_style"],
        date_format=next((column.get("format", "") for column in dates), ""),
        zone=context.zone,
        has_town_column=has_town_column,
    )


def _describe_form(
    template: Template, contents: FileContents, language: str, by: Identity, context: Context
) -> FormFacts:
    replicas = context.store.replicas
    author = replicas.people([by.volunteer_id]).get(by.volunteer_id)
    if author and is_left_off(author, context.store.left_off_names.ids()):
        author = None
    months = sorted({day.replace(day=1) for day in (contents.days.first, contents.days.last)})
    if language == "zh":
        month = "至".join(f"{first.year}年{first.month}月" for first in months)
        filled_on = DATE_STYLES["chinese"].format(contents.filled_on)
    else:
        month = " to ".join(f"{first:%B %Y}" for first in months)
        filled_on = contents.filled_on.isoformat()
    year = contents.days.first.year
    office = replicas.known_organisation(template["organisation_id"])
    above = replicas.organisations(office["path"].strip("/").split("/"))
    return FormFacts(
        office=office["name"],
        month=month,
        filled_on=filled_on,
        author=author["name"] if author else "",
        title_month=months[0] if len(months) == 1 else None,
        whole_year=year if contents.days == parse_period(str(year)) else None,
        town=place_name(find_town_name(office["path"], above)),
    )


def _add_up(column: Column, rows: Sequence[RowValues]) -> Value:
    """Add up a column's cells as they are rounded. A duration such as 2:28 is not rounded."""
    if "H" in column.format:
        return column.write({column.holds: _sum_numbers([row.get(column.holds) for row in rows])})
    return _sum_numbers([column.write(row) for row in rows])


def _sum_numbers(values: Sequence[Value]) -> Decimal:
    return sum((Decimal(value) for value in values if isinstance(value, int | Decimal)), Decimal())
