"""The statistics of confidential cases (/desk/statistics), to view, print or download."""

from dataclasses import replace
from datetime import date
from typing import NamedTuple

from flask import Response

from services.registers.context import Context
from services.registers.core.documents.pages import BackLink, is_download, table_response
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.domain.privacy import StatisticsWithheld
from services.registers.core.figures.schemas import CaseStatisticsArgs
from services.registers.core.figures.views.case_statistics import (
    SCOPES,
    CaseStatistics,
    CaseTable,
    StatisticsRow,
    build_table,
)
from services.registers.core.figures.views.confidential_types import counted_types
from services.registers.core.figures.views.opening_year import find_opening_year
from services.registers.core.figures.views.queries import parse_statistics_query
from shared.documents.tables import Table
from shared.pages import Form, Pages, t
from shared.pages.charts import Series
from shared.pages.form_data import load_query
from shared.pages.kept_apart import describe_kept_apart
from shared.time.dates import years_to_review
from shared.web import allow, current
from shared.web.problems import language

_COLUMNS = {
    "label": ("类别", "Category"),
    "count": ("件数", "Cases"),
    "share": ("占比（%）", "Share (%)"),
    "previous": ("上年同期", "Previous year"),
    "change": ("同比（%）", "Change (%)"),
}
_HALVES = {None: ("", ""), 1: ("上半年", ", first half"), 2: ("下半年", ", second half")}
_CHANNELS = ("visits", "calls", "requests")


class RowGroup(NamedTuple):
    """Rows that answer one question. ``total`` is given if they add up to it."""

    label: str
    rows: list[StatisticsRow]
    total: StatisticsRow | None = None


class MonthChart(NamedTuple):
    labels: list[str]
    series: list[Series]


def pages(context: Context) -> Pages:
    routes = Pages("case_statistics", __name__, url_prefix="/desk/statistics")

    @routes.get("")
    @allow("coordinator")
    def show_statistics() -> Response:
        """Show the table or, if it is withheld, the reason and the form to choose another."""
        args = load_query(CaseStatisticsArgs())
        statistics = parse_statistics_query(args, current(), context)
        if not args["year"]:
            # Confidential cases do not choose the year, which would reveal that there are some.
            args["year"] = find_opening_year(statistics.organisation, context)
            statistics = replace(statistics, period=period_of(args["year"], args["half"]))
        case_type = statistics.entry.case_type
        organisation = statistics.organisation
        year = statistics.period.first[:4]
        half = _HALVES[args["half"]]
        name = organisation["name"]
        title = t(
            f"{name}{year}年{half[0]}{case_type.title[0]}分类统计表",
            f"{name}: {case_type.title[1].lower()} by category, {year}{half[1]}",
        )
        groups: list[RowGroup] = []
        totals: dict[str, StatisticsRow] = {}
        chart = None
        try:
            counts = build_table(statistics, args["scope"])
            totals = {row["name"]: row for row in counts["totals"]}
            table = _as_sheet(title, counts, context)
            groups = _group_rows(counts)
            if counts["scope"] == "desk":  # others get half-years only, never a month
                chart = _chart_months(statistics, context.today)
        except StatisticsWithheld as refusal:
            if is_download():
                raise
            table = Table(title, [], [], refusal.text(language()))
        if is_download():  # the page has its own note, with links
            apart = describe_kept_apart(context.store.replicas, organisation["path"], int(year))
            table = table._replace(footer=" ".join(filter(None, (table.footer, apart))))
        chosen = {"type": case_type.name, "organisation_id": organisation["_id"], "year": year}
        return table_response(
            table,
            f"statistics-{year}",
            BackLink("/desk/report", t("工作总结", "Work report")),
            "figures/case_statistics.html",
            title=t("维权统计", "Statistics"),
            groups=groups,
            chart=chart,
            totals=totals,
            years=[(choice, str(choice)) for choice in years_to_review(context.today, int(year))],
            form=Form(args | chosen),
            types=[(key, t(*entry.case_type.title)) for key, entry in counted_types().items()],
            organisations=context.store.replicas.choices(current().paths("coordinator")),
            scopes=[(key, t(*label)) for key, label in SCOPES.items()],
        )

    return routes


def _chart_months(statistics: CaseStatistics, today: date) -> MonthChart:
    """Chart the desk's own cases by month, beside the year before if that had any."""
    first = date.fromisoformat(statistics.period.first)
    last = date.fromisoformat(statistics.period.last)
    months = [first.replace(month=number) for number in range(first.month, last.month + 1)]
    received = statistics.received_by_month()
    counts = [received[f"{month:%Y-%m}"] if month <= today else None for month in months]
    series = [Series(str(first.year), counts)]
    if earlier := statistics.year_before.received_by_month():
        year = first.year - 1
        series.insert(0, Series(str(year), [earlier[f"{year}-{month:%m}"] for month in months]))
    return MonthChart([t(f"{month.month}月", f"{month:%b}") for month in months], series)


def _group_rows(table: CaseTable) -> list[RowGroup]:
    """Split the table by subject, channel and outcome, leaving out rows without any case."""
    total, *others = table["totals"]
    rows = [row for row in others if row["count"] != 0 or row["previous"]]
    channels = [row for row in rows if row["name"] in _CHANNELS]
    groups = (
        RowGroup(t("反映的问题", "Subject"), table["categories"] or [], total),
        RowGroup(t("来源渠道", "Channel"), channels, total),
        RowGroup(t("办理情况", "Outcome"), [row for row in rows if row not in channels]),
    )
    return [group for group in groups if group.rows]


def _as_sheet(title: str, table: CaseTable, context: Context) -> Table:
    threshold = context.settings.privacy_threshold
    note = t(
        f"半年结束时汇总，此后不再变动。分类仅按全年提供，各县少于{threshold}件的类别并入“其他”。"
        "过小的数字及可据以推算的数字不公开。",
        "Totals are frozen when each half-year ends. Categories are given for whole years only, "
        f"and those with fewer than {threshold} cases in a county count as “Other”. "
        "Small numbers, and those that would reveal one, are withheld.",
    )
    if table["scope"] == "desk":
        title += t("（内部）", " (desk only)")
        note = t(
            "仅含本单位经办的记录。分类数字可能指向具体个人，对外只报合计。上年同期为整个时段。",
            "Covers this desk's cases only. Categories can identify people, so share only the "
            "totals. The previous year's figures are for the whole period.",
        )
    rows = [*(table["categories"] or ()), *table["totals"]]
    heads = [t(*label) for label in _COLUMNS.values()]
    return Table(title, heads, [[row.get(name) for name in _COLUMNS] for row in rows], note)
