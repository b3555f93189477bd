"""Projects and campaigns, and their expenses, recorded for statistics rather than accounting."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.form_settings import load_form
from services.registers.core.case_forms.cases.options import (
    OFFICE_RECORD,
    ORGANISATION_FIELD,
    ORGANISERS,
    cancel_transition,
    publish_change,
    reopen_transition,
)
from services.registers.core.figures.cases import replace_fact_rows
from services.registers.core.figures.domain.office_rows import expense_rows, yuan_to_fen
from services.registers.core.figures.views.linked_activities import (
    ActivitiesStillLinked,
    ActivitiesStillPlanned,
    find_linked,
    find_planned,
)
from services.registers.records.projects.domain.budgets import (
    budget_lines,
    budget_total,
    find_renamed,
    must_have_line,
    read_budget,
)
from services.registers.records.projects.domain.rules import (
    EndOutsideProject,
    ProjectClosed,
    end_of,
    validate_expense_date,
    validate_project_dates,
)
from services.registers.records.projects.store import ACTIVE_PROJECTS, ACTIVE_STATUSES
from services.registers.records.projects.views import project_activities
from shared.cases import (
    SYSTEM,
    AboutChildren,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Cell,
    Children,
    Dating,
    DetailRow,
    FormGroup,
    Layout,
    ListColumn,
    PageAction,
    Record,
    TimelineEvent,
    Transition,
)
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.cases.tables import link_labels
from shared.conditions import Unmet, require
from shared.pages import t
from shared.pages.words import amount, full_date
from shared.security.auth import Identity
from shared.web import current


class ExpensesLoseLine(AboutChildren):
    zh = (
        "这些支出所属的预算科目将不复存在：{zh_names}。请保留该科目，或先作废这些支出。"
        "只给科目改名的，这次请保持金额不变，支出会随之转到新名称下。"
    )
    en = (
        "These expenses would lose their budget line: {en_names}. Keep the line, or void them "
        "first. To rename a line with its expenses, leave its amount unchanged in that edit."
    )


class ExpensesStillCount(AboutChildren):
    zh = "项目已有支出：{zh_names}。已取消的项目不列入台账，钱确已花出的，请改为结项。"
    en = (
        "The project has expenses: {en_names}. A cancelled project is in no register, so close "
        "it instead if the money was spent."
    )


def _lock_project(project_id: str, change: CaseChange) -> None:
    """Make changes to a project and to its expenses run one after the other."""
    change.context.store.indicators.lock(f"project-{project_id}", change.session)


def _on_save(change: CaseChange) -> None:
    """Validate dates and budget, then publish the change. Raises DaysTurned and budget errors."""
    _lock_project(change.record["_id"], change)
    validate_project_dates(change.record)
    if "budget" in change.values:  # a transition must not fail on a budget stored earlier
        change.record["yuan"] = budget_total(change.record)
    publish_change(change, PROJECTS)


def _follow_renamed_lines(change: CaseChange) -> None:
    """Keep each expense under its budget line when that gets another name."""
    before = budget_lines(change.before)
    for old, new in find_renamed(before, read_budget(change.record.get("budget") or "")).items():
        change.context.store.projects.rename_line(change.record["_id"], old, new, change.session)


def _find_expenses(
    project: Record, context: Context, session: ClientSession | None
) -> list[Record]:
    expenses = context.store.projects.list_expenses(project["_id"], session)
    return [{**expense, "title": expense["reason"]} for expense in expenses]


def _has_line(project: Record, expense: Record) -> bool:
    return expense.get("budget_line") in budget_lines(project)


def _date_review(change: CaseChange) -> None:
    """Date the mid-term review as it was planned, unless that day is still to come."""
    today = change.today.isoformat()
    change.record["midway"]["day"] = min(change.record["check_on"] or today, today)


def _propose_end(project: Record, context: Context) -> Record:
    return {"day": min(project["ends"], context.today.isoformat())}


def _check_end(change: CaseChange) -> None:
    """Raise EndOutsideProject."""
    starts = change.record["starts"]
    today = change.today.isoformat()
    if not min(starts, today) <= change.values["day"] <= today:
        raise EndOutsideProject(field="day", starts=starts)


def _detail_rows(record: Record, context: Context) -> list[DetailRow]:
    """Show an end other than the planned one, and the proposal that the project came from."""
    rows = []
    if end_of(record) != record["ends"]:
        rows.append(DetailRow(t("实际结束日期", "Ended on"), full_date(end_of(record))))
    if key := record.get("application_id"):
        label = t("项目申报", "Project proposal")
        rows.append(DetailRow(label, t("查看", "View"), f"/desk/applications/{key}"))
    return rows


def _end_cell(project: Record) -> Cell:
    return Cell(full_date(end_of(project)), order=end_of(project))


def _spending_cells(projects: Sequence[Record], by: Identity, context: Context) -> dict[str, Cell]:
    keys = [row["_id"] for row in projects]
    spent = dict.fromkeys(keys, 0.0) | context.store.projects.spending_by_project(keys)
    return {key: Cell(amount(yuan), order=yuan) for key, yuan in spent.items()}


def _project_events(project: Record, by: Identity, context: Context) -> list[TimelineEvent]:
    """List the project's expenses and its latest activities."""
    where = {"project_id": project["_id"], "status": "open"}
    expenses = [
        TimelineEvent(
            date.fromisoformat(expense["day"]),
            t("支出{}元", "Spent {} yuan").format(amount(expense["yuan"])),
            expense["reason"],
            href=f"/desk/expenses/{expense['_id']}",
        )
        for expense in CaseRepository(EXPENSES, context).iterate(where, by=by)
    ]
    return expenses + project_activities(project, by, context)


