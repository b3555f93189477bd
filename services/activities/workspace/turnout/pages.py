"""The activities service's part of the overview, and its figure at the top of Today."""

from flask import Response, render_template

from services.activities.context import Context
from services.activities.workspace.turnout.views import TurnoutFigures, WeekFilled
from shared.language.english import agree
from shared.office.overview.display import Stat, format_reading
from shared.office.overview.measures import Overview
from shared.office.overview.schemas import OverviewArgs
from shared.office.overview.workbook import download_overview
from shared.pages import Pages, t
from shared.pages.form_data import load_query
from shared.pages.gathering import contribute
from shared.security.auth import Identity
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("turnout", __name__)
    figures = TurnoutFigures(context)

    def requested_overview() -> Overview:
        args = load_query(OverviewArgs())
        return figures.overview(args["organisation_id"], args["year"], current())

    @routes.get("/activities/parts/overview")
    @allow("organiser")
    def contribute_measures() -> Response:
        return contribute(requested_overview())

    @routes.get("/office/overview/turnout.xlsx")
    @allow("organiser")
    def download_measures() -> Response:
        return download_overview(requested_overview(), "overview-turnout", "报名和出勤概览")

    return routes


def render_week(by: Identity, context: Context, drafted: frozenset[str]) -> str:
    week = TurnoutFigures(context).week(by, drafted)
    stat = Stat(
        t("本周满员率", "Places filled this week"),
        format_reading(week.reading),
        _describe_week(week),
        f"/office/schedule?organisation_id={week.organisation_id}",
        trend=week.trend,
    )
    return render_template("turnout/week_filled.html", stat=stat)


def _describe_week(week: WeekFilled) -> str:
    if week.short:
        return t(
            f"{week.short}个场次缺人", agree(f"{week.short} shift[s] [is|are] short", week.short)
        )
    if week.reading["value"] is None:
        return t("本周没有需要人手的场次", "No shift needs people this week")
    return t("需要{out_of:,}人次，已有{count:,}人次", "{count:,} of {out_of:,} places").format(
        **week.reading
    )
