"""Register pages (/desk/registers): view, print, export and define custom column layouts.

Each of a layout's ``heads`` is {"head": heading, "column": column name}, with "" for a heading that
matches no column.
"""

import re
from collections.abc import Sequence
from typing import Any

from flask import Response, request
from marshmallow import fields
from werkzeug.datastructures import FileStorage

from services.registers.casework.families.cases.families import FAMILIES
from services.registers.context import Context
from services.registers.core.documents.cases import export_footer
from services.registers.core.documents.pages import (
    BackLink,
    find_blank_columns,
    is_download,
    table_response,
)
from services.registers.core.figures.views.opening_year import find_opening_year
from services.registers.core.replicas.pages import selected_organisation
from services.registers.reporting.logbooks.cases.catalogue import register_of, register_rows
from services.registers.reporting.logbooks.cases.definition import MAX_ROWS, NUMBER, Register, Row
from services.registers.reporting.logbooks.cases.duty_months import Link, has_duties, merge_duties
from services.registers.reporting.logbooks.domain import Column, NoHeadings, match_headings
from services.registers.reporting.logbooks.operations import delete_layout
from services.registers.reporting.logbooks.pages.index import HREF, entry_url, index_page
from services.registers.reporting.logbooks.schemas import RegisterExport
from shared.documents.tables import SOURCES, Table
from shared.imports.headings import normalise_heading
from shared.imports.reading.header import HeaderFinder
from shared.pages import Form, Pages, done, show, t
from shared.pages.form_data import load_query
from shared.pages.kept_apart import describe_kept_apart
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import DutyListing, Input, QueryNumber, Text

# The columns that can name a row. The template gets the first one's index, or -1 for none.
_TITLE_COLUMNS = ("title", "name", "family", "recipient")
_MAX_NARROW_COLUMNS = 10


class RegisterArgs(Input):
    year = QueryNumber(load_default=None, min=2000, max=2099)
    half = QueryNumber(load_default=None, min=1, max=2)
    layout = fields.String(load_default="")
    duties = DutyListing(load_default="")


class NewLayout(Input):
    name = Text(required=True, max=40)


def pages(context: Context) -> Pages:
    """Build the register and layout routes."""
    routes = Pages("registers", __name__, url_prefix=HREF)

    @routes.get("")
    @allow("organiser")
    def list_registers() -> Response:
        """List the registers and the saved layouts."""
        return index_page(context)

    @routes.route("/<string:name>", methods=["GET", "POST"])
    @allow("organiser", secret=True)
    def show_register(name: str) -> Response:
        """Show or download one register. A POST gives the reason for unmasking it."""
        return _register_page(context, name)

    @routes.route("/<string:name>/columns", methods=["GET", "POST"])
    @allow("organiser")
    def columns(name: str) -> Response:
        """Create a layout from ticked columns or an uploaded spreadsheet's headings."""
        return _layout_page(context, name)

    @routes.post("/layouts/<string:key>/delete")
    @allow("organiser")
    def remove_layout(key: str) -> Response:
        delete_layout(key, by=current(), context=context)
        return done(HREF, "自定义表头已删除。", "Layout deleted.")

    return routes


def _numbered_cells(rows: Sequence[Row], columns: Sequence[str]) -> list[list[Any]]:
    """Return each row's values for these columns, numbering the rows from 1."""
    numbered = ({**row, NUMBER.name: number} for number, row in enumerate(rows, 1))
    return [["" if row.get(name) is None else row[name] for name in columns] for row in numbered]


def _year_just_ended(shown_year: int, home: OrganisationReplica, context: Context) -> int | None:
    """Return last year if the page shows this year while last year is still being reported on."""
    if shown_year != context.today.year:
        return None
    reviewed_year = find_opening_year(home, context)
    return reviewed_year if reviewed_year < shown_year else None


