"""Serve a plan as a Word file, for the pages and the API."""

from flask import Response

from services.registers.core.documents.views.downloads import download
from services.registers.core.figures.views.shared_texts import build_letter_cleaner
from services.registers.planning.plans.views.document import Plan, plan_as_docx
from shared.web.problems import language


def word_response(plan: Plan) -> Response:
    cleaner = build_letter_cleaner({plan.home["_id"]}, plan.context)
    title = "".join(cleaner.clean(plan.title(language())).splitlines())
    name = f"work-plan-{plan.span.label.replace('—', '-')}"
    return download(plan_as_docx(plan, language(), cleaner), name, "docx", title)
