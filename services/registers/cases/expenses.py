"""Project expenses with receipt numbers, recorded for statistics rather than accounting.

The shared case framework builds the forms, pages and API from the ``Kind`` declared here. A case is
one such record, a ``Step`` is a status transition, and ``then`` runs on every save. A fact row
(``Line``) is one countable record behind the statistics, such as a session held or an attendance.
"""

from collections.abc import Iterable

from services.registers.cases.common import ORGANISER_STEP, reopen_step
from services.registers.cases.counting import replace_fact_rows
from services.registers.cases.form_fields import load_form
from services.registers.cases.projects import PROJECTS
from services.registers.context import Context
from services.registers.domain.budget import budget_lines, line_labels, must_have_line, yuan_to_fen
from services.registers.domain.lines.cases import expense_rows
from services.registers.domain.projects import validate_expense_date
from shared.auth import Identity
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.standing import found


def _validate_new(case: Case) -> None:
    """Validate a new expense and assign it to its project's organisation.

    Raises NoSuchCase, OutOfScope, OutsideProject, NotSpentYet, NoSuchLine, NoMoney.
    """
    yuan_to_fen(case.record["yuan"])
    project = found(PROJECTS, case.record["project_id"], case.context, case.session)
    case.by.must_reach("organiser", project["organisation_path"])
    validate_expense_date(project, case.record["day"], case.today.isoformat())
    must_have_line(project, case.record["budget_line"])
    case.record |= {name: project[name] for name in ("organisation_id", "organisation_path")}


def _active_projects(by: Identity, context: Context) -> Iterable[Record]:
    """List the active projects of the caller's organisations."""
    organisation_ids = [
        organisation["_id"] for organisation in context.store.copies.within(by.paths("organiser"))
    ]
    return context.store.cases.active_projects(organisation_ids)


def _project_choices(by: Identity, context: Context) -> list[tuple[str, str]]:
    return [(project["_id"], project["title"]) for project in _active_projects(by, context)]


def _budget_line_choices(by: Identity, context: Context) -> list[tuple[str, str]]:
    """List the budget lines of the caller's active projects."""
    names = [name for project in _active_projects(by, context) for name in budget_lines(project)]
    return [*line_labels(names).items()]


EXPENSES = Kind(
    "expense",
    ("项目支出", "Project expenses"),
    "expenses",
    fields=(
        Field(name="reason", zh="用途", en="purpose", least=1, most=100),
        Field(
            name="yuan",
            zh="金额（元）",
            en="amount (yuan)",
            amount=True,
            kind="measure",
            most=1_000_000_000,
        ),
        Field(name="day", zh="日期", en="date", kind="date"),
        Field(name="project_id", zh="项目", en="project", kind="id", choose=_project_choices),
        Field(
            name="budget_line",
            zh="预算科目",
            en="budget line",
            needed=False,
            most=1000,
            choose=_budget_line_choices,
            hint=("项目预算列有科目时选填。", "If the project's budget has lines."),
        ),
        Field(name="paper", zh="票据号", en="receipt number", needed=False, most=50),
    ),
    states={"open": ("有效", "Valid"), "void": ("已作废", "Voided")},
    steps=(
        Step("take_back", "作废", "Void expense", to="void", **ORGANISER_STEP),
        reopen_step(since=("void",)),
    ),
    begin=_validate_new,
    then=lambda case: replace_fact_rows(case, expense_rows(case.record)),
    files="organiser",
    reads="organiser",
    waits=False,
    form=load_form,
)