def _register_page(context: Context, name: str) -> Response:
    home = selected_organisation(context)
    args = load_query(RegisterArgs())
    definition = register_of(name).with_custom_columns(home["path"], context)
    year = args["year"] or context.today.year
    # A caller who wants the unmasked rows of a confidential register must give a reason.
    unmask = Form()
    reason = ""
    if unmask.sent and unmask.attempt(lambda: unmask.load(RegisterExport())):
        reason = unmask.result["reason"]
    rows = register_rows(definition, home, year, args["half"], context, reason, by=current())
    lists_duties = has_duties(rows)
    # Programs rely on the daily rows of a download, so the page's buttons ask for what it shows.
    duties = args["duties"] or ("daily" if is_download() else "monthly")
    if duties == "monthly":
        definition, rows = merge_duties(definition, rows, context)
    rows.reverse()  # they come newest first, also within a day
    rows.sort(key=lambda row: row.get("day", ""))
    layouts = context.store.layouts.available(home["path"], name)
    selected = next((layout for layout in layouts if layout["_id"] == args["layout"]), None)
    heads = selected["heads"] if selected else _default_headings(definition)
    zh_title, en_title = definition.heading(export=is_download())
    if is_download():
        rows = [definition.export_row(row) for row in rows]
    else:
        heads = _page_headings(definition, heads)
        rows = [_page_row(row) for row in rows]
    columns = [head["column"] for head in heads]
    when = _describe_period(year, args["half"]) if definition.has_period else ""
    # Unmasked rows are about families, so they get the footer of a confidential export.
    footers = [export_footer(FAMILIES, current(), context) if reason else ""]
    if is_download() and definition.has_period:  # the page has its own note, with links
        footers.append(describe_kept_apart(context.store.replicas, home["path"], year))
    is_truncated = definition.is_truncated(rows)
    if is_download() and is_truncated:  # the page has its notice above the table
        footers.append(_notice([], is_truncated))
    table = Table(
        t(
            f"{home['name']}{when}{zh_title}",
            f"{home['name']}: {en_title}{when}",
        ),
        [head["head"] for head in heads],
        _numbered_cells(rows, columns),
        _source_note(definition, heads, rows),
        footer=" ".join(filter(None, footers)),
        signature_column=columns.index("signature") if "signature" in columns else None,
    )
    summed = [index for index, column in enumerate(columns) if column in definition.summed]
    if not is_truncated:  # a sum of only some rows would be wrong
        table = table.with_total(summed, language())
    title_columns = [index for index, column in enumerate(columns) if column in _TITLE_COLUMNS]
    subject = re.sub(r"(台账|记录|表)$", "", zh_title)  # 执委代表台账 keeps its 表
    en_empty = f"{en_title}: no records for{when}" if when else f"{en_title}: no records"
    return table_response(
        table.with_signatures(home["name"], language()),
        f"{name}-{year}",
        BackLink(HREF, t("台账", "Registers")),
        "logbooks/register.html",
        register=name,
        empty_title=t(f"{when}还没有{subject}记录", en_empty),
        blank_columns=[] if selected else _blank_columns(table),
        screen_texts=_screen_texts(rows),
        cell_links=[_links_by_position(row, columns) for row in rows],
        duties=duties if lists_duties else None,
        entry_url=entry_url(name),
        title_column=title_columns[0] if title_columns else -1,
        has_period=definition.has_period,
        ended_year=_year_just_ended(year, home, context),
        status=unmask.status,
        years=_year_options(year, context.today.year),
        unmask=unmask if definition.unmasked_rows else None,
        layouts=[(layout["_id"], layout["name"]) for layout in layouts],
        units=context.store.replicas.choices(current().paths("organiser")),
        form=Form(
            {**args, "year": year, "organisation_id": home["_id"], "duties": duties}, name="period"
        ),
        about=_notice(heads, is_truncated),
    )


def _describe_period(year: int, half: int | None) -> str:
    halves = ("", t("上半年", ", 1st half"), t("下半年", ", 2nd half"))
    return t(f"{year}年", f" {year}") + halves[half or 0]


def _screen_texts(rows: list[Row]) -> dict[str, str]:
    """Map the printed text of a cell to the shorter one that a screen shows, if there is one."""
    texts: dict[str, str] = {}
    for row in rows:
        texts.update(row.get("screen_texts", {}))
    return texts


def _links_by_position(row: Row, columns: list[str]) -> dict[int, list[Link]]:
    """Return the links that the page shows instead of a cell's text."""
    links = row.get("links", {})
    return {position: links[name] for position, name in enumerate(columns) if name in links}


def _blank_columns(table: Table) -> list[int]:
    """List the columns without a value, which a wide register shows only on paper."""
    if len(table.heads) <= _MAX_NARROW_COLUMNS:
        return []
    return find_blank_columns(table)