def _detail_actions(record: Record, context: Context) -> list[PageAction]:
    key = record["_id"]
    label = t("结项报告（Word）", "Closing report (Word)")
    report = PageAction(label, f"/desk/projects/{key}/closing.docx", "download", is_primary=True)
    if record["status"] not in ACTIVE_STATUSES:
        return [report]
    spend = f"/desk/expenses/new?project_id={key}"
    return [
        PageAction(t("登记支出", "Record an expense"), spend, "plus-lg", is_primary=True),
        report,
    ]


PROJECTS: CaseType = CaseType(
    "project",
    ("项目", "Projects"),
    "projects",
    fields=(
        CaseField(name="title", zh="项目名称", en="name", minimum=1, maximum=100),
        ORGANISATION_FIELD,
        CaseField(name="starts", zh="开始日期", en="start date", kind="date"),
        CaseField(
            name="check_on",
            zh="中期检查日期",
            en="mid-term review date",
            kind="date",
            required=False,
            blank=None,
        ),
        CaseField(name="ends", zh="结项日期", en="closing date", kind="date"),
        CaseField(
            name="yuan",
            zh="预算（元）",
            en="budget (yuan)",
            amount=True,
            kind="measure",
            maximum=1_000_000_000,
            required=False,
            blank=None,
        ),
        CaseField(
            name="own_yuan",
            zh="其中自筹（元）",
            en="match funding (yuan)",
            amount=True,
            kind="measure",
            maximum=1_000_000_000,
            required=False,
            blank=None,
            hint=(
                "填预算中由合作单位自己出的金额。",
                "Enter the part of the budget that the partner pays itself.",
            ),
        ),
        CaseField(
            name="budget",
            zh="预算科目",
            en="budget lines",
            required=False,
            maximum=1000,
            hint=(
                "每行一个科目和金额，例如：场地 3000。",
                "Enter one item and amount per line, for example: Hall 3000.",
            ),
        ),
        CaseField(name="fund", zh="资金来源", en="funding source", required=False, maximum=100),
        CaseField(name="partner", zh="合作单位", en="partner", required=False, maximum=100),
        CaseField(name="purpose", zh="项目目标", en="purpose", required=False, maximum=1000),
    ),
    dating=Dating(
        ("check_on", "ends", "yuan", "own_yuan", "fund", "partner", "purpose", CUSTOM_VALUES),
        last_day=end_of,
    ),
    first_day=lambda project: project.get("starts", ""),
    states={
        "open": ("进行中", "In progress"),
        "midway": ("已中期检查", "Mid-term review passed"),
        "done": ("已结项", "Closed"),
        "void": ("已取消", "Cancelled"),
    },
    layout=Layout(
        columns=(
            ListColumn("title", note="partner"),
            "organisation_id",
            "yuan",
            ListColumn(
                "spent", ("支出（元）", "Expenses (yuan)"), load=_spending_cells, is_number=True
            ),
            ListColumn("ends", value=_end_cell),
            "status",
        ),
        subtitle=("organisation_id",),
        lead=("purpose",),
        omitted=("title", "yuan", "budget"),
        timeline=_project_events,
        form_groups=(
            FormGroup(("经费明细", "Budget details"), ("own_yuan", "fund", "budget")),
            FormGroup(
                ("目标、合作单位和中期检查", "Purpose, partner and review"),
                ("partner", "check_on", "purpose"),
            ),
        ),
    ),
    transitions=(
        Transition(
            "check",
            "通过中期检查",
            "Pass mid-term review",
            target="midway",
            role="organiser",
            on_apply=_date_review,
        ),
        Transition(
            "close",
            "结项",
            "Close project",
            target="done",
            sources=("open", "midway"),
            role="organiser",
            inputs=(
                CaseField(
                    name="day",
                    zh="实际结束日期",
                    en="ended on",
                    kind="date",
                    required=False,
                    blank=None,
                    about="By default the project's `ends`, or today if that is earlier.",
                    hint=("项目归入这一年的档案。", "The project goes into that year's archive."),
                ),
            ),
            defaults=_propose_end,
            on_apply=_check_end,
        ),
        cancel_transition(),
        reopen_transition(),
    ),
    children=(
        Children(_find_expenses, ExpensesLoseLine, fits=_has_line, depends_on=("budget",)),
        Children(_find_expenses, ExpensesStillCount, named_before=("drop",)),
        Children(find_linked, ActivitiesStillLinked, named_before=("drop",)),
        Children(find_planned, ActivitiesStillPlanned, named_before=("close",)),
    ),
    on_edit=_follow_renamed_lines,
    on_save=_on_save,
    detail_rows=_detail_rows,
    detail_actions=_detail_actions,
    **OFFICE_RECORD,
    description=(
        "记录项目的期限、经费和相关活动。",
        "Keep track of each project's dates, funds and activities.",
    ),
)
PROJECT_FIELDS = {field.name: field for field in PROJECTS.fields}
"""The project fields by name, reused by calls and applications."""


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


