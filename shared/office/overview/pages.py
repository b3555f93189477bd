"""Lay out the year's fill rate, no-shows and retention, below the table on /office/overview.

nginx collects the services' data and posts it here (shared/pages/gathering.py). Each rate gets a
headline figure, a monthly chart and a column in the table of units.

A comparison has the ``current`` and ``previous`` year's readings. A reading's ``value`` is None if
there is no figure, and ``out_of`` is its denominator. Totals run from 1 January to ``last_day``.
"retention" is the share of newcomers who return within 90 days. ``query`` has the page's
``organisation_id``, ``year`` and ``by``.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response

from shared.office.overview.display import (
    Stat,
    compare,
    format_headline,
    format_reading,
    measure_label,
    month_label,
)
from shared.office.overview.measures import MONTHS, RATES, Comparison, Measure, MeasureValue
from shared.pages import Bilingual, Pages, fragment, t
from shared.pages.charts import Series
from shared.pages.gathering import gathered
from shared.web import allow

HREF = "/office/overview"
GAPS = {
    "registers": Bilingual(
        "新人留存率未能显示，请稍后刷新。",
        "Retention is missing: a service is not responding. Reload in a moment.",
    ),
    "activities": Bilingual(
        "满员率和缺席率未能显示，请稍后刷新。",
        "Fill rate and no-shows are missing: a service is not responding. Reload in a moment.",
    ),
}
"""The contributing services, each with the message that replaces its measures."""


class Chart(NamedTuple):
    name: str
    title: str
    series: list[Series]
    note: str


class Cell(NamedTuple):
    current: str
    previous: str


class UnitRow(NamedTuple):
    name: str
    cells: list[Cell]


def pages() -> Pages:
    routes = Pages("gathered_overview", __name__)

    @routes.get("/parts/gathered/overview")
    @allow("organiser")
    def show_measures() -> Response:
        contributions, missing, query = gathered()
        by_name = {row["name"]: row for part in contributions.values() for row in part["measures"]}
        measures: list[Measure] = [by_name[name] for name in RATES if name in by_name]
        year = int(query["year"])
        units = _units(measures, query["organisation_id"])
        has_last_year = any(map(_has_last_year, measures))
        return fragment(
            "overview/measures.html",
            gaps=[GAPS[service] for service in missing],
            has_sign_ups=any(map(_has_sign_ups, measures)),
            query=urlencode(query),
            has_last_year=has_last_year,
            year=year,
            names=[measure["name"] for measure in measures],
            labels=[measure_label(measure["name"]) for measure in measures],
            stats=[_stat(measure, query, has_last_year) for measure in measures],
            months=[month_label(month) for month in MONTHS],
            charts=[_chart(measure, year) for measure in measures],
            rows=[_row(key, name, measures) for key, name in units.items()],
        )

    return routes


def _is_blank(comparison: Comparison) -> bool:
    return not any(
        reading["value"] or reading["out_of"]
        for reading in (comparison["current"], comparison["previous"])
    )


def _has_sign_ups(measure: Measure) -> bool:
    """Check whether anybody was accepted for a shift. Newcomers need not have signed up."""
    total = measure["total"]["current"]
    evidence = {"fill_rate": total["count"], "no_shows": total["out_of"]}
    return bool(evidence.get(measure["name"]))


def _has_last_year(measure: Measure) -> bool:
    comparisons = [measure["total"], *measure["months"], *measure["organisations"]]
    return any(row["previous"]["value"] or row["previous"]["out_of"] for row in comparisons)


def _stat(measure: Measure, query: Mapping[str, str], has_last_year: bool) -> Stat:
    name = measure["name"]
    year = int(query["year"])
    last_day = measure["last_day"]
    is_whole_year = last_day == f"{year}-12-31"
    period = t("上年" if is_whole_year else "上年同期", str(year - 1))
    note, change = compare(name, measure["total"], period) if has_last_year else ("", 0)
    if name == "retention" and not last_day:
        note = t("新人首次服务满90天后统计", "Newcomers have 90 days to return")
    elif name == "retention" and last_day and not is_whole_year:
        month = month_label(date.fromisoformat(last_day).month)
        if measure["total"]["current"]["value"] is None:
            note = t(
                f"到{month}底还没有人首次参加服务，暂无法统计",
                f"Nobody had volunteered for the first time by the end of {month}",
            )
        elif note:
            note = t(f"截至{month}，{note}", f"{note}, up to {month}")
        else:
            note = t(f"截至{month}", f"Up to {month}")
    value = format_headline(name, measure["total"]["current"])
    return Stat(measure_label(name), value, note, _records_url(measure, query), change)


def _records_url(measure: Measure, query: Mapping[str, str]) -> str:
    """Return the list behind a headline figure that the user may open, if there is one."""
    year = query["year"]
    scope = {"organisation_id": query["organisation_id"]}
    if measure["name"] == "fill_rate":
        return "/office/schedule/month?" + urlencode({**scope, "date": measure["last_day"]})
    if measure["name"] == "no_shows":
        days = {"from": f"{year}-01-01", "to": measure["last_day"]}
        return "/office/rosters?" + urlencode({**scope, **days, "status": "no_show"})
    return ""


def _chart(measure: Measure, year: int) -> Chart:
    def series(series_year: int, readings: list[MeasureValue]) -> Series:
        texts = [format_reading(reading, with_counts=True) for reading in readings]
        return Series(str(series_year), [reading["value"] for reading in readings], texts)

    name = measure["name"]
    months = measure["months"]
    both_years = [
        series(year - 1, [row["previous"] for row in months]),
        series(year, [row["current"] for row in months]),
    ]
    note = ""
    if young := [month_label(row["month"]) for row in months if row["current"]["too_early"]]:
        note = t(
            f"{young[0]}及以后的新人还未全部满90天，暂不统计。",
            f"Newcomers from {young[0]} on are not counted yet: they have 90 days to return.",
        )
    return Chart(name, measure_label(name) + t("（%）", " (%)"), both_years, note)


def _units(measures: Sequence[Measure], own_id: str) -> dict[str, str]:
    """Return the names of the units with a figure, or none if only the organisation has one."""
    units = [unit for measure in measures for unit in measure["organisations"]]
    names = {unit["organisation_id"]: unit["name"] for unit in units if not _is_blank(unit)}
    own_name = names.pop(own_id, "")
    if names and own_name:
        return {own_id: own_name + t("（本级）", " (own)"), **names}
    return names


def _row(key: str, name: str, measures: Sequence[Measure]) -> UnitRow:
    cells = []
    for measure in measures:
        unit = next(
            (row for row in measure["organisations"] if row["organisation_id"] == key), None
        )
        readings = (unit["current"], unit["previous"]) if unit else ()
        cells.append(Cell(*map(format_reading, readings)) if unit else Cell("–", "–"))
    return UnitRow(name, cells)
