"""The overview page (/office/overview), its download and the records behind its figures.

The routes under /registers/parts/ return data for pages that gather it from several services.
"""

from datetime import date, timedelta
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.pages.rows import list_rows
from services.registers.core.figures.views.by_home import can_count_by_home
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.figures.views.opening_year import find_opening_year
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.overview.domain import UNCOUNTED, UNDATED, WITHOUT_AMOUNT
from services.registers.reporting.overview.pages import wording
from services.registers.reporting.overview.pages.layout import RECORDS_URL, TableLayout
from services.registers.reporting.overview.pages.workbook import download_table
from services.registers.reporting.overview.schemas import (
    BY_HOME,
    BY_HOST,
    RecordsArgs,
    VolunteeringArgs,
)
from services.registers.reporting.overview.views.measures import OverviewFigures
from services.registers.reporting.overview.views.records import read_records
from services.registers.reporting.overview.views.table import read_work_table
from services.registers.reporting.overview.views.units import list_working_units
from shared.office.outstanding.schemas import OutstandingArgs
from shared.office.overview.measures import Overview
from shared.office.overview.pages import GAPS, HREF
from shared.office.overview.workbook import download_overview
from shared.pages import Bilingual, Form, Pages, show, t
from shared.pages.figure_definitions import DEFINITIONS
from shared.pages.form_data import form_to_json, load_query
from shared.pages.gathering import contribute, gather
from shared.pages.kept_apart import describe_kept_apart
from shared.pages.navigation import Link
from shared.pages.periods import list_table_periods, period_label, requested_days
from shared.replicas.records import OrganisationReplica
from shared.time.period_keys import EARLIEST, Days, checked_days, key_of, keys_around, parse_key
from shared.web import allow, current

_TITLE = Bilingual("工作概况", "Overview")
_LENGTHS = (
    Bilingual("月", "Month"),
    Bilingual("季度", "Quarter"),
    Bilingual("半年", "Half-year"),
    Bilingual("全年", "Year"),
)
"""The labels of the periods that ``keys_around`` returns."""
_DAY = timedelta(days=1)


class _PeriodChips(NamedTuple):
    """The picker's periods, the addresses of the adjacent ones or "", and the other lengths."""

    choices: list[Link]
    earlier: str
    later: str
    lengths: list[Link]


def pages(context: Context) -> Pages:
    routes = Pages("overview", __name__)

    @routes.get(HREF)
    @allow("organiser")
    def show_overview() -> Response:
        return _render_overview(context)

    @routes.get(f"{HREF}/work.xlsx")
    @allow("organiser")
    def download_work() -> Response:
        home = _requested_organisation(context)
        days = _requested_days(home, context)
        table = read_work_table(home, days, current(), context, by_home=_is_by_home())
        kept_apart = describe_kept_apart(context.store.replicas, home["path"], days[0].year)
        return download_table(table, days, kept_apart)

    @routes.get(RECORDS_URL)
    @allow("organiser")
    def show_records() -> Response:
        return _render_records(context)

    @routes.get("/registers/parts/overview")
    @allow("organiser")
    def contribute_measures() -> Response:
        return contribute(_requested_measures(context))

    @routes.get(f"{HREF}/volunteering.xlsx")
    @allow("organiser")
    def download_measures() -> Response:
        measures = _requested_measures(context)
        return download_overview(measures, "overview-volunteering", "志愿服务概览")

    @routes.get("/registers/parts/units")
    @allow("coordinator")
    def contribute_working_units() -> Response:
        """Tell the table of hours by organisation which units did work without volunteers."""
        args = OutstandingArgs().load(form_to_json(OutstandingArgs(), request.args))
        home = resolve_organisation(args["organisation_id"], current(), context=context)
        period = Period(*map(str, checked_days(args["first"], args["last"])))
        return contribute(sorted(list_working_units(FigureScope(home, period, current(), context))))

    return routes


def _requested_organisation(context: Context) -> OrganisationReplica:
    key = load_query(VolunteeringArgs())["organisation_id"]
    return resolve_organisation(key, current(), context=context, role="organiser")


def _requested_days(home: OrganisationReplica, context: Context) -> Days:
    """Return the chosen period, or else a year. Raises TablePeriodInvalid."""
    if days := requested_days():
        return days
    year = load_query(VolunteeringArgs())["year"] or find_opening_year(home, context)
    return parse_key(str(year))


def _is_by_home() -> bool:
    return request.args.get("by") != BY_HOST


def _requested_measures(context: Context) -> Overview:
    args = load_query(VolunteeringArgs())
    return OverviewFigures(context).overview(
        args["organisation_id"], args["year"], current(), by_home=args["by"] == BY_HOME
    )


