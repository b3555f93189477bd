"""The table of the work as an Excel download, with last year's on a second sheet."""

import io

from flask import Response

from services.registers.reporting.overview.domain import WorkRow, WorkTable
from services.registers.reporting.overview.pages import wording
from shared.pages import t
from shared.pages.periods import period_label
from shared.time.period_keys import Days, key_of
from shared.web.files import FileName, serve_file

_XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


def download_table(table: WorkTable, days: Days, kept_apart: str) -> Response:
    """Return the workbook. The cell of an unknown figure is empty.

    ``kept_apart`` is the note on organisations that joined later, or "".
    """
    from shared.spreadsheets import fill_sheet, workbook  # imported lazily to save memory

    columns = [t("单位", "Organisation"), *map(_name_column, table.total.current)]
    rows = [(wording.name_row(row), row) for row in table.rows]
    rows.append((t("合计", "Total") if rows else table.total.name, table.total))
    current = [[name, *row.current.values(), _remark(row)] for name, row in rows]
    notes = [wording.describe_days(table.period), *wording.list_notes(table), kept_apart]
    out = io.BytesIO()
    with workbook(out) as book:
        sheet = fill_sheet(book, t("本期", "This period"), [*columns, t("备注", "Note")], current)
        # Written apart from the rows, so that they do not widen the first column.
        for number, note in enumerate(filter(None, notes), start=len(rows) + 2):
            sheet.write_string(number, 0, note)
        if table.previous_period:
            previous = [[name, *(row.previous or {}).values()] for name, row in rows]
            sheet = fill_sheet(book, t("去年同期", "Last year"), columns, previous)
            sheet.write_string(len(rows) + 2, 0, wording.describe_days(table.previous_period))
    title = f"{table.total.name}{period_label(*days)}工作概况"
    return serve_file(out.getvalue(), _XLSX, FileName(title, f"overview-{key_of(*days)}.xlsx"))


def _name_column(name: str) -> str:
    label, unit, _ = wording.HEADINGS[name]
    return t("{}（{}）", "{} ({})").format(label, unit) if str(unit) else str(label)


def _remark(row: WorkRow) -> str:
    gaps = wording.describe_gaps(row).values()
    return t("；", "; ").join(gaps) or wording.describe_idle(row)
