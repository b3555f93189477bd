"""The figures at the top of Today and on a team's page."""

from collections.abc import Collection
from datetime import date
from functools import partial

from flask import Response, render_template

from services.registers.context import Context
from services.registers.core.documents.domain import format_exact
from services.registers.core.figures.domain.figures import period_of
from services.registers.core.figures.domain.histories import History, select_days, sum_minutes
from services.registers.core.figures.views.figures import FigureScope
from services.registers.core.replicas.views import resolve_organisation
from services.registers.records.projects.domain.rules import FIGURES
from services.registers.reporting.overview.views.measures import (
    MonthFigure,
    OverviewFigures,
    PlanProgress,
)
from shared.language.english import agree
from shared.office.overview.display import Stat, compare, format_headline
from shared.office.overview.measures import amount
from shared.office.overview.pages import HREF
from shared.office.task_pages import CardSources
from shared.office.today import WEEK_SLOT
from shared.pages import Bilingual, Pages, fragment, t
from shared.pages.rendering import current_site
from shared.pages.words import minutes
from shared.people.team_periods import TeamPeriod, list_counted_periods
from shared.replicas.records import OrganisationReplica, TeamReplica
from shared.security.auth import Identity, OutOfScope
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.problems import language

_LABELS = (
    Bilingual("仅限本队参加的活动场次", "Sessions limited to this team"),
    Bilingual("这些活动的受益人次", "People reached by those sessions"),
)
_SESSION_FIGURES = dict(zip(FIGURES, _LABELS, strict=False))


def cards(context: Context) -> CardSources:
    def render(by: Identity) -> str:
        home = resolve_organisation(None, by, context=context, role="organiser")
        return _render_figures(home, by, context)

    return {"figures": render}


def _render_figures(home: OrganisationReplica, by: Identity, context: Context) -> str:
    """Render the strip, or nothing for an office without recent hours or a plan."""
    numbers = OverviewFigures(context).today(home, by)
    first = numbers.month
    if "plans" in current_site().hidden_areas:
        numbers = numbers._replace(plan=numbers.plan._replace(items=0))
    if numbers.is_empty:
        return ""
    hours_label = t("本月时长", "Hours this month")
    volunteers_label = t("本月参与志愿者", "Active volunteers")
    if first.month != context.today.month:
        hours_label = t(f"{first.month}月时长", f"Hours in {first:%B}")
        volunteers_label = t(f"{first.month}月参与志愿者", f"Active volunteers in {first:%b}")
    href = f"{HREF}?organisation_id={home['_id']}&period={first:%Y-%m}&by=host"
    month = f"period={first:%Y-%m}&scope=hosted"
    table_href = f"/office/reports?organisation_id={home['_id']}&{month}"
    return render_template(
        "overview/today_figures.html",
        organisation=home,
        is_whole_scope=all(path.startswith(home["path"]) for path in by.paths("organiser")),
        stats=[
            _month_stat("hours", hours_label, numbers.hours, table_href),
            _month_stat("volunteers", volunteers_label, numbers.volunteers, href),
        ],
        week=WEEK_SLOT,
        plan=numbers.plan.items and _plan_stat(numbers.plan, home["_id"], context.today),
    )


def _month_stat(name: str, label: str, figure: MonthFigure, href: str) -> Stat:
    note, change = compare(name, figure.comparison, t("上年同期", "last year"))
    if not figure.comparison["previous"]["value"] and figure.trend[-1]:
        # An office in its first year can still compare with the month before.
        before = format_headline(name, amount(figure.trend[-1]))
        note = t(f"前一个月{before}", f"{before} in the month before")
    elif change < 0:
        # Attendance is often entered after the month, so only a rise is certain.
        before = format_headline(name, figure.comparison["previous"])
        note = t(f"上年同期{before}", f"{before} last year")
        change = 0
    value = format_headline(name, figure.comparison["current"])
    # The line ends with last month, so beside a zero it would seem to contradict the figure.
    trend = figure.trend if figure.comparison["current"]["value"] else []
    return Stat(label, value, note, href, change, trend)


def _plan_stat(plan: PlanProgress, organisation_id: str, today: date) -> Stat:
    label = t("工作计划", "Work plan")
    note = t("没有落后序时进度的事项", "Nothing behind schedule")
    if plan.year < today.year:
        label = t(f"{plan.year}年工作计划", f"Work plan {plan.year}")
        note = t("全年已完成的事项", "Items done in the year")
    elif plan.behind:
        english = agree(f"{plan.behind} item[s] behind schedule", plan.behind)
        note = t(f"{plan.behind}项落后序时进度", english)
    value = t(f"{plan.done} / {plan.items}", f"{plan.done} of {plan.items}")
    href = f"/desk/plan/{plan.year}?organisation_id={organisation_id}"
    return Stat(label, value, note, href)


def team_fragment(context: Context) -> Pages:
    """Build the route of the fragment, which the volunteers service embeds in the team page."""
    routes = Pages("team_part", __name__, url_prefix="/registers/parts")

    @routes.get("/teams/<string:team_id>")
    @allow("coordinator")
    def show_team_statistics(team_id: str) -> Response:
        by = current()
        store = context.store
        record = store.replicas.teams([team_id]).get(team_id)
        if record is None or not by.reaches("coordinator", record["organisation_path"]):
            raise OutOfScope  # the fragment then renders empty
        histories = _load_members_service(record, context)

        def has_hours(year: int) -> bool:
            return any(sum_minutes(history, year) for history in histories)

        # Early in a year, show the last one, and the new one only once it has hours.
        shown_years = {year_in_review(context.today, has_hours)}
        if has_hours(context.today.year):
            shown_years.add(context.today.year)
        years = {
            year: [
                *_describe_members(histories, year),
                *_describe_sessions(team_id, year, context),
            ]
            for year in sorted(shown_years)
        }
        return fragment("overview/team_part.html", years=years)

    return routes


def _load_members_service(team: TeamReplica, context: Context) -> list[History]:
    """Return what each person served while she belonged to the team, wherever she now lives."""
    periods = {
        member["_id"]: list_counted_periods(member, {team["_id"]: team})
        for member in context.store.replicas.list_ever_in_team(team["_id"])
    }
    return [
        select_days(history, partial(_is_covered, periods[key]))
        for key, history in context.store.histories.of_people(periods).items()
    ]


def _is_covered(periods: Collection[TeamPeriod], dated: str) -> bool:
    return any(period.covers(dated) for period in periods)


def _describe_members(histories: Collection[History], year: int) -> list[tuple[str, str]]:
    served = [total for history in histories if (total := sum_minutes(history, year))]
    return [
        (t("队员服务时长", "Members' hours"), minutes(sum(served))),
        (t("参加过服务的队员", "Members who served"), str(len(served))),
    ]


def _describe_sessions(team_id: str, year: int, context: Context) -> list[tuple[str, str]]:
    # Include other organisations' activities.
    everywhere: OrganisationReplica = {"path": "/", "level": ""}
    period = period_of(year).until(context.today.isoformat())
    scope = FigureScope(everywhere, period, current(), context)
    numbers = scope.compute_many({target: target.figure(team_id) for target in _SESSION_FIGURES})
    return [
        (str(_SESSION_FIGURES[target]), format_exact(number or 0, "", language()))
        for target, number in numbers.items()
    ]
