"""Projects and campaigns 项目: activities for one purpose, with a budget and milestones."""

from services.registers.cases.common import (
    OFFICE_RECORD,
    ORGANISATION_FIELD,
    cancel_transition,
    publish_change,
    reopen_transition,
)
from services.registers.context import Context
from services.registers.domain.budget import budget_error, budget_total
from services.registers.domain.projects import validate_project_dates
from services.registers.views.projects import budget_usage, project_results
from shared.cases import CaseChange, CaseField, CaseType, DetailRow, Record, Transition
from shared.pages import t
from shared.pages.words import amount
from shared.web import current
from shared.web.problems import language


def _on_save(change: CaseChange) -> None:
    """Validate dates and budget, then publish the change. Raises DaysTurned and budget errors."""
    validate_project_dates(change.record)
    if "budget" in change.values:  # a transition must not fail on a budget stored earlier
        change.record["yuan"] = budget_total(change.record)
    publish_change(change, PROJECTS)


def _detail_rows(record: Record, context: Context) -> list[DetailRow]:
    """Return detail rows for the project's results, budget usage and related links."""
    by = current()
    can_view = by.reaches("coordinator", record["organisation_path"])
    numbers = project_results(record, by=by, context=context)
    details = [
        DetailRow(
            t(result.target.zh, result.target.en.capitalize()),
            amount(result.value),
            result.lines if can_view else "",
        )
        for result in numbers
    ]
    *_, aid, spent = numbers
    if budget := record["yuan"]:
        remaining = amount(budget - aid.value - spent.value)
        details.append(DetailRow(t("预算余额（元）", "Remaining budget (yuan)"), remaining))
    if error := budget_error(record):
        details.append(DetailRow(t("请核对预算", "Check the budget"), error.text(language())))
    for share in budget_usage(record, numbers, context):
        used = amount(share.used)
        text = t(
            f"预算{share.planned:,}元，已用{used}元", f"{share.planned:,} yuan planned, {used} used"
        )
        details.append(DetailRow(share.name or t("其他", "Other"), text))
    key = record["_id"]
    spend, closing = f"/desk/expenses/new?project_id={key}", f"/desk/projects/{key}/closing.docx"
    details.append(DetailRow(t("结项报告", "Closing report"), "Word", closing))
    if record["status"] in ("open", "midway"):
        details.append(DetailRow(t("支出", "Expenses"), t("登记支出", "Record an expense"), spend))
    if key := record.get("application_id"):
        href = f"/desk/applications/{key}"
        details.append(DetailRow(t("申报", "Application"), t("查看申报", "View application"), href))
    return details


PROJECTS: CaseType = CaseType(
    "project",
    ("项目", "Projects"),
    "projects",
    fields=(
        CaseField(name="title", zh="项目名称", en="name", least=1, most=100),
        ORGANISATION_FIELD,
        CaseField(name="starts", zh="开始日期", en="start date", kind="date"),
        CaseField(
            name="check_on",
            zh="中期检查日期",
            en="mid-term review date",
            kind="date",
            needed=False,
            blank=None,
        ),
        CaseField(name="ends", zh="结项日期", en="closing date", kind="date"),
        CaseField(
            name="yuan",
            zh="预算（元）",
            en="budget (yuan)",
            amount=True,
            kind="number",
            most=1_000_000_000,
            needed=False,
            blank=None,
        ),
        CaseField(
            name="own_yuan",
            zh="其中自筹（元）",
            en="match funding (yuan)",
            amount=True,
            kind="number",
            most=1_000_000_000,
            needed=False,
            blank=None,
            hint=("合作单位自己承担的部分。", "The part of the budget funded by the partner."),
        ),
        CaseField(
            name="budget",
            zh="预算科目",
            en="budget lines",
            needed=False,
            most=1000,
            hint=(
                "每行一个科目和金额，例如：场地 3000。",
                "Enter one item and amount per line, for example: Hall 3000.",
            ),
        ),
        CaseField(name="fund", zh="资金来源", en="funding source", needed=False, most=100),
        CaseField(name="partner", zh="合作单位", en="partner", needed=False, most=100),
        CaseField(name="purpose", zh="项目目标", en="purpose", needed=False, most=1000),
    ),
    states={
        "open": ("进行中", "In progress"),
        "midway": ("已中期检查", "Mid-term review passed"),
        "done": ("已结项", "Closed"),
        "void": ("已取消", "Cancelled"),
    },
    transitions=(
        Transition(
            "check", "通过中期检查", "Pass mid-term review", target="midway", role="organiser"
        ),
        Transition(
            "close",
            "结项",
            "Close project",
            target="done",
            sources=("open", "midway"),
            role="organiser",
        ),
        cancel_transition(),
        reopen_transition(),
    ),
    on_save=_on_save,
    detail_rows=_detail_rows,
    **OFFICE_RECORD,
)
PROJECT_FIELDS = {field.name: field for field in PROJECTS.fields}
"""The project fields by name, reused by calls and applications."""
