"""The closing report of a project 结项报告, as a Word document."""

from datetime import date

from flask import Response

from services.registers.context import Context
from services.registers.documents.cases import cell_of
from services.registers.documents.domain import format_exact
from services.registers.documents.views.downloads import download
from services.registers.documents.views.tables import Cell, Table, format_full_date
from services.registers.documents.views.word import render_document
from services.registers.projects.cases.projects import PROJECTS
from services.registers.projects.views import (
    BudgetUsage,
    ProjectResult,
    budget_usage,
    project_results,
    sessions_of,
)
from shared.cases import (
    CaseRepository,
    Record,
)
from shared.cases.display import Names
from shared.language.english import agree
from shared.pages import Pages, t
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
        by = current()
        project = CaseRepository(PROJECTS, context).get(key, by=by)
        numbers = project_results(project, by=by, context=context)
        sessions = sessions_of(project, by=by, context=context)
        organisation = context.store.copies.known_organisation(project["organisation_id"])
        names = Names(PROJECTS, [project], context)
        details = [
            (t(*field.words), cell_of(field, project.get(field.stored_name), names))
            for field in PROJECTS.fields
        ]
        tables = [
            Table(
                t("项目情况", "Project details"),
                [t("事项", "Item"), t("内容", "Details")],
                [[label, cell] for label, cell in details if cell not in (None, "")],
            ),
            *_budget_tables(budget_usage(project, numbers, context)),
            Table(
                t("活动一览", "Activities"),
                [t("日期", "Date"), t("活动", "Activity"), t("受益人次", "People reached")],
                [
                    [session["day"], session.get("title", ""), session.get("people", 0)]
                    for session in sorted(sessions, key=lambda session: session["day"])
                ],
            )
            .with_total([2], language())
            .with_signatures(organisation["name"], language()),
        ]
        title = t(f"{project['title']}结项报告", f"Closing report: {project['title']}")
        return download(
            render_document(title, _sentences(project, numbers), tables), "closing", "docx", title
        )

    return routes


def _budget_tables(shares: list[BudgetUsage]) -> list[Table]:
    """Return the table of planned and used amounts, if the budget has lines."""
    planned, used = sum(share.planned for share in shares), sum(share.used for share in shares)
    heads = [t("科目", "Budget line"), t("预算（元）", "Planned (yuan)")]
    heads += [t("已用（元）", "Used (yuan)"), t("结余（元）", "Remaining (yuan)")]
    rows: list[list[Cell]] = [
        [share.name or t("其他", "Other"), share.planned, share.used, share.planned - share.used]
        for share in [*shares, BudgetUsage(t("合计", "Total"), planned, used)]
    ]
    return [Table(t("预算执行情况", "Budget usage"), heads, rows)] if shares else []


def _number(value: float) -> str:
    return format_exact(value, "", language())


def _sentences(project: Record, numbers: list[ProjectResult]) -> list[str]:
    """Write the paragraphs on the project's dates, purpose, results and spending."""
    first, last = (
        format_full_date(date.fromisoformat(project[name]), language())
        for name in ("starts", "ends")
    )
    *results, given, spent = numbers
    clauses = [
        t(zh, agree(en, result.value)).format(_number(result.value))
        for result, (zh, en) in zip(results, _RESULT_CLAUSES, strict=True)
        if result.value
    ]
    runs = "ran" if project["status"] == "done" else "runs"
    sentences = [
        t(f"项目自{first}至{last}。", f"The project {runs} from {first} to {last}."),
        project["purpose"],
        t("，", ", ").join(clauses) + t("。", ".") if clauses else "",
        *_spending_sentences(given.value, spent.value, project["yuan"]),
    ]
    return [sentence for sentence in sentences if sentence]


def _spending_sentences(given: float, spent: float, budget: int | None) -> list[str]:
    """Write the sentences on aid, expenses and the remaining budget."""
    money, sentences = given + spent, []
    gifts, costs, total = map(_number, (given, spent, money))
    if given:
        zh = f"发放款物{gifts}元，支出{costs}元，合计{total}元。"
        sentences.append(
            t(zh, f"Aid distributed: {gifts} yuan; expenses: {costs} yuan; total: {total} yuan.")
        )
    elif spent:
        sentences.append(t(f"支出{costs}元。", f"Expenses: {costs} yuan."))
    if budget:
        over = t("超支", "overspend") if money > budget else t("结余", "remaining")
        planned, rest = _number(budget), _number(abs(budget - money))
        zh, en = (
            f"预算{planned}元，{over}{rest}元。",
            f"Budget: {planned} yuan; {over}: {rest} yuan.",
        )
        sentences.append(t(zh, en))
    return sentences
