"""The pages of a project with its results and budget, an expense, a call and a proposal."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from flask import Response, request

from services.registers.context import Context
from services.registers.records.projects.cases.applications import APPLICATIONS, describe_own_share
from services.registers.records.projects.cases.projects import PROJECTS
from services.registers.records.projects.domain.budgets import (
    budget_error,
    budget_lines,
    line_labels,
)
from services.registers.records.projects.domain.rules import grant_of
from services.registers.records.projects.store import proposals_to
from services.registers.records.projects.views import budget_usage, project_results
from shared.cases import SYSTEM, CaseField, CaseRepository, CaseView, Cell, DetailRow, ListColumn
from shared.cases.fields import Options
from shared.cases.pages import CasePages
from shared.cases.tables import build_table
from shared.pages import Form, t
from shared.pages.words import amount
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.web import current
from shared.web.problems import language


class ProjectPages(CasePages):
    context: Context
    detail_template = "projects/project.html"

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        results = project_results(case, by=current(), context=self.context)
        can_list = current().reaches("coordinator", case["organisation_path"])
        *_, aid, spent = results
        error = budget_error(case)
        return {
            "results": [
                DetailRow(
                    t(target.zh, target.en.capitalize()),
                    amount(value) + t(target.unit, ""),
                    href if can_list else "",
                )
                for target, value, href in results
                if value
            ],
            "timeline_title": t("经过", "History"),
            "used": round(aid.value + spent.value, 2),
            "budget_lines": budget_usage(case, results, self.context),
            "budget_error": error.text(language()) if error else "",
            "amount": amount,
        }


class ChooseLine(Invalid):
    zh = "这个项目的预算分了科目。请选择科目（也可以不选），再保存一次。"
    en = "This project's budget has lines. Choose one, or leave this empty, and save again."


class ExpensePages(CasePages):
    """The form offers the budget lines of one project, once that is known."""

    detail_template = "projects/expense.html"

    def _chosen_project(self) -> CaseView | None:
        key = request.form.get("project_id") or request.args.get("project_id")
        return CaseRepository(PROJECTS, self.context).find_by_id(key, by=current())

    def create(self, values: dict[str, Any]) -> CaseView:
        project = self._chosen_project()
        if project and budget_lines(project) and "budget_line" not in request.form:
            settings = self.case_type.form_settings(project["organisation_path"], self.context)
            if "budget_line" not in settings.hidden:
                raise ChooseLine(field="budget_line")
        return super().create(values)

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        project = self._chosen_project()
        lines = [*line_labels(budget_lines(project or {})).items()]
        shown = []
        for field in fields:
            if project and lines and field.name == "project_id":
                choices = [(project["_id"], project["title"])]
                shown.append(replace(field, options=partial(_offer, choices)))
            elif field.name != "budget_line":
                shown.append(field)
            elif lines:
                shown.append(replace(field, options=partial(_offer, lines)))
        return super().show_form(form, title, shown, key, **variables)


def _offer(options: Options, _by: Identity, _context: Context) -> Options:
    return options


class CallPages(CasePages):
    detail_template = "projects/call.html"

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        proposals = list(
            CaseRepository(APPLICATIONS, self.context).iterate(proposals_to(case["_id"]), by=SYSTEM)
        )
        columns = (
            ListColumn("title", note="partner"),
            ListColumn(
                "grant",
                ("申请资助（元）", "Requested (yuan)"),
                value=lambda row: Cell(amount(grant_of(row))),
                is_number=True,
            ),
            ListColumn(
                "share",
                ("自筹比例", "Match funding"),
                value=lambda row: Cell(describe_own_share(row, case)),
            ),
            ListColumn("status"),
        )
        table = build_table(
            APPLICATIONS, proposals, "/desk/applications", current(), self.context, columns=columns
        )
        return {"proposals": table, "amount": amount}


class ProposalPages(CasePages):
    context: Context
    detail_template = "projects/proposal.html"

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        lines = {} if budget_error(case) else budget_lines(case)
        call = self.context.store.projects.get_call(case["call_id"])
        return {
            "grant": grant_of(case),
            "own_share": describe_own_share(case, call),
            "budget_lines": [(label, lines[name]) for name, label in line_labels(lines).items()],
            "amount": amount,
        }
