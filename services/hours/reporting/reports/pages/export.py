"""The page that exports the five kinds of record (/office/reports/export)."""

from datetime import date
from typing import NamedTuple

from flask import Response, request

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.core.page_components.pages.display import cursor, next_page_url
from services.hours.core.page_components.pages.office import OfficeContext, download
from services.hours.reporting.reports.operations import log_export
from services.hours.reporting.reports.pages.opening_year import find_opening_year
from services.hours.reporting.reports.schemas import ExportArgs
from services.hours.reporting.reports.views import Export, as_csv, as_xlsx
from shared.pages import Form, Pages, show, t
from shared.pages.words import full_date, when
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity
from shared.storage.paging import Page
from shared.web import allow, current
from shared.web.files import FileName
from shared.web.problems import language

HREF = "/office/reports"
_LOG_PAGE_SIZE = 20
_FORMATS = {"xlsx": ("xlsx", as_xlsx), "csv": ("zip", as_csv)}


class LoggedExport(NamedTuple):
    title: str
    details: list[str]


def pages(context: OfficeContext) -> Pages:
    """Build the export page."""
    routes = Pages("office_reports", __name__, url_prefix=HREF)

    @routes.route("/export", methods=["GET", "POST"])
    @allow("coordinator")
    def export_records() -> Response:
        """Show the export form and log, or download the requested file."""
        by = current()
        today = context.today
        units, organisation_id = context.select_organisation(
            by, "coordinator", request.args.get("organisation_id")
        )
        year = find_opening_year(organisation_id, context)
        initial = {
            "organisation_id": organisation_id,
            "from": date(year, 1, 1),
            "to": min(today, date(year, 12, 31)),
        }
        form = Form({**initial, "format": "xlsx"})
        if form.sent and form.attempt(lambda: _build_export(form, context)):
            return download(*form.result)
        export_log, next_cursor = _export_log(by, context)
        return show(
            "reports/export.html",
            title=t("导出服务记录", "Export records"),
            form=form,
            status=form.status,
            units=units,
            export_log=export_log,
            next_href=next_page_url(request.path, next_cursor),
            first_href=request.path if cursor() else "",
        )

    return routes


def _build_export(form: Form, context: OfficeContext) -> tuple[bytes, FileName]:
    """Log the export, then return the file's content and name."""
    body = form.load(ExportArgs())
    first = body["first"]
    last = body["last"]
    kind = body["format"]
    organisation = log_export(
        body["organisation_id"], first, last, kind, by=current(), context=context
    )
    extension, write = _FORMATS[kind]
    days = DateRange(first, last)
    export = Export(organisation["path"], days, context.store, context.zone, language())
    name = FileName(f"志愿服务记录-{first}至{last}", f"records-{first}-{last}.{extension}")
    return write(export), name


def _export_log(by: Identity, context: OfficeContext) -> Page[LoggedExport]:
    """Return a page of the export log of the caller's organisations, newest first."""
    ids = [
        organisation["_id"]
        for organisation in context.store.replicas.within(by.paths("coordinator"))
    ]
    rows, next_cursor = context.store.people.page_exports(ids, cursor(), _LOG_PAGE_SIZE)
    people = context.store.replicas.people({row["by"] for row in rows})
    units = context.store.replicas.organisations({row["organisation_id"] for row in rows})
    log = []
    namesakes = Namesakes(people.values())
    for row in rows:
        person = people.get(row["by"], {})
        unit = units.get(row["organisation_id"], {})
        name = namesakes.label(person)
        log.append(
            LoggedExport(
                f"{unit.get('name', '?')} · {full_date(row['from'])} – {full_date(row['to'])}",
                [
                    name or t("（未知）", "(unknown)"),
                    when(row["at"]),
                    row.get("template") or row["format"].upper(),
                ],
            )
        )
    return log, next_cursor
