"""Hours › Totals (/office/reports): hours by organisation or person, then a year's statistics.

``statistics`` is the dict that ``year_totals`` builds in statistics/views.py. Its ``back_minutes``
(entered afterwards) and ``imported_minutes`` (absent if 0) are parts of ``minutes``. ``active``
counts the volunteers who served in the year, and ``registered`` all members.
"""

from collections.abc import Mapping
from datetime import date
from typing import Any, NamedTuple

from flask import Response, request

from services.hours.core.page_components.pages.month_chart import MonthChart, build_month_chart
from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.core.time_credits.views import organisation_wallets
from services.hours.reporting.person_totals.pages.filters import load_filters
from services.hours.reporting.person_totals.pages.paper import DOWNLOAD_URL
from services.hours.reporting.person_totals.pages.section import build_section
from services.hours.reporting.person_totals.views.labels import format_hours
from services.hours.reporting.reports.pages.opening_year import find_opening_year
from services.hours.reporting.statistics.views import (
    year_totals,
)
from shared.office.hours_table_links import PAPER_URL
from shared.office.overview.display import Stat, measure_label
from shared.office.overview.schemas import OverviewArgs
from shared.pages import Form, Pages, show, t
from shared.pages.form_data import load_query
from shared.pages.words import minutes
from shared.time.dates import year_in_review, years_to_review
from shared.web import allow, current

Statistics = Mapping[str, Any]


class KindRow(NamedTuple):
    """An activity type's sums for the year."""

    label: str
    minutes: int
    back_minutes: int
    attendances: int
    activities: int


class Totals(NamedTuple):
    """The page's content. ``details`` are headings with their labelled values.

    ``undated_minutes`` were imported with only their year, so the chart leaves them out.
    """

    scope: str
    stats: list[Stat]
    chart: MonthChart
    undated_minutes: int
    kinds: list[KindRow]
    details: list[tuple[str, list[tuple[str, str]]]]
    has_imports: bool

    @property
    def kind_bars(self) -> list[tuple[str, int, str]]:
        """The label, the value and the value's text for each bar of the chart."""
        return [(row.label, row.minutes, _format_hours(row.minutes)) for row in self.kinds]


def pages(context: OfficeContext) -> Pages:
    routes = Pages("office_totals", __name__)

    @routes.get("/office/reports")
    @allow("organiser")
    def show_totals() -> Response:
        by = current()
        args = load_query(OverviewArgs())
        units, key = context.select_organisation(by, "organiser", args["organisation_id"])
        organisation = context.store.replicas.organisation(key)
        filters = None
        section = None
        if organisation and by.reaches("coordinator", organisation["path"]):
            # Only coordinators get the table by person. "organiser" selects the organisations to
            # choose from, which must be the same as for the rest of the page.
            filters = load_filters(context, "organiser", is_totals=True)
            section = filters.tables and build_section(filters.tables, filters, context)
        # Beside the table, which the office opens every month, the year is read only on request.
        is_requested = bool(args["year"] or request.args.get("whole_year"))
        shows_year = is_requested or not (filters and filters.choice)
        year = args["year"] or (
            find_opening_year(key, context) if shows_year else context.today.year
        )
        by_unit = int(bool(filters and filters.shows_units))
        table_year = filters.choice.days.last.year if filters and filters.choice else year
        table_year = min(table_year, year_in_review(context.today))
        return show(
            "reports/reports.html",
            title=t("时长统计", "Hour totals"),
            status=filters.form.status if filters else 200,
            filters=filters,
            by_person=section,
            print_url=filters and filters.url(PAPER_URL, view="", by_unit=by_unit),
            download_url=DOWNLOAD_URL,
            year_table_url=filters and filters.url(request.path, period=table_year, view=""),
            hours=format_hours,
            # Falsy if the caller has no organisation to show, or the year was not requested.
            totals=key and shows_year and _load_totals(key, year, context),
            year=year,
            can_export=by.has("coordinator"),
            format_hours=_format_hours,
            units=units,
            form=Form({"organisation_id": key, "year": year}),
            years=[(choice, str(choice)) for choice in years_to_review(context.today, year)],
        )

    return routes


