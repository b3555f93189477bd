"""Office pages for annual statistics and the records export to the national system."""

from typing import Any

from flask import Response, request

from services.hours.certificates.domain.period import DateRange
from services.hours.page_helpers.pages.office import OfficeContext, download
from services.hours.replicas.views import with_organisations, with_people
from services.hours.reports.api import ExportArgs
from services.hours.reports.operations import log_export, record_export_progress
from services.hours.reports.views import Export, as_csv, as_xlsx
from services.hours.statistics.domain import Period
from services.hours.statistics.views import annual_statistics, totals_by_organisation
from services.hours.time_credits.views import organisation_wallets
from shared.ids import new_id
from shared.pages import Form, Pages, answer, show, t
from shared.pages.form_data import load_query
from shared.security.auth import Identity
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, QueryNumber

HREF = "/office/reports"
_EXPORT_LOG_ROWS = 20
_FORMATS = {"xlsx": ("xlsx", as_xlsx), "csv": ("zip", as_csv)}


class YearArgs(Input):
    """The organisation and year to report on."""

    organisation_id = Id(load_default=None)
    year = QueryNumber(load_default=None, min=2000, max=2200)


def pages(context: OfficeContext) -> Pages:
    """Build the annual statistics and export pages."""
    routes = Pages("office_reports", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def show_annual_statistics() -> Response:
        by, args = current(), load_query(YearArgs())
        units, organisation_id = context.select_organisation(
            by, "organiser", args["organisation_id"]
        )
        year = args["year"] or year_in_review(context.today)
        statistics = (
            annual_statistics(organisation_id, year, by, context=context)
            if organisation_id
            else None
        )
        period = Period(f"{year}-01", f"{year}-12")
        subtotals = (
            totals_by_organisation(organisation_id, period, by, store=context.store)
            if organisation_id
            else None
        )
        wallets = (
            organisation_wallets(organisation_id, by, store=context.store)
            if organisation_id
            else None
        )
        return show(
            "reports/reports.html",
            title=t("年度数据", "Annual statistics"),
            statistics=statistics,
            below=subtotals,
            wallets=wallets,
            units=units,
            form=Form({"organisation_id": organisation_id, "year": year}),
            years=year_choices(context.today.year),
        )

    @routes.route("/export", methods=["GET", "POST"])
    @allow("coordinator")
    def export_records() -> Response:
        """Show the export form and log, or download the requested file."""
        by, today = current(), context.today
        units, organisation_id = context.select_organisation(
            by, "coordinator", request.args.get("organisation_id")
        )
        initial = {
            "organisation_id": organisation_id,
            "from": today.replace(month=1, day=1),
            "to": today,
        }
        form = Form({**initial, "format": "xlsx"})
        if form.sent and form.attempt(lambda: _build_export(form, context)):
            return download(*form.result)
        return show(
            "reports/export.html",
            title=t("导出五类记录", "Export records"),
            form=form,
            status=form.status,
            units=units,
            export_log=_export_log(by, context),
        )

    @routes.get("/export/now")
    @allow("coordinator")
    def export_progress() -> Response:
        """Return {rows, made} for the caller's latest export; ``made`` means it has finished."""
        export = context.store.people.last_export(current().volunteer_id) or {}
        return answer({"rows": export.get("rows", 0), "made": export.get("made", True)})

    return routes


def year_choices(current_year: int) -> list[tuple[int, str]]:
    """Return the latest eight years as filter choices."""
    return [(year, str(year)) for year in range(current_year, current_year - 8, -1)]


def _build_export(form: Form, context: OfficeContext) -> tuple[bytes, str]:
    """Log the export, then return the file's content and name."""
    body = form.load(ExportArgs())
    first, last, kind = body["first"], body["last"], body["format"]
    key, store = new_id(), context.store
    organisation = log_export(
        body["organisation_id"], first, last, kind, by=current(), context=context, key=key
    )
    extension, write = _FORMATS[kind]
    export = Export(
        organisation["path"],
        DateRange(first, last),
        store,
        context.zone,
        language(),
        lambda rows: record_export_progress(key, rows, store=store),
    )
    try:
        return write(export), f"records-{first}-{last}.{extension}"
    finally:
        record_export_progress(key, None, store=store)


def _export_log(by: Identity, context: OfficeContext) -> list[dict[str, Any]]:
    """Return the export log of the caller's organisations, newest first."""
    ids = [
        organisation["_id"] for organisation in context.store.copies.within(by.paths("coordinator"))
    ]
    rows = context.store.people.exports(ids, _EXPORT_LOG_ROWS)
    return with_organisations(
        with_people(rows, "by", store=context.store), "organisation_id", store=context.store
    )
