"""A notice's summed table, and the rows that its recipients listed, for pages and for Excel.

``included_in`` is the organisation whose answer already includes a line's. ``counted_elsewhere`` is
the share of a village that has moved, and for which its new town answered too.
"""

from collections.abc import Sequence
from decimal import Decimal
from typing import Literal, NamedTuple

from flask import Response

from services.registers.context import Context
from services.registers.core.documents.views.downloads import download, sheet_as_xlsx
from services.registers.core.figures.domain.indicators import plain_number
from services.registers.reporting.notices_and_returns.domain.records import (
    Asks,
    Column,
    Notice,
    Row,
)
from services.registers.reporting.notices_and_returns.domain.sums import sum_columns
from services.registers.reporting.notices_and_returns.views import labels
from services.registers.reporting.notices_and_returns.views.tally import Line, Tally, tally_notice
from shared.documents.tables import Cell, Table
from shared.pages import t
from shared.pages.tables import Column as Heading
from shared.web.problems import language

Value = Decimal | str | None
"""A number, a text, or no answer."""
SheetName = Literal["summary", "rows"]


class Grid(NamedTuple):
    """The columns that follow an organisation's name, with their totals."""

    headings: list[Heading]
    rows: list[list[Value]]
    totals: list[Value]


def summary_grid(asks: Asks, tally: Tally) -> Grid:
    """Return a row for each of the tally's lines. Several rows show only their sums."""
    positions = [
        index
        for index, column in enumerate(asks["columns"])
        if column["kind"] == "number" or not asks["has_many_rows"]
    ]
    headings = [
        Heading(labels.indicator_heading(item), is_number=True) for item in tally.indicators
    ]
    headings += (_heading(asks["columns"][index]) for index in positions)
    rows = [
        [*_figures(line, tally), *(cells[index] for index in positions)]
        for line in tally.lines
        for cells in [_table_cells(line, asks)]
    ]
    column_totals = _blank_texts(asks["columns"], tally.column_totals)
    totals = [*tally.totals.values(), *(column_totals[index] for index in positions)]
    return Grid(headings, rows, totals)


def rows_grid(columns: Sequence[Column], rows: Sequence[Row]) -> Grid:
    totals = _blank_texts(columns, sum_columns(columns, rows))
    return Grid([*map(_heading, columns)], [_values(columns, row) for row in rows], totals)


def _heading(column: Column) -> Heading:
    return Heading(column["name"], is_number=column["kind"] == "number")


def _figures(line: Line, tally: Tally) -> list[Value]:
    """Return a line's values. An absent key was not asked of it, and None is not answered yet."""
    return [line.figures.get(item.key, t("不填报", "Not asked")) for item in tally.indicators]


def _values(columns: Sequence[Column], row: Row) -> list[Value]:
    pairs = zip(columns, row["cells"], strict=True)
    return [Decimal(cell) if column["kind"] == "number" else cell for column, cell in pairs]


def _blank_texts(columns: Sequence[Column], sums: Sequence[Decimal | None]) -> list[Value]:
    return [
        "" if column["kind"] == "text" else total
        for column, total in zip(columns, sums, strict=True)
    ]


def _table_cells(line: Line, asks: Asks) -> list[Value]:
    """Reduce an answer's table to one row: its only row, or else the sums.

    Even a one-row table has several if the recipient collected answers from below.
    """
    answer = line.standing.answer
    columns = asks["columns"]
    if answer is None:
        return [None] * len(columns)
    if len(answer["rows"]) == 1:
        return _values(columns, answer["rows"][0])
    return [
        t("见明细", "See listed rows") if column["kind"] == "text" else total or Decimal(0)
        for column, total in zip(columns, sum_columns(columns, answer["rows"]), strict=True)
    ]


def listed_rows(asks: Asks, tally: Tally) -> list[Row]:
    """Return the counted rows, unless the summary already shows each of them."""
    answers = (line.standing.answer for line in tally.lines)
    has_sums = any(len(answer["rows"]) > 1 for answer in answers if answer)
    return tally.rows if asks["has_many_rows"] or has_sums else []