def _load_totals(key: str, year: int, context: OfficeContext) -> Totals:
    by = current()
    store = context.store
    statistics, last_year = year_totals(key, year, by, store=store)
    wallets = organisation_wallets(key, by, store=store)
    time_credits = [
        (t("公益池（受捐）", "Donated to the pool"), minutes(wallets["pool"])),
        (t("兑换收入", "Spent on rewards"), minutes(wallets["shop"])),
        (t("过期未用", "Expired"), minutes(wallets["expired"])),
    ]
    details = [(t("志愿者情况", "Volunteers"), _volunteer_details(statistics))]
    if any(wallets[name] for name in ("pool", "shop", "expired")):
        details.append((t("本组织的时间币", "This organisation's time credits"), time_credits))
    return Totals(
        f"{statistics['name']} · {year}",
        _stats(statistics, last_year, f"/office/overview?organisation_id={key}&year={year}"),
        _chart_year(statistics, context.today),
        # Hours imported with only a year are listed under the "month" "2026".
        sum(row["minutes"] for row in statistics["by_month"] if row["month"] == str(year)),
        _kind_rows(statistics),
        details,
        has_imports="imported_minutes" in statistics,
    )


def _format_hours(total_minutes: int) -> str:
    return t("{}小时", "{} h").format(format_hours(total_minutes))


def _chart_year(statistics: Statistics, today: date) -> MonthChart:
    """Chart all twelve months. One that has not begun has no figure."""
    counted = {row["month"]: row for row in statistics["by_month"]}
    months = []
    for number in range(1, 13):
        key = f"{statistics['year']}-{number:02d}"
        nothing = {"minutes": 0, "attendances": 0} if key <= f"{today:%Y-%m}" else {}
        months.append(counted.get(key) or {"month": key, **nothing})
    return build_month_chart(months)


def _kind_rows(statistics: Statistics) -> list[KindRow]:
    return [
        KindRow(
            row["kind"],
            row["minutes"],
            row["back_minutes"],
            row["attendances"],
            row["activities"],
        )
        for row in sorted(statistics["by_kind"], key=lambda row: -row["minutes"])
    ]


def _stats(statistics: Statistics, last_year: Statistics, overview_url: str) -> list[Stat]:
    """Build the headline figures. Each has a label, a value, a note and perhaps a link."""
    year = statistics["year"] - 1
    registered = statistics["registered"]
    hours = attendances = t(f"{year}年无数据", f"No figure for {year}")
    if last_year["minutes"]:
        before = _format_hours(last_year["minutes"])
        hours = t(f"{year}年全年 {before}", f"{before} in all of {year}")
    if count := last_year["attendances"]:
        attendances = t(f"{year}年全年 {count:,}人次", f"{count:,} in all of {year}")
    parts = {
        "back_minutes": t("本年含补录{}", "includes {} of back-entries"),
        "imported_minutes": t("本年含导入{}", "includes {} imported"),
    }
    notes = [
        text.format(_format_hours(statistics[key]))
        for key, text in parts.items()
        if statistics.get(key)
    ]
    return [
        Stat(
            measure_label("hours"),
            _format_hours(statistics["minutes"]),
            " · ".join([*notes, hours]),
            overview_url,
        ),
        Stat(measure_label("attendances"), f"{statistics['attendances']:,}", attendances),
        Stat(
            measure_label("volunteers"),
            f"{statistics['active']:,}",
            t(f"注册志愿者共{registered:,}人", f"{registered:,} registered"),
            overview_url,
        ),
        Stat(
            measure_label("activities"),
            f"{statistics['activities']:,}",
            t("不含入户走访", "Not counting family visits"),
        ),
    ]


def _volunteer_details(statistics: Statistics) -> list[tuple[str, str]]:
    evaluations = statistics["evaluations"]["count"]
    average = statistics["evaluations"]["average"]
    score = t(f" · 平均 {average:.1f}", f" · average {average:.1f}") if average else ""
    return [
        (measure_label("registered"), t("{:,}人", "{:,}").format(statistics["registered"])),
        (t("本年新注册", "New this year"), t("{:,}人", "{:,}").format(statistics["new"])),
        (
            t("有记录的培训", "Trainings on record"),
            t("{:,}期", "{:,}").format(statistics["trainings"]["count"]),
        ),
        (
            measure_label("trainings"),
            t("{:,}人次", "{:,}").format(statistics["trainings"]["participants"]),
        ),
        (t("荣誉", "Honours"), t("{:,}项", "{:,}").format(statistics["honours"])),
        *([(t("服务评价", "Evaluations"), f"{evaluations:,}{score}")] if evaluations else []),
    ]
