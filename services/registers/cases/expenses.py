"""Project expenses with receipt numbers, recorded for statistics rather than accounting."""

from collections.abc import Iterable
from typing import Any

from services.registers.cases.asked import asked_at
from services.registers.cases.counting import count
from services.registers.cases.projects import PROJECTS
from services.registers.cases.telling import OWN, reopening
from services.registers.domain.budget import fen_of, lines_of, must_have_line
from services.registers.domain.lines.cases import of_expense
from services.registers.domain.projects import must_be_spent
from shared.auth import Identity
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.standing import found
from shared.storage.rows import Rows


def _begin(case: Case) -> None:
    """Validate a new expense and assign it to its project's organisation.

    Raises NoSuchCase, OutOfScope, OutsideProject, NotSpentYet, NoSuchLine, NoMoney.
    """
    fen_of(case.record["yuan"])
    project = found(PROJECTS, case.record["project_id"], case.context, case.session)
    case.by.must_reach("organiser", project["organisation_path"])
    must_be_spent(project, case.record["day"], case.today.isoformat())
    must_have_line(project, case.record["budget_line"])
    case.record |= {name: project[name] for name in ("organisation_id", "organisation_path")}


def _under_way(by: Identity, context: Any) -> Iterable[Record]:
    """List the active projects of the caller's organisations."""
    organisation_ids = [
        organisation["_id"] for organisation in context.store.copies.within(by.paths("organiser"))
    ]
    rows = Rows(context.store.database, PROJECTS.collection, PROJECTS.missing)
    query = {"organisation_id": {"$in": organisation_ids}, "status": {"$in": ["open", "midway"]}}
    return rows.latest(query, None, 200)


def _projects(by: Identity, context: Any) -> list[tuple[str, str]]:
    return [(project["_id"], project["title"]) for project in _under_way(by, context)]


def _lines(by: Identity, context: Any) -> list[tuple[str, str]]:
    """List the budget lines of the caller's active projects."""
    names = {name: name for project in _under_way(by, context) for name in lines_of(project)}
    return [*names.items()]


EXPENSES = Kind(
    "expense",
    ("项目支出", "Project expenses"),
    "expenses",
    fields=(
        Field(name="reason", zh="用途", en="purpose", least=1, most=100),
        Field(name="yuan", zh="金额（元）", en="amount (yuan)", kind="measure", most=1_000_000_000),
        Field(name="day", zh="日期", en="date", kind="date"),
        Field(name="project_id", zh="项目", en="project", kind="id", choose=_projects),
        Field(
            name="budget_line", zh="预算科目", en="budget line", needed=False, most=1000,
            choose=_lines, hint=("项目预算列有科目时选填。", "If the project's budget has lines."),
        ),
        Field(name="paper", zh="票据号", en="receipt number", needed=False, most=50),
    ),
    states={"open": ("有效", "Valid"), "void": ("已作废", "Voided")},
    steps=(Step("take_back", "作废", "Void expense", to="void", **OWN), reopening(since=("void",))),
    begin=_begin,
    then=lambda case: count(case, of_expense(case.record)),
    files="organiser",
    reads="organiser",
    waits=False,
    form=asked_at,
)  # fmt: skip