def _render_overview(context: Context) -> Response:
    by = current()
    home = _requested_organisation(context)
    query = {"organisation_id": home["_id"]}
    if not _is_by_home():
        query["by"] = BY_HOST
    if request.args.get("compare"):
        query["compare"] = "1"

    def lay_out() -> TableLayout:
        days = _requested_days(home, context)
        table = read_work_table(home, days, by, context, by_home=_is_by_home())
        is_coordinator = by.reaches("coordinator", home["path"])
        return TableLayout(table, query | {"period": key_of(*days)}, is_coordinator)

    form = Form({name: request.args.get(name, "") for name in ("from", "to")})
    layout: TableLayout | None = form.result if form.attempt(lay_out) else None
    if layout:
        # The dates come back as the chosen period, and would otherwise override the next choice.
        form = Form()
        query = layout.query
    form.first |= query
    days = parse_key(query["period"]) if layout else None
    year = min(days.last, context.today).year if days else context.today.year
    counting = BY_HOME if _is_by_home() else BY_HOST
    year_query = {"organisation_id": home["_id"], "year": str(year), "by": counting}
    return show(
        "overview/overview.html",
        title=str(_TITLE),
        status=form.status,
        form=form,
        layout=layout,
        query=query,
        url=lambda path=HREF, **changes: _build_url(path, query | changes),
        scope=_describe_scope(home, layout, context.today),
        organisations=context.store.replicas.choices(by.paths("organiser")),
        has_choice=can_count_by_home(home, context),
        periods=_build_period_chips(days, query, context.today),
        headings=wording.HEADINGS,
        notes=[*wording.list_notes(layout.table)] if layout else [],
        turnout=gather("overview", [*GAPS], **year_query),
    )


def _build_url(path: str, query: dict[str, str]) -> str:
    return f"{path}?{urlencode({name: value for name, value in query.items() if value})}"


def _describe_scope(home: OrganisationReplica, layout: TableLayout | None, today: date) -> str:
    if layout is None:
        return home["name"]
    text = f"{home['name']} · {wording.describe_days(layout.table.period.until(str(today)))}"
    if layout.has_last_year:
        return text + t("，与去年同期相比", ", against the same days of the year before")
    return text


def _build_period_chips(days: Days | None, query: dict[str, str], today: date) -> _PeriodChips:
    chosen = query.get("period", "")

    def link(key: str, label: str) -> Link:
        return Link(_build_url(HREF, query | {"period": key}), label, key == chosen)

    keys = keys_around(min(days.last, today) if days else today)
    adjacent = ["", ""]
    if days and chosen in keys:
        for index, day in enumerate((days.first - _DAY, days.last + _DAY)):
            if EARLIEST <= day <= today:
                adjacent[index] = link(keys_around(day)[keys.index(chosen)], "")[0]
    return _PeriodChips(
        choices=[link(key, label) for key, label in list_table_periods(today, chosen)],
        earlier=adjacent[0],
        later=adjacent[1],
        lengths=[link(key, str(label)) for key, label in zip(keys, _LENGTHS, strict=True)],
    )


def _render_records(context: Context) -> Response:
    args = load_query(RecordsArgs())
    home = _requested_organisation(context)
    days = _requested_days(home, context)
    table = read_work_table(home, days, current(), context, by_home=False)
    records = read_records(table, args, current(), context)
    name = args["figure"]
    if name == UNCOUNTED:
        title = t("未填人数的活动", "Activities without a head count")
        value = wording.format_with_unit("activities", records.row.without_head_count)
        meaning = t("打开活动，补填人数。", "Open each one and enter its number of people.")
    elif name == WITHOUT_AMOUNT:
        title = t("未填金额的慰问", "Support visits without an amount")
        value = wording.format_with_unit("activities", records.row.without_amount)
        meaning = t(
            "打开活动，补填慰问金或发放的物资。",
            "Open each one and enter the money or goods given.",
        )
    elif name == UNDATED:
        title = t("日期不详的活动", "Activities without a day")
        value = wording.format_with_unit("activities", records.row.undated_activities)
        meaning = t(
            "导入时只写了年份或月份，无法确定是否在本期，未计入本期。",
            "These were imported with only a month or year, so this period does not count them.",
        )
    else:
        definition = DEFINITIONS[wording.HEADINGS[name].definition]
        title = t(*definition.label)
        value = wording.format_with_unit(name, records.row.current[name])
        meaning = t(*definition.meaning)
    back_url = _build_url(HREF, {"organisation_id": home["_id"], "period": key_of(*days)})
    return show(
        "figures/figure.html",
        title=title,
        label=period_label(*days),
        value=value,
        meaning=meaning,
        counts_people=name in ("reached", "learners", "volunteers"),
        first=days.first,
        last=days.last,
        organisation=wording.name_row(records.row),
        rows=list_rows(records.items, records.scope),
        register_url=None,
        notes=[],
        next_cursor=records.next_cursor,
        back=(back_url, str(_TITLE)),
    )