def _expense_conditions(
    expense: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Yield the reason why the expense cannot change, if its project is closed or cancelled."""
    project = CaseRepository(PROJECTS, context, session).get(expense["project_id"], by=SYSTEM)
    if project["status"] not in ACTIVE_STATUSES:
        yield Unmet(ProjectClosed(title=project["title"]))


def _on_expense_saved(change: CaseChange) -> None:
    """Count a new, voided or restored expense. Raises ProjectClosed."""
    _lock_project(change.record["project_id"], change)
    require(_expense_conditions(change.record, change.context, change.session))
    replace_fact_rows(change, expense_rows(change.record))


def _active_projects(by: Identity, context: Context) -> Iterable[Record]:
    """List the active projects of the caller's organisations."""
    return CaseRepository(PROJECTS, context).iterate(ACTIVE_PROJECTS, by=by)


def _project_choices(by: Identity, context: Context) -> list[tuple[str, str]]:
    return [(project["_id"], project["title"]) for project in _active_projects(by, context)]


def _project_cells(expenses: Sequence[Record], by: Identity, context: Context) -> dict[str, Cell]:
    titles = link_labels(PROJECTS, [row["project_id"] for row in expenses], by, context)
    return {row["_id"]: Cell(titles.get(row["project_id"], "")) for row in expenses}


def _project_link(expense: Record, context: Context) -> list[DetailRow]:
    titles = link_labels(PROJECTS, [expense["project_id"]], current(), context)
    return [
        DetailRow(t("项目", "Project"), title, f"/desk/projects/{key}")
        for key, title in titles.items()
    ]


EXPENSES: CaseType = CaseType(
    "expense",
    ("项目支出", "Project expenses"),
    "expenses",
    fields=(
        CaseField(name="reason", zh="用途", en="purpose", minimum=1, maximum=100),
        CaseField(
            name="yuan",
            zh="金额（元）",
            en="amount (yuan)",
            amount=True,
            kind="measure",
            maximum=1_000_000_000,
        ),
        CaseField(name="day", zh="日期", en="date", kind="date"),
        CaseField(name="project_id", zh="项目", en="project", kind="id", options=_project_choices),
        CaseField(
            name="budget_line",
            zh="预算科目",
            en="budget line",
            required=False,
            maximum=1000,
            hint=("不选的，计入“其他”。", "Without one, the payment counts under “Other”."),
        ),
        CaseField(name="paper", zh="票据号", en="receipt number", required=False, maximum=50),
    ),
    states={"open": ("有效", "Valid"), "void": ("已作废", "Voided")},
    hides_initial_state=True,
    layout=Layout(
        columns=(
            "reason",
            ListColumn("project_id", load=_project_cells),
            "budget_line",
            "yuan",
            ListColumn("day", ("支出日期", "Paid on")),
            "status",
        ),
        heading=("reason",),
        lead=("yuan",),
    ),
    transitions=(
        Transition(
            "take_back",
            "作废",
            "Void expense",
            target="void",
            role="organiser",
            conditions=_expense_conditions,
        ),
        replace(reopen_transition(sources=("void",)), conditions=_expense_conditions),
    ),
    detail_rows=_project_link,
    on_create=_validate_new,
    on_save=_on_expense_saved,
    policy=ORGANISERS,
    load_form_settings=load_form,
    description=("记录项目经费的每笔支出。", "Record each payment from a project's funds."),
)
