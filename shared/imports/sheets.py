"""Generate import templates and error reports as XLSX or CSV."""

import io
from collections.abc import Sequence

from shared.imports.columns import Column
from shared.imports.rows import format_ranges
from shared.spreadsheets import fill_sheet, workbook, write_csv, write_xlsx
from shared.spreadsheets.sheets import MAX_ROWS
from shared.storage.mongo import Document

CSV = "text/csv; charset=utf-8"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
GUIDE = {
    "zh": ("列", "必填", "填写说明", "可选值", "示例"),
    "en": ("Column", "Required", "What to write", "Choices", "Example"),
}
_TITLES = {"zh": ("数据", "填写说明"), "en": ("Data", "Guide")}
_PROBLEMS = ("行 Row", "列 Column", "内容 Value", "原因", "Reason")


def template(columns: Sequence[Column], language: str, kind: str) -> bytes:
    """Build the template as "xlsx" (with drop-downs and a guide) or "csv" (headings only)."""
    language_index = ("zh", "en").index(language)
    listed = [column for column in columns if column.listed]
    titles = [getattr(c, language) + ("*" if c.required else "") for c in listed]
    if kind == "csv":
        return write_csv(titles, [])
    out = io.BytesIO()
    with workbook(out) as book:
        sheet = fill_sheet(book, _TITLES[language][0], titles, [])
        text = book.add_format({"num_format": "@"})  # stops Excel truncating long numbers
        for index, column in enumerate(listed):
            sheet.set_column(index, index, 18, text)
            labels = [names[language_index] for names in column.choices.values()]
            if 0 < len(",".join(labels)) <= 255:  # Excel's limit; the guide sheet lists them all
                allowed = {
                    "validate": "list",
                    "source": labels,
                    "show_error": not column.has_own_choices,
                }
                sheet.data_validation(1, index, MAX_ROWS, index, allowed)
        fill_sheet(book, _TITLES[language][1], GUIDE[language], _guide(listed, language))
    return out.getvalue()


def _guide(columns: Sequence[Column], language: str) -> list[list[str]]:
    language_index = ("zh", "en").index(language)
    return [
        [
            getattr(column, language),
            ("是", "yes")[language_index] if column.required else "",
            getattr(column, f"{language}_help"),
            " / ".join(names[language_index] for names in column.choices.values()),
            column.example,
        ]
        for column in columns
    ]


def group_problems(problems: Sequence[Document]) -> list[Document]:
    """Group identical errors as {rows, count, column, value, zh, en}, using the first value."""
    groups: dict[tuple[str, ...], list[Document]] = {}
    for problem in problems:
        key = (problem.get("sheet", ""), problem["column"], problem["zh"])
        groups.setdefault(key, []).append(problem)
    return [
        {
            "rows": f"{sheet} {format_ranges(problem['row'] for problem in group)}".strip(),
            "count": len(group),
            **{key: group[0][key] for key in ("column", "value", "zh", "en")},
        }
        for (sheet, *_), group in groups.items()
    ]


def build_error_report(problems: Sequence[Document], kind: str) -> bytes:
    """Build the error report: row, column, masked value and the reason in both languages.

    Then come the sheet, if the file had several, and the cell's address.
    """
    keys = ["row", "column", "value", "zh", "en"]
    titles = [*_PROBLEMS]
    if any("sheet" in problem for problem in problems):
        keys = [*keys, "sheet"]
        titles = [*titles, "工作表 Sheet"]
    keys = [*keys, "cell"]
    titles = [*titles, "单元格 Cell"]
    rows = [[problem.get(key, "") for key in keys] for problem in problems]
    return write_csv(titles, rows) if kind == "csv" else write_xlsx(titles, rows, "Problems")
