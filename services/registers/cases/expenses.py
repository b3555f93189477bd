"""Project expenses with receipt numbers, recorded for statistics rather than accounting.

A fact row
(``Line``) is one countable record behind the statistics, such as a session held or an attendance.
"""

from collections.abc import Iterable

from services.registers.cases.common import ORGANISERS, reopen_transition
from services.registers.cases.counting import replace_fact_rows
from services.registers.cases.form_fields import load_form
from services.registers.cases.projects import PROJECTS
from services.registers.context import Context
from services.registers.domain.budget import budget_lines, line_labels, must_have_line, yuan_to_fen
from services.registers.domain.lines.cases import expense_rows
from services.registers.domain.projects import validate_expense_date
from services.registers.store.cases import ACTIVE_PROJECTS, MAX_LISTED
from shared.auth import Identity
from shared.cases import (
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Record,
    Transition,
)


def _validate_new(change: CaseChange) -> None:
    """Validate a new expense and assign it to its project's organisation.

    Raises NoSuchCase, OutOfScope, OutsideProject, NotSpentYet, NoSuchLine, NoMoney.
    """
    yuan_to_fen(change.record["yuan"])
    projects = CaseRepository.joining(change, PROJECTS)
    project = projects.get(change.record["project_id"], by=change.by)
    validate_expense_date(project, change.record["day"], change.today.isoformat())
    must_have_line(project, change.record["budget_line"])
    change.record |= {name: project[name] for name in ("organisation_id", "organisation_path")}


def _active_projects(by: Identity, context: Context) -> Iterable[Record]:
    """List the active projects of the caller's organisations."""
    return CaseRepository(PROJECTS, context).find(ACTIVE_PROJECTS, by=by, limit=MAX_LISTED)


def _project_choices(by: Identity, context: Context) -> list[tuple[str, str]]:
    return [(project["_id"], project["title"]) for project in _active_projects(by, context)]


def _budget_line_choices(by: Identity, context: Context) -> list[tuple[str, str]]:
    """List the budget lines of the caller's active projects."""
    names = [name for project in _active_projects(by, context) for name in budget_lines(project)]
    return [*line_labels(names).items()]


EXPENSES = CaseType(
    "expense",
    ("项目支出", "Project expenses"),
    "expenses",
    fields=(
        CaseField(name="reason", zh="用途", en="purpose", least=1, most=100),
        CaseField(
            name="yuan",
            zh="金额（元）",
            en="amount (yuan)",
            amount=True,
            kind="measure",
            most=1_000_000_000,
        ),
        CaseField(name="day", zh="日期", en="date", kind="date"),
        CaseField(name="project_id", zh="项目", en="project", kind="id", options=_project_choices),
        CaseField(
            name="budget_line",
            zh="预算科目",
            en="budget line",
            needed=False,
            most=1000,
            options=_budget_line_choices,
            hint=("项目预算列有科目时选填。", "If the project's budget has lines."),
        ),
        CaseField(name="paper", zh="票据号", en="receipt number", needed=False, most=50),
    ),
    states={"open": ("有效", "Valid"), "void": ("已作废", "Voided")},
    transitions=(
        Transition("take_back", "作废", "Void expense", target="void", role="organiser"),
        reopen_transition(sources=("void",)),
    ),
    on_create=_validate_new,
    on_save=lambda change: replace_fact_rows(change, expense_rows(change.record)),
    policy=ORGANISERS,
    load_form_settings=load_form,
)
