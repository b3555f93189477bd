"""Compute a project's results, budget usage and sessions."""

from typing import Any, NamedTuple

from services.registers.context import Context
from services.registers.domain.budget import lines_of
from services.registers.domain.figures import Figure, Period
from services.registers.domain.plan import Target
from services.registers.domain.projects import FIGURES
from services.registers.views.figures import Asked, address_of, page_of
from shared.auth import Identity
from shared.cases.kind import Record

_MOST = 500


class Number(NamedTuple):
    """A project's result figure; ``lines`` is the URL of its drill-down page."""

    target: Target
    value: float
    lines: str


def numbers_of(project: Record, *, by: Identity, context: Context) -> list[Number]:
    """Return the project's results in the order of FIGURES."""
    scope = _asked(project, by, context)
    figures = {target: target.figure(project["_id"]) for target in FIGURES}
    return [
        Number(target, value or 0, page_of(address_of(figures[target], scope)))
        for target, value in scope.naturals(figures).items()
    ]


class Share(NamedTuple):
    """A budget line's planned and used amounts. An empty name means the unallocated remainder."""

    name: str
    planned: int
    used: float


def shares_of(project: Record, numbers: list[Number], context: Context) -> list[Share]:
    """Return the usage of each budget line, or [] if the budget has no lines."""
    lines = lines_of(project)
    if not lines:
        return []
    last = min(project["ends"], context.today.isoformat())
    spent = context.store.cases.spent(project["_id"], project["starts"], last)
    usage = [Share(name, yuan, spent.get(name, 0)) for name, yuan in lines.items()]
    *_, given, paid = numbers
    used = round(given.value + paid.value - sum(line.used for line in usage), 2)
    rest = Share("", project["yuan"] - sum(lines.values()), used)
    return [*usage, rest] if rest.planned or rest.used else usage


def sessions_of(project: Record, *, by: Identity, context: Context) -> list[dict[str, Any]]:
    """Return the project's latest 500 sessions in date order."""
    figure = Figure(of={"what": "session", "ids": project["_id"]})
    items: list[dict[str, Any]] = _asked(project, by, context).page(figure, None, _MOST)["items"]
    return items[::-1]


def _asked(project: Record, by: Identity, context: Context) -> Asked:
    home = context.store.copies.known_organisation(project["organisation_id"])
    period = Period(project["starts"], project["ends"]).until(context.today.isoformat())
    return Asked(home, period, by, context)
