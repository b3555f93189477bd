"""The village director's start page (/desk), and fragments for the office's and a team's page."""

from datetime import datetime, time, timedelta
from typing import NamedTuple

from flask import Response

from services.registers.awards.cases.notices import count_award_work
from services.registers.context import Context
from services.registers.documents.domain import format_exact
from services.registers.families.cases.confirmation import count_overdue
from services.registers.families.cases.families import FAMILIES, count_overdue_families
from services.registers.families.cases.fields import NEXT_VISIT
from services.registers.families.cases.gifts import list_pending_repeats
from services.registers.families.pages.visits import PENDING
from services.registers.figures.domain.figures import period_of
from services.registers.figures.views.confidential_types import REGISTERED
from services.registers.figures.views.figures import FigureScope
from services.registers.office.cases.deadlines import list_due
from services.registers.projects.cases.calls import count_awaiting_review
from services.registers.projects.domain.rules import FIGURES
from services.registers.replicas.views import resolve_organisation
from services.registers.reports.domain.outline import due_on
from services.registers.reports.pages import report_url
from shared.cases import CaseRepository
from shared.cases.display import format_title
from shared.pages import Pages, fragment, show, t
from shared.pages.rendering import empty_fragment
from shared.security.auth import Identity, OutOfScope
from shared.web import allow, current
from shared.web.problems import language

_MAX_ITEMS = 5
_VISIT_NOTICE = timedelta(days=7)

_TEAM_FIGURES = FIGURES[:4]
"""Sessions, people reached, volunteers, hours."""


class DueItem(NamedTuple):
    """A row of the page. This week's legal deadlines come first, then visits, then the rest."""

    is_visit: bool
    due: datetime
    title: str
    href: str
    action: str


def desk_pages(context: Context) -> Pages:
    routes = Pages("desk_home", __name__, url_prefix="/desk")

    @routes.get("")
    @allow("coordinator", secret=True)
    def show_home() -> Response:
        items = _due_items(current(), context)
        return show(
            "office/desk_home.html",
            title=t("工作台", "My desk"),
            items=items[:_MAX_ITEMS],
            has_more=len(items) > _MAX_ITEMS,
            current_time=context.clock(),
        )

    return routes


def _due_items(by: Identity, context: Context) -> list[DueItem]:
    """List the earliest deadlines of the cases that the caller's own organisations handle."""
    items = []
    for entry in REGISTERED.values():
        case_type, cases = entry.case_type, CaseRepository(entry.case_type, context)
        is_visit = NEXT_VISIT in case_type.deadlines
        # A pairing is its helper's task, and the coordinator's only once it is overdue.
        notice = _VISIT_NOTICE if case_type is FAMILIES else timedelta()
        until = context.clock() + notice if is_visit else None
        for case in list_due(cases, until, by=by, limit=_MAX_ITEMS + 1):
            row = format_title(case_type, case), f"{entry.url}/{case['_id']}", t("办理", "Open")
            if case_type is FAMILIES:
                href = f"/desk/visits/new?family_id={case['_id']}"
                row = case["name"], href, t("记走访", "Record visit")
            items.append(DueItem(is_visit, case["next_due"], *row))
    for gift in list_pending_repeats(by, context, _MAX_ITEMS):
        title = t("一次性救助重复登记 ", "Grant recorded again: ") + gift["number"]
        row = title, f"/desk/gifts/{gift['_id']}", t("办理", "Open")
        items.append(DueItem(False, context.clock(), *row))
    if count_overdue(by, context):
        month_start = datetime.combine(context.today.replace(day=1), time(), context.zone)
        row = t("确认走访时长", "Confirm visit hours"), PENDING, t("办理", "Open")
        items.append(DueItem(True, month_start, *row))
    soon = context.clock() + _VISIT_NOTICE
    return sorted(items, key=lambda item: (item.due > soon, item))


def office_fragment(context: Context) -> Pages:
    """Build the fragment's route."""
    routes = Pages("office_part", __name__, url_prefix="/registers/parts")

    @routes.get("/office")
    @allow("coordinator")
    def show_reminders() -> Response:
        """Render the coordinator's reminders, or nothing if there are none."""
        by = current()
        due = due_on(context.today, context.settings.report_days)
        home = resolve_organisation(None, by, context=context)
        if due and context.store.reports.get(home, due.year, due.half)["sent"]:
            due = None
        to_judge = count_awaiting_review(by, context)
        awards = count_award_work(by, context)
        to_visit = count_overdue_families(by, context)
        if not (due or to_judge or to_visit or any(awards)):
            return empty_fragment()
        href = due and report_url(home["_id"], due.year, due.half)
        return fragment(
            "office/office_part.html",
            due=due,
            href=href,
            to_judge=to_judge,
            awards=awards,
            to_visit=to_visit,
        )

    return routes


def team_fragment(context: Context) -> Pages:
    """Build the route of the fragment, which the volunteers service embeds in the team page."""
    routes = Pages("team_part", __name__, url_prefix="/registers/parts")

    @routes.get("/teams/<string:team_id>")
    @allow("coordinator")
    def show_team_statistics(team_id: str) -> Response:
        by, record = current(), context.store.copies.teams([team_id]).get(team_id)
        if record is None or not by.reaches("coordinator", record["organisation_path"]):
            raise OutOfScope  # the fragment then renders empty
        everywhere = {"path": "/", "level": ""}  # include other organisations' activities
        period = period_of(context.today.year).until(context.today.isoformat())
        scope = FigureScope(everywhere, period, by, context)
        numbers = scope.compute_many({target: target.figure(team_id) for target in _TEAM_FIGURES})
        rows = [
            (t(target.zh, target.en.capitalize()), format_exact(number or 0, "", language()))
            for target, number in numbers.items()
        ]
        return fragment("office/team_part.html", numbers=rows, year=context.today.year)

    return routes
