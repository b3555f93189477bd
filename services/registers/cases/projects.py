"""Projects and campaigns 项目: activities for one purpose, with a budget and milestones.

The shared case framework builds the forms, pages and API from the ``Kind`` declared here. A case is
one such record, a ``Step`` is a status transition, and ``then`` runs on every save. ``more``
supplies extra labelled rows (``Fact``) for the detail page.
"""

from services.registers.cases.common import (
    KIND_DEFAULTS,
    ORGANISATION_FIELD,
    ORGANISER_STEP,
    cancel_step,
    publish_change,
    reopen_step,
)
from services.registers.context import Context
from services.registers.domain.budget import budget_error, budget_total
from services.registers.domain.projects import validate_project_dates
from services.registers.views.projects import budget_usage, project_results
from shared.cases import Case, Field, Kind, Step
from shared.cases.kind import Record
from shared.cases.shown import Fact
from shared.pages import t
from shared.pages.words import amount
from shared.web import current
from shared.web.problems import language


def _on_save(case: Case) -> None:
    """Validate dates and budget, then publish the change. Raises DaysTurned and budget errors."""
    validate_project_dates(case.record)
    if "budget" in case.typed:  # a transition must not fail on a budget stored earlier
        case.record["yuan"] = budget_total(case.record)
    publish_change(case, PROJECTS)


def _detail_rows(record: Record, context: Context) -> list[Fact]:
    """Return detail rows for the project's results, budget usage and related links."""
    by = current()
    can_view = by.reaches("coordinator", record["organisation_path"])
    numbers = project_results(record, by=by, context=context)
    details = [
        Fact(
            t(result.target.zh, result.target.en.capitalize()),
            amount(result.value),
            result.lines if can_view else "",
        )
        for result in numbers
    ]
    *_, aid, spent = numbers
    if budget := record["yuan"]:
        remaining = amount(budget - aid.value - spent.value)
        details.append(Fact(t("预算余额（元）", "Remaining budget (yuan)"), remaining))
    if error := budget_error(record):
        details.append(Fact(t("请核对预算", "Check the budget"), error.text(language())))
    for share in budget_usage(record, numbers, context):
        used = amount(share.used)
        text = t(
            f"预算{share.planned:,}元，已用{used}元", f"{share.planned:,} yuan planned, {used} used"
        )
        details.append(Fact(share.name or t("其他", "Other"), text))
    key = record["_id"]
    spend, closing = f"/desk/expenses/new?project_id={key}", f"/desk/projects/{key}/closing.docx"
    details.append(Fact(t("结项报告", "Closing report"), "Word", closing))
    if record["status"] in ("open", "midway"):
        details.append(Fact(t("支出", "Expenses"), t("登记支出", "Record an expense"), spend))
    if key := record.get("application_id"):
        href = f"/desk/applications/{key}"
        details.append(Fact(t("申报", "Application"), t("查看申报", "View application"), href))
    return details


PROJECTS = Kind(
    "project",
    ("项目", "Projects"),
    "projects",
    fields=(
        Field(name="title", zh="项目名称", en="name", least=1, most=100),
        ORGANISATION_FIELD,
        Field(name="starts", zh="开始日期", en="start date", kind="date"),
        Field(
            name="check_on",
            zh="中期检查日期",
            en="mid-term review date",
            kind="date",
            needed=False,
            blank=None,
        ),
        Field(name="ends", zh="结项日期", en="closing date", kind="date"),
        Field(
            name="yuan",
            zh="预算（元）",
            en="budget (yuan)",
            amount=True,
            kind="number",
            most=1_000_000_000,
            needed=False,
            blank=None,
        ),
        Field(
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
        Field(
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
        Field(name="fund", zh="资金来源", en="funding source", needed=False, most=100),
        Field(name="partner", zh="合作单位", en="partner", needed=False, most=100),
        Field(name="purpose", zh="项目目标", en="purpose", needed=False, most=1000),
    ),
    states={
        "open": ("进行中", "In progress"),
        "midway": ("已中期检查", "Mid-term review passed"),
        "done": ("已结项", "Closed"),
        "void": ("已取消", "Cancelled"),
    },
    steps=(
        Step("check", "通过中期检查", "Pass mid-term review", to="midway", **ORGANISER_STEP),
        Step(
            "close", "结项", "Close project", to="done", since=("open", "midway"), **ORGANISER_STEP
        ),
        cancel_step(),
        reopen_step(),
    ),
    then=_on_save,
    more=_detail_rows,
    **KIND_DEFAULTS,
)
PROJECT_FIELDS = {field.name: field for field in PROJECTS.fields}
"""The project fields by name, reused by calls and applications."""
