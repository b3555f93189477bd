"""Compute a project's results, budget usage and sessions."""

from typing import Any, NamedTuple

from services.registers.context import Context
from services.registers.core.figures.domain.figures import Figure, PeriodToDate
from services.registers.core.figures.views.figure_rows import list_figure_rows
from services.registers.core.figures.views.figures import (
    FigureScope,
    figure_api_url,
    figure_page_url,
)
from services.registers.core.figures.views.timelines import activity_events
from services.registers.core.replicas.views import counting_organisation
from services.registers.planning.plans.domain import Target
from services.registers.records.projects.domain.budgets import budget_lines, line_labels
from services.registers.records.projects.domain.rules import FIGURES
from shared.cases import Record, TimelineEvent
from shared.security.auth import Identity
from shared.storage.paging import iterate_pages
from shared.time.periods import first_day

_PAGE_SIZE = 500


class ProjectResult(NamedTuple):
    """A project's result figure; ``lines`` is the URL of its drill-down page."""

    target: Target
    value: float
    lines: str


def project_results(project: Record, *, by: Identity, context: Context) -> list[ProjectResult]:
    """Return the project's results in the order of FIGURES."""
    scope = _project_scope(project, by, context)
    figures = {target: target.figure(project["_id"]) for target in FIGURES}
    return [
        ProjectResult(target, value or 0, figure_page_url(figure_api_url(figures[target], scope)))
        for target, value in scope.compute_many(figures).items()
    ]


class BudgetUsage(NamedTuple):
    """A budget line's budgeted and used amounts. An empty name means the unallocated remainder."""

    name: str
    budgeted: float
    used: float


def budget_usage(
    project: Record, numbers: list[ProjectResult], context: Context
) -> list[BudgetUsage]:
    """Return the usage of each budget line, or [] if the budget has no lines.

    ``numbers`` comes from ``project_results``, whose last two are the aid given and the expenses.
    """
    lines = budget_lines(project)
    if not lines:
        return []
    spent = context.store.projects.spending_by_line(project["_id"])
    labels = line_labels(lines)
    usage = [BudgetUsage(labels[name], yuan, spent.get(name, 0)) for name, yuan in lines.items()]
    *_, aid, paid = numbers
    used = round(aid.value + paid.value - sum(line.used for line in usage), 2)
    rest = BudgetUsage("", round(project["yuan"] - sum(lines.values()), 2), used)
    return [*usage, rest] if rest.budgeted or rest.used else usage


def sessions_of(project: Record, *, by: Identity, context: Context) -> list[dict[str, Any]]:
    """Return the project's sessions in date order."""
    figure = Figure(filters={"what": "session", "ids": project["_id"]})
    scope = _project_scope(project, by, context)
    items = list(iterate_pages(lambda cursor: list_figure_rows(scope, figure, cursor, _PAGE_SIZE)))
    return items[::-1]


def project_activities(project: Record, by: Identity, context: Context) -> list[TimelineEvent]:
    return activity_events(project["_id"], _project_scope(project, by, context))


def _project_scope(project: Record, by: Identity, context: Context) -> FigureScope:
    """Cover all that is linked to the project up to today, also outside its present dates."""
    home = context.store.replicas.known_organisation(project["organisation_id"])
    earliest = context.store.lines.first_day(project["_id"]) or project["starts"]
    first = min(project["starts"], first_day(earliest).isoformat())
    period = PeriodToDate(first, context.today.isoformat())
    return FigureScope(counting_organisation(home, int(first[:4]), context), period, by, context)
