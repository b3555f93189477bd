"""Export a custom register's rows as a table that can be imported again.

The table serves three uses: a download, the export of an organisation that moves to another
installation (``move_out_files``), and the annual archive. A line is the list of cells of one stored
row. ``until`` is the day on which a row ended.
"""

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import cache, partial
from typing import NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.domain.indicators import plain_number
from services.registers.core.figures.domain.registers import ROW_COUNT
from services.registers.records.custom_registers.cases.definitions import list_registers
from services.registers.records.custom_registers.cases.moved_away import describe_moved_away
from services.registers.records.custom_registers.cases.rows import RegisterRows, Selection, log_read
from services.registers.records.custom_registers.domain.definitions import (
    ENDED_ON,
    NUMBERS,
    OWNER,
    ROW_ID,
    RegisterColumn,
    heading_of,
    shown_columns,
)
from services.registers.records.custom_registers.domain.errors import RegisterTooLargeForExcel
from services.registers.records.custom_registers.domain.rows import RowId, format_row_id
from shared.annual_archives.items import Content, Enclosure, Entry, Scope, Section
from shared.cases import CaseView
from shared.cases.context import Filter
from shared.cases.names import Names
from shared.exports.archive import ExportFile
from shared.imports.organisations import SELECTED, OrganisationNames
from shared.pages import t
from shared.security.auth import Identity
from shared.spreadsheets import write_csv, write_xlsx

MAX_EXCEL_CELLS = 500_000
_PRINTED_ROWS = 2_000
_PRINTED_COLUMNS = 7


class _Table(NamedTuple):
    headings: list[str]
    lines: list[list[object]]
    rows: Sequence[CaseView]
    ids: Sequence[RowId]


def export_rows(
    rows: RegisterRows, selection: Selection, kind: str, by: Identity, note: str = ""
) -> bytes:
    """Write the selected rows, except void ones, as "xlsx" or "csv". Each ends with its id.

    A ``note`` goes on a last line of its own.
    """
    where = _valid(rows, selection, by)
    if kind == "xlsx" and _count_cells(rows, where, by) > MAX_EXCEL_CELLS:
        raise RegisterTooLargeForExcel(limit=f"{MAX_EXCEL_CELLS:,}")
    table = _tabulate(rows, selection, by)
    headings = [*table.headings, t(*ROW_ID)]
    lines = [
        [*line, format_row_id(row_id)] for line, row_id in zip(table.lines, table.ids, strict=True)
    ]
    if note:
        lines.append([note])
    if kind == "csv":
        return write_csv(headings, lines)
    return write_xlsx(headings, lines, rows.register["title"], is_export=True)


def move_out_files(organisation_id: str, by: Identity, context: Context) -> Iterator[ExportFile]:
    selection = Selection(organisation_id)
    for register in list_registers(by, context):
        rows = RegisterRows(register, context)
        name = re.sub(r"\W+", "-", register["title"])
        if cells := _count_cells(rows, _valid(rows, selection, by), by):
            kind = "csv" if cells > MAX_EXCEL_CELLS else "xlsx"
            # The end of the id keeps registers of the same title apart.
            path = f"records/registers/{name}-{register['_id'][-6:]}.{kind}"
            yield ExportFile(path, export_rows(rows, selection, kind, by))


def archive_entries(scope: Scope, context: Context) -> Iterator[Entry]:
    """List each register that has rows which count in the year."""
    office = context.store.replicas.known_organisation(scope.organisation_id)["name"]
    selection = Selection(scope.organisation_id, period_of(scope.year))
    for register in list_registers(scope.by, context):
        rows = RegisterRows(register, context)
        if rows.totals(selection, scope.by).get(ROW_COUNT):
            yield Entry(
                key=f"register/{register['_id']}/{scope.year}",
                series="registers",
                title=f"{office}{scope.year}年{register['title']}",
                author=office,
                day=f"{scope.year}0000",
                load=partial(_archive_content, rows, selection, scope.by),
            )


def _archive_content(rows: RegisterRows, selection: Selection, by: Identity) -> Content:
    """Print a few columns at a time, and enclose the whole table and the rows' files."""
    table = _tabulate(rows, selection, by)
    sections = []
    for start in range(0, len(table.headings), _PRINTED_COLUMNS):
        part = slice(start, start + _PRINTED_COLUMNS)
        numbered = enumerate(table.lines, 1)
        lines = [[number, *line[part]] for number, line in numbered if number <= _PRINTED_ROWS]
        sections.append(Section("", columns=["序号", *table.headings[part]], rows=lines))
    if len(table.lines) > _PRINTED_ROWS:
        sections.append(Section("", f"以上为前{_PRINTED_ROWS}条，全部记录见附件。"))
    if note := describe_moved_away(rows, selection, by):
        sections.append(Section("", note))

    def read(row_id: str, attachment_id: str) -> bytes:
        return rows.attachment(row_id, attachment_id, by=by).content

    files = [
        Enclosure(file["name"], partial(read, row["_id"], file["attachment_id"]))
        for column in shown_columns(rows.register, "file")
        for row in table.rows
        if (file := row.get(column["key"]))
    ]
    whole = Enclosure("全部记录.csv", partial(write_csv, table.headings, table.lines))
    return Content(sections, attachments=[whole, *files])


def _valid(rows: RegisterRows, selection: Selection, by: Identity) -> Filter:
    return {**rows.filter_for(selection, by), "status": {"$ne": "void"}}


def _count_cells(rows: RegisterRows, where: Filter, by: Identity) -> int:
    return rows.count(where, by=by) * len(shown_columns(rows.register))


def _tabulate(rows: RegisterRows, selection: Selection, by: Identity) -> _Table:
    register = rows.register
    replicas = rows.context.store.replicas
    where = _valid(rows, selection, by)
    log_read(register, "export", by, rows.context)
    # The repository returns the newest first, and the table starts with the oldest.
    cases = [*rows.iterate(where, by=by)][::-1]
    earlier = rows.turn_back(cases, selection.period)
    day = selection.period.last if selection.period else ""
    ids = [RowId(row["_id"], day if row["_id"] in earlier else "") for row in cases]
    columns = shown_columns(register)
    names = Names(rows.case_type, cases, rows.context)
    # The subtree of the office that defined the register, or of its successor after a merger. That
    # office comes first.
    tree = {row["_id"]: row for row in replicas.within([replicas.successor_path(register)])}
    places = OrganisationNames(tree.values(), next(iter(tree)))

    @cache
    def place(key: str) -> str:
        """Name an organisation as the import will recognise it.

        ``label`` returns the marker SELECTED for the top of the tree. That organisation, and any
        outside the tree, gets its plain name.
        """
        label = places.label(tree[key]["path"]) if key in tree else SELECTED
        return names.organisation(key) if label == SELECTED else label

    def cell(row: CaseView, column: RegisterColumn) -> object:
        value = row.get(column["key"])
        kind = column["kind"]
        if not value:
            return None
        if kind in NUMBERS:
            return plain_number(Decimal(value))
        if kind in ("organisation", "volunteer"):
            return place(value) if kind == "organisation" else names.person(value)
        return value["name"] if kind == "file" else value

    # The column of end dates is added only if some row has one.
    has_ended = any(row.get("until") for row in cases)
    lines = [
        [*(cell(row, column) for column in columns), place(row["organisation_id"])]
        + [row.get("until")] * has_ended
        for row in cases
    ]
    headings = [*map(heading_of, columns), t(*OWNER), *[t(*ENDED_ON)] * has_ended]
    return _Table(headings, lines, cases, ids)
