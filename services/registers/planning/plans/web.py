"""Serve a plan as a Word file, for the pages and the API."""

from flask import Response

from services.registers.core.documents.views.downloads import download
from services.registers.planning.plans.views.document import Plan, plan_as_docx
from shared.web.problems import language


def word_response(plan: Plan) -> Response:
    title, content = plan_as_docx(plan, language())
    name = f"work-plan-{plan.span.label.replace('—', '-')}"
    return download(content, name, "docx", "".join(title.splitlines()))
