"""The work report's months as a column chart, with the other measures in its table."""

from calendar import month_abbr
from typing import NamedTuple

from services.registers.reporting.work_reports.views.annex import breakdown_cell
from services.registers.reporting.work_reports.views.document import COLUMNS, by_month, measures_of
from services.registers.reporting.work_reports.views.report import Report
from shared.json_types import JsonDict
from shared.pages import t
from shared.pages.charts import Series

_TITLES = {
    "activities": ("各月活动场次", "Activities by month"),
    "sessions": ("各月活动场次", "Sessions by month"),
    "hours": ("各月服务时长", "Hours by month"),
}


class MonthChart(NamedTuple):
    title: str
    labels: list[str]
    series: list[Series]
    details: list[Series]


def month_chart(report: Report, language: str) -> MonthChart | None:
    """Chart the activities, or the hours of an office that held none."""
    rows = {int(row["name"]): row for row in by_month(report)}
    if not rows:
        return None
    months = range(min(rows), max(rows) + 1)
    cells = [rows.get(month) for month in months]
    years = {"before": report.year - 1} if report.figures.has_comparison else {}
    years["now"] = report.year
    measures = measures_of([*rows.values()])
    charted = measures[0] if any(row["now"][measures[0]] for row in rows.values()) else "hours"
    series = [
        _series(t(f"{year}年", str(year)), cells, when, charted, language)
        for when, year in years.items()
    ]
    details = [
        _series(f"{t(*COLUMNS[measure])} {year}", cells, when, measure, language)
        for measure in measures
        for when, year in years.items()
        if measure != charted
    ]
    labels = [t(f"{month}月", month_abbr[month]) for month in months]
    return MonthChart(t(*_TITLES[charted]), labels, series, details)


def _series(
    name: str, rows: list[JsonDict | None], when: str, measure: str, language: str
) -> Series:
    """Read one measure of one year. A month without any work has no value."""
    return Series(
        name,
        [row[when][measure] if row else None for row in rows],
        [breakdown_cell(row[when], measure, language) if row else "" for row in rows],
    )