def _page_row(row: Row) -> Row:
    """Use the page's wording of a cell, such as ``goods_on_page``, where exports have another."""
    return {name: row.get(f"{name}_on_page", cell) for name, cell in row.items()}


def _year_options(selected: int, this_year: int) -> list[tuple[int, int]]:
    """Offer next year and every year back to the first that a register accepts."""
    return [(year, year) for year in range(max(selected, this_year + 1), 1999, -1)]


def _source_note(definition: Register, heads: list[dict[str, str]], rows: list[Row]) -> str:
    """Write the footnote on which columns come from check-ins and which from manual counts."""
    by_source: dict[str, list[str]] = {}
    sources = {column.name: column.source for column in definition.columns if column.source}
    if any(row.get("has_head_count") for row in rows):
        sources["volunteers"] = "imported"
    for head in (head for head in heads if head["column"] in sources):
        by_source.setdefault(sources[head["column"]], []).append(head["head"])
    notes = t("；", "; ").join(
        t("{}按{}统计", "{}: {}").format(t("、", ", ").join(names), t(*SOURCES[source]))
        for source, names in by_source.items()
    )
    return notes and t(f"注：{notes}。", notes)


def _default_headings(definition: Register) -> list[dict[str, str]]:
    """Return every column's heading as it is exported and stored in layouts."""
    columns = (NUMBER, *definition.columns)
    return [{"head": t(*column.heading(export=True)), "column": column.name} for column in columns]


def _page_headings(definition: Register, heads: list[dict[str, str]]) -> list[dict[str, str]]:
    """Replace built-in export headings with page labels, leaving an office's own unchanged."""
    labels = {(column.name, column.exported): column.en for column in definition.columns}
    return [
        {**head, "head": labels.get((head["column"], head["head"]), head["head"])} for head in heads
    ]


def _notice(heads: list[dict[str, str]], is_truncated: bool) -> str:
    """Write the notice about unmatched columns and truncated rows."""
    empty = t("、", ", ").join(head["head"] for head in heads if not head["column"])
    unmatched = t(
        f"以下列无对应数据，已留空：{empty}。",
        f"These columns have no matching data and are blank: {empty}.",
    )
    truncated = (
        t(
            f"只包含最近{MAX_ROWS}条记录，不作合计。",
            f"Covers only the latest {MAX_ROWS} records, without a total.",
        )
        if is_truncated
        else ""
    )
    return f"{unmatched if empty else ''}{truncated}"


def _layout_page(context: Context, name: str) -> Response:
    home = selected_organisation(context)
    form = Form()
    definition = register_of(name).with_custom_columns(home["path"], context)

    def save() -> Document:
        data = form.load(NewLayout())
        file = request.files.get("file")
        selected = form.list("columns")
        available = {head["column"]: head for head in _default_headings(definition)}
        heads = [available[column] for column in selected if column in available]
        # An uploaded template takes precedence over the ticked columns.
        if file and file.filename:
            heads = read_headings(file, (NUMBER, *definition.columns, *definition.template_columns))
        return context.store.layouts.save(
            home["_id"], name, data["name"], heads or _default_headings(definition)
        )

    if form.sent and form.attempt(save):
        url = f"{HREF}/{name}?organisation_id={home['_id']}&layout={form.result['_id']}"
        return done(url, "已保存。", "Layout saved.")
    return show(
        "logbooks/columns.html",
        title=t("自定义表头", "Custom columns"),
        form=form,
        status=form.status,
        columns=[
            (column.name, t(column.zh, column.en)) for column in (NUMBER, *definition.columns)
        ],
        back=(f"{HREF}/{name}", t(*definition.title)),
    )


def read_headings(file: FileStorage, columns: Sequence[Column]) -> list[dict[str, str]]:
    """Return each heading with its matching column. Raises NotATable, TableTooLarge, NoHeadings."""
    from shared.spreadsheets import read_sheets  # imported lazily to save memory

    def column_of(title: str) -> str | None:
        [match] = match_headings([title], columns, normalise_heading)
        return match["column"] or None

    sheets = read_sheets(file.filename or "", file.read())
    for sheet in (sheet for sheet in sheets if sheet.lines):  # most workbooks have empty ones
        titles = HeaderFinder(sheet, column_of).titles()
        if any(column_of(title) for title in titles):
            return match_headings(titles, columns, normalise_heading)
    raise NoHeadings(field="file")
