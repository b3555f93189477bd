"""A service's measures as an Excel download, by month and by organisation."""

import io

from flask import Response

from shared.office.overview.display import measure_label, month_label
from shared.office.overview.measures import MONTHS, RATES, Comparison, Overview
from shared.pages.words import t
from shared.web.files import FileName, serve_file

_XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


def download_overview(overview: Overview, name: str, title: str) -> Response:
    """Return the workbook, whose Chinese name is ``title``. A cell without a figure is empty."""
    from shared.spreadsheets import fill_sheet, workbook  # imported lazily to save memory

    measures = overview["measures"]
    year = overview["year"]
    columns = [
        f"{measure_label(measure['name'])} {column_year}{' (%)' * (measure['name'] in RATES)}"
        for measure in measures
        for column_year in (year - 1, year)
    ]
    months = [
        [month_label(month), *_cells([measure["months"][month - 1] for measure in measures])]
        for month in MONTHS
    ]
    units = [
        [unit["name"], *_cells([measure["organisations"][index] for measure in measures])]
        for index, unit in enumerate(measures[0]["organisations"])
    ]
    units.append([t("合计", "Total"), *_cells([measure["total"] for measure in measures])])
    last_days = [measure["last_day"] and measure["last_day"][5:] for measure in measures]
    units.append(
        [t("截至（月-日）", "Up to (month-day)"), *(day for day in last_days for _ in range(2))]
    )
    out = io.BytesIO()
    with workbook(out) as book:
        fill_sheet(book, t("按月", "By month"), [t("月份", "Month"), *columns], months)
        fill_sheet(
            book, t("按组织", "By organisation"), [t("组织", "Organisation"), *columns], units
        )
    return serve_file(out.getvalue(), _XLSX, FileName(f"{year}年{title}", f"{name}-{year}.xlsx"))


def _cells(comparisons: list[Comparison]) -> list[float | None]:
    return [
        reading["value"] for row in comparisons for reading in (row["previous"], row["current"])
    ]
