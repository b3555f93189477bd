"""Convert between the schemas and the operations, for both the API and the pages."""

from collections.abc import Iterable, Mapping
from typing import TypedDict, cast

from flask import Response, current_app

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.reporting.handovers.domain.contents import ValueChoice
from services.hours.reporting.handovers.domain.rows import FiguresReader, PersonFigures
from services.hours.reporting.handovers.domain.unused_text import UnusedText
from services.hours.reporting.handovers.operations.files import FileContents, FilledFile
from services.hours.reporting.handovers.operations.handing_over import (
    HandoverRequest,
    Numbers,
    download,
    get_contents,
)
from services.hours.reporting.handovers.operations.months import (
    MonthPreview,
    download_month,
    preview_month,
)
from services.hours.reporting.handovers.operations.pending import Waiting
from services.hours.reporting.handovers.operations.review import review_file
from services.hours.reporting.handovers.operations.templates import Upload
from services.hours.reporting.handovers.store import Template, TemplateSettings
from services.hours.reporting.person_totals.views.choice import choose_table
from services.hours.reporting.person_totals.views.tables import Profiles, read_tables
from shared.imports.sheets import XLSX
from shared.json_types import JsonDict
from shared.security.identity_tickets import read_ticket
from shared.spreadsheets.columns import column_name
from shared.spreadsheets.templates.blanking import Hints
from shared.storage.mongo import Document
from shared.web import current
from shared.web.files import FileName, serve_file

MEDIA_TYPES = {"xlsx": XLSX, "csv": "text/csv", "zip": "application/zip"}


class ColumnRow(TypedDict):
    letter: str
    heading: str
    has_formula: bool
    holds: str
    text: str
    format: str
    values: list[ValueChoice]


class WaitingRow(TypedDict):
    volunteer_id: str
    name: str
    number: str
    minutes: int
    reason: str


def to_upload(body: JsonDict) -> Upload:
    file = body["file"]
    return Upload(file.filename or "", file.read(), Hints(body["sheet"], body["heading_row"]))


def to_settings(body: JsonDict) -> TemplateSettings:
    settings = {name: value for name, value in body.items() if name != "accepts_unused_text"}
    return cast("TemplateSettings", {**settings, "since": body["since"].isoformat()})


def to_request(body: JsonDict, context: Context) -> HandoverRequest:
    numbers = _read_numbers(body["identity_ticket"], context)
    return HandoverRequest(body["last"], body["fingerprint"], numbers)


def _read_numbers(ticket: str | None, context: Context) -> Numbers | None:
    if not ticket:
        return None
    keys = current_app.extensions["kindhours"].settings.token_public_key
    return read_ticket(
        ticket, purpose="handover", by=current(), public_keys=keys, at=context.clock()
    )


def list_columns(template: Template) -> list[ColumnRow]:
    return [
        ColumnRow(
            letter=column_name(table_column["position"]),
            heading=table_column["heading"],
            has_formula=table_column["has_formula"],
            holds=choice["holds"],
            text=choice["text"],
            format=choice.get("format", ""),
            values=choice.get("values", []),
        )
        for table_column, choice in zip(
            template["layout"]["columns"], template["columns"], strict=True
        )
    ]


def list_unused_text(
    template: Template, contents: FileContents, context: Context
) -> list[UnusedText]:
    return review_file(template, contents, by=current(), context=context).unused_text


def list_waiting(waiting: Iterable[Waiting], people: Mapping[str, Document]) -> list[WaitingRow]:
    rows = [
        WaitingRow(
            volunteer_id=volunteer_id,
            name=people.get(volunteer_id, {}).get("name", ""),
            number=people.get(volunteer_id, {}).get("number", ""),
            minutes=minutes,
            reason=reason,
        )
        for volunteer_id, reason, minutes in waiting
    ]
    return sorted(rows, key=lambda row: row["number"])


def build_figures_reader(context: Context) -> FiguresReader:
    """Let the operations read the table of hours by person, which is a view, as the caller."""
    by = current()

    def read_figures(organisation_id: str, days: DateRange, row_unit: str) -> PersonFigures:
        is_by_village = row_unit == "village"
        choice = choose_table(organisation_id, days, "hosted", by=by, context=context)
        profiles: Profiles = "year" if is_by_village else "served"
        tables = read_tables(choice, by=by, context=context, profiles=profiles)
        return PersonFigures(tables.whole, tables.year_minutes_by_village if is_by_village else {})

    return read_figures


def read_month(template: Template, month: str, context: Context) -> MonthPreview:
    read_figures = build_figures_reader(context)
    return preview_month(template, month, read_figures, by=current(), context=context)


def file_response(handover_id: str, identity_ticket: str | None, context: Context) -> Response:
    contents = get_contents(handover_id, by=current(), context=context)
    numbers = _read_numbers(identity_ticket, context)
    read_figures = build_figures_reader(context)
    file = download(contents, numbers, read_figures, by=current(), context=context)
    first = contents.handover["first_date"]
    last = contents.handover["last_date"]
    period = first if first == last else f"{first}至{last}"
    made_at = f"{contents.handover['at'].astimezone(context.zone):%m%d-%H%M}"
    name = FileName(
        f"{contents.template['name']}-{period}（{made_at}报送）",
        f"hours-{first}-{last}-made-{made_at}.{file.extension}",
    )
    return _serve(file, name)


def month_response(
    template: Template, month: str, identity_ticket: str | None, context: Context
) -> Response:
    numbers = _read_numbers(identity_ticket, context)
    file = download_month(
        template, read_month(template, month, context), numbers, by=current(), context=context
    )
    office = context.store.replicas.known_organisation(template["organisation_id"])["name"]
    year, _, number = month.partition("-")
    period = f"{year}年{int(number)}月" if number else f"{year}年度"
    name = f"{template['name']}-{office}{period}"
    return _serve(file, FileName(name, f"hours-{month}.{file.extension}"))


def _serve(file: FilledFile, name: FileName) -> Response:
    response = serve_file(file.content, MEDIA_TYPES[file.extension], name)
    response.content_type = MEDIA_TYPES[file.extension]  # a CSV file keeps its template's encoding
    return response
