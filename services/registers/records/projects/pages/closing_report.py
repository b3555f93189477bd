"""The closing report of a project 结项报告, as a Word document."""

from datetime import date

from flask import Response

from services.registers.context import Context
from services.registers.core.documents.cases import cell_of
from services.registers.core.documents.domain import format_exact
from services.registers.core.documents.views.downloads import download
from services.registers.core.figures.views.shared_texts import build_letter_cleaner
from services.registers.records.projects.cases.projects import PROJECTS
from services.registers.records.projects.domain.budgets import add_up
from services.registers.records.projects.domain.rules import end_of
from services.registers.records.projects.views import (
    BudgetUsage,
    ProjectResult,
    budget_usage,
    project_results,
    sessions_of,
)
from shared.cases import CaseRepository, Record
from shared.cases.names import Names
from shared.documents.tables import Cell, Table, format_full_date
from shared.documents.word import OfficialDocument
from shared.language.english import agree
from shared.pages import Pages, t
from shared.pages.words import amount
from shared.people.text_cleaner import TextCleaner
from shared.web import allow, current
from shared.web.problems import language

_RESULT_CLAUSES = (
    ("开展活动{}场", "{} session[s]"),
    ("受益{}人次", "{} [person|people] reached"),
    ("参与志愿者{}人", "{} volunteer[s]"),
    ("服务{}小时", "{} hour[s] volunteered"),
)
"""Clauses for the project's figures, in order. Money has separate sentences."""


def pages(context: Context) -> Pages:
    """Build the download route. For an open project, the report shows progress so far."""
    routes = Pages("closing", __name__, url_prefix="/desk/projects")

    @routes.get("/<string:key>/closing.docx")
    @allow("organiser")
    def download_closing_report(key: str) -> Response:
        """Download the project's closing report."""
        project = CaseRepository(PROJECTS, context).get(key, by=current())
        title = t(f"{project['title']}结项报告", f"Closing report: {project['title']}")
        cleaner = build_letter_cleaner({project["organisation_id"]}, context)
        title = cleaner.clean(title)
        return download(_write_report(title, project, cleaner, context), "closing", "docx", title)

    return routes


def _write_report(title: str, project: Record, cleaner: TextCleaner, context: Context) -> bytes:
    numbers = project_results(project, by=current(), context=context)
    document = OfficialDocument(title)
    *results, given, spent = numbers
    document.heading(t("一、项目概况", "1. The project"))
    document.paragraph(_period_sentence(project))
    document.table(cleaner.clean(_details_table(project, context)))
    document.heading(t("二、实施情况", "2. Work done"))
    document.paragraph(_results_sentence(results))
    if (sessions := _sessions_table(project, context)).rows:
        document.table(cleaner.clean(sessions))
    if spending := _spending_sentences(given.value, spent.value, project["yuan"]):
        document.heading(t("三、经费使用情况", "3. Spending"))
        document.paragraph(t("", " ").join(spending))
    for table in cleaner.clean(_budget_tables(budget_usage(project, numbers, context))):
        document.table(table)
    document.paragraph(t("特此报告。", ""))
    organisation = context.store.replicas.known_organisation(project["organisation_id"])
    document.sign(organisation["name"], context.today, language())
    return document.to_bytes()


def _details_table(project: Record, context: Context) -> Table:
    names = Names(PROJECTS, [project], context)
    rows: list[list[Cell]] = [
        [t(*field.words), amount(project[field.name]) if field.amount else cell]
        for field in PROJECTS.fields
        if (cell := cell_of(field, project.get(field.stored_name), names)) not in (None, "")
    ]
    return Table("", [t("事项", "Item"), t("内容", "Details")], rows, widths=(1, 3))


def _sessions_table(project: Record, context: Context) -> Table:
    sessions = sorted(
        sessions_of(project, by=current(), context=context), key=lambda row: row["day"]
    )
    return Table(
        "",
        [t("日期", "Date"), t("活动", "Activity"), t("受益人次", "People reached")],
        [[row["day"], row.get("title", ""), row.get("people", 0)] for row in sessions],
        widths=(4, 14, 3),
    ).with_total([2], language())


def _budget_tables(shares: list[BudgetUsage]) -> list[Table]:
    """Return the table of budgeted and used amounts, if the budget has lines."""
    budgeted = add_up(share.budgeted for share in shares)
    used = add_up(share.used for share in shares)
    heads = [t("科目", "Budget line"), t("预算（元）", "Planned (yuan)")]
    heads += [t("已用（元）", "Used (yuan)"), t("结余（元）", "Remaining (yuan)")]
    rows: list[list[Cell]] = [
        [share.name or t("其他", "Other"), share.budgeted, share.used, share.budgeted - share.used]
        for share in [*shares, BudgetUsage(t("合计", "Total"), budgeted, used)]
    ]
    return [Table("", heads, rows)] if shares else []


def _number(value: float) -> str:
    return format_exact(value, "", language())


def _period_sentence(project: Record) -> str:
    is_closed = project["status"] == "done"
    days = (project["starts"], end_of(project))
    first, last = (format_full_date(date.fromisoformat(day), language()) for day in days)
    runs = "ran" if is_closed else "runs"
    return t(f"项目实施期为{first}至{last}。", f"The project {runs} from {first} to {last}.")


def _results_sentence(results: list[ProjectResult]) -> str:
    clauses = [
        t(zh, agree(en, result.value)).format(_number(result.value))
        for result, (zh, en) in zip(results, _RESULT_CLAUSES, strict=True)
        if result.value
    ]
    return (t("，", ", ").join(clauses) or t("暂无活动记录", "No activity is recorded")) + t(
        "。", "."
    )


def _spending_sentences(given: float, spent: float, budget: float | None) -> list[str]:
    """Write the sentences on aid, expenses and the remaining budget."""
    money = add_up([given, spent])
    sentences = []
    gifts, costs, total = map(amount, (given, spent, money))
    if given:
        zh = f"发放款物{gifts}元，支出{costs}元，合计{total}元。"
        sentences.append(
            t(zh, f"Aid distributed: {gifts} yuan; expenses: {costs} yuan; total: {total} yuan.")
        )
    elif spent:
        sentences.append(t(f"支出{costs}元。", f"Expenses: {costs} yuan."))
    if budget:
        over = t("超支", "overspend") if money > budget else t("结余", "remaining")
        budgeted = amount(budget)
        rest = amount(abs(budget - money))
        zh = f"预算{budgeted}元，{over}{rest}元。"
        en = f"Budget: {budgeted} yuan; {over}: {rest} yuan."
        sentences.append(t(zh, en))
    return sentences