def format_cell(value: Value, *, is_included: bool = False) -> str:
    """Format a value, in brackets if another answer includes it."""
    if isinstance(value, str):
        return value
    text = labels.format_value(value)
    return f"({text})" if is_included and value is not None else text


def remarks_of(line: Line) -> list[str]:
    """Return what the sender should know about an answer besides its values."""
    standing = line.standing
    remarks = []
    if not (answer := standing.answer):
        return []
    if holder := standing.included_in:
        name = holder["name"]
        remarks.append(t(f"不另计入合计，以{name}的报送为准", f"Not added: {name} answers for it"))
    if line.counted_elsewhere:
        values = t("、", "; ").join(map(labels.format_value, line.counted_elsewhere.values()))
        remarks.append(
            t(
                f"其中已划出单位的数（{values}）由现上级报送，合计中只计一次",
                f"Counted once: {values} from a unit whose new parent has also answered for it",
            )
        )
    if any(labels.differs_from_records(answer, key) for key in answer["counted"]):
        remarks.append(t("与系统记录不同", "Differs from the records"))
    remarks += (
        t(f"{rate.zh}超过100%", f"{rate.words[1]} is above 100%") for rate in line.rates_above_100
    )
    return [*remarks, *filter(None, (labels.progress_label(answer), answer["note"]))]


def organisation_names(rows: Sequence[Row], context: Context) -> list[str]:
    organisations = context.store.replicas.organisations({row["organisation_id"] for row in rows})
    return [organisations[row["organisation_id"]]["name"] for row in rows]


def download_sheet(notice: Notice, name: SheetName, context: Context) -> Response:
    """Send the listed rows as an Excel file, alone or on a sheet after the summary."""
    tally = tally_notice(notice, context)
    tables = [_summary_table(notice, tally)] if name == "summary" else []
    if name == "rows" or listed_rows(notice["asks"], tally):
        tables.append(_rows_table(notice, tally, context))
    sender = context.store.replicas.known_organisation(notice["organisation_id"])
    content = sheet_as_xlsx(*(each.with_signatures(sender["name"], language()) for each in tables))
    return download(content, f"return-{name}-{notice['due']}", "xlsx", tables[0].title)


def _cell(value: Value, *, is_included: bool = False) -> Cell:
    """Keep an included number as text, so that a sum in Excel leaves it out too."""
    if isinstance(value, Decimal):
        return format_cell(value, is_included=True) if is_included else plain_number(value)
    return value


def _summary_table(notice: Notice, tally: Tally) -> Table:
    grid = summary_grid(notice["asks"], tally)
    rows = list[list[Cell]]()
    for line, values in zip(tally.lines, grid.rows, strict=True):
        standing = line.standing
        rows.append(
            [
                standing.organisation["name"],
                t("，", ", ").join(badge.text for badge in labels.badges_of(standing)),
                standing.answer["day"] if standing.answer else "",
                *(_cell(value, is_included=bool(standing.included_in)) for value in values),
                t("；", "; ").join(remarks_of(line)),
            ]
        )
    first = (t("单位", "Organisation"), t("状态", "Status"), t("报送日期", "Answered on"))
    missing = t(f"{tally.missing}个单位未报", f"{tally.missing} missing") if tally.missing else ""
    period = labels.period_label(notice["asks"])
    return Table(
        notice["title"] + t("（汇总表）", " (summary)"),
        [*first, *(str(heading.label) for heading in grid.headings), t("备注", "Remarks")],
        rows,
        total=[t("合计", "Total"), missing, "", *map(_cell, grid.totals), ""],
        footer=period and t("统计期间：", "Period: ") + period,
    )


def _rows_table(notice: Notice, tally: Tally, context: Context) -> Table:
    grid = rows_grid(notice["asks"]["columns"], tally.rows)
    names = organisation_names(tally.rows, context)
    return Table(
        notice["title"] + t("（明细表）", " (rows)"),
        [t("单位", "Organisation"), *(str(heading.label) for heading in grid.headings)],
        [[name, *map(_cell, values)] for name, values in zip(names, grid.rows, strict=True)],
        total=[t("合计", "Total"), *map(_cell, grid.totals)],
    )
