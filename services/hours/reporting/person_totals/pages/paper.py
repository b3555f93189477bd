"""Print or download the table of hours by person, or attach it to a return.

A return (报送) is an office's answer to a notice from above. To carry the workbook there is to
embed it in a form on this page.
"""

from collections.abc import Sequence
from typing import NamedTuple, cast

from flask import Response, request

from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.reporting.person_totals.pages.filters import UNITS, Filters, load_filters
from services.hours.reporting.person_totals.views import labels
from services.hours.reporting.person_totals.views.incomplete import add_warnings
from services.hours.reporting.person_totals.views.papers import Paper, build_papers
from services.hours.reporting.person_totals.views.tables import Tables, log_rows
from services.hours.reporting.person_totals.views.workbook import file_name, write_workbook
from shared.imports.sheets import XLSX
from shared.office.hours_table_links import PAPER_URL, RETURNS_URL, TOTALS_URL
from shared.office.listed_people import ADULTS_URL
from shared.pages import Pages, carried_files, show, t
from shared.pages.carried_files import CarriedFile
from shared.pages.return_urls import quote_local_url
from shared.web import allow, current
from shared.web.files import serve_file

DOWNLOAD_URL = "/office/reports/by-person.xlsx"
_MAX_STEM_LENGTH = 100


class Reminder(NamedTuple):
    """Something to settle before the table is sent, and the page on which to do that."""

    text: str
    href: str = ""
    label: str = ""
    is_printed: bool = False


def pages(context: OfficeContext) -> Pages:
    routes = Pages("person_totals", __name__)

    @routes.get(PAPER_URL)
    @allow("coordinator")
    def show_paper() -> Response:
        filters = load_filters(context)
        tables = filters.tables
        papers = _release_papers(tables, filters, context) if tables else []
        back = (
            filters.url(TOTALS_URL, view=UNITS if filters.by_unit else ""),
            t("时长统计", "Totals"),
        )
        carried = None
        if filters.return_id:
            back = (f"{RETURNS_URL}/{filters.return_id}", t("返回填报", "Back to the answer"))
            carried = _carry(papers, tables, context) if tables else None
        return show(
            "person_totals/paper.html",
            title=t("时长统计表", "Table of hours"),
            status=filters.form.status,
            back=back,
            filters=filters,
            papers=papers,
            sentence=tables and labels.scope_sentence(tables.scope),
            reminders=list_reminders(tables) if tables else [],
            carried=carried,
            download_url=DOWNLOAD_URL,
            hours=labels.format_hours,
        )

    @routes.get(DOWNLOAD_URL)
    @allow("coordinator")
    def download_table() -> Response:
        filters = load_filters(context, is_strict=True)
        tables = cast(Tables, filters.tables)
        papers = _release_papers(tables, filters, context)
        unconfirmed = request.args.get("unconfirmed", "")
        papers = add_warnings(papers, tables, current(), context, unconfirmed)
        content = write_workbook(papers, context.today)
        return serve_file(content, XLSX, file_name(papers, tables.days))

    return routes


def _release_papers(tables: Tables, filters: Filters, context: OfficeContext) -> list[Paper]:
    """Build the papers, and log that the user gets the hours of those they name."""
    log_rows((row for row in tables.whole.rows if row.person.is_named), current(), context)
    return build_papers(tables, filters.grouping, by_unit=filters.by_unit, context=context)


def _carry(papers: Sequence[Paper], tables: Tables, context: OfficeContext) -> CarriedFile | None:
    """Return the workbook, unless it is too large for a form."""
    content = write_workbook(add_warnings(papers, tables, current(), context), context.today)
    if len(content) > carried_files.MAX_BYTES:
        return None
    stem = t("", " ").join(papers[0].title).replace("/", " ")[:_MAX_STEM_LENGTH]
    return CarriedFile(f"{stem}.xlsx", content)


def list_reminders(tables: Tables) -> list[Reminder]:
    """Say which hours and names the table lacks."""
    reminders = []
    if tables.held_minutes:
        text = labels.describe_held(tables.held_minutes)
        reminders.append(
            Reminder(text, "/office/hours", t("查看待审核", "Review hours"), is_printed=True)
        )
    if count := sum(row.person.is_age_unknown for row in tables.whole.rows if row.village):
        text = t(
            "有{}未登记年龄，可能是未成年人，打印和下载时不列姓名。",
            "The printout and the Excel file do not name {} of unknown age, who may be minors.",
        ).format(labels.count_people(count))
        href = f"{ADULTS_URL}?then={quote_local_url(request.full_path)}"
        reminders.append(Reminder(text, href, t("确认已成年", "Confirm adults")))
    if minutes := tables.unplaced_minutes:
        text = t(
            "另有导入的{}小时没有日期，或只记到年、月，无法归入本期。",
            "Another {} imported hours have no date, or only a year or month, "
            "so they cannot be placed in this period.",
        )
        reminders.append(Reminder(text.format(labels.format_hours(minutes))))
    return reminders
