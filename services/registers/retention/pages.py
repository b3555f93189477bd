"""Confidential cases by retention stage (/desk/retention)."""

from flask import Response, request

from services.registers.context import Context
from services.registers.figures.views.confidential_types import REGISTERED
from shared.cases import CaseRepository
from shared.cases.retention import STAGES
from shared.pages import Form, Pages, show, t
from shared.web import allow, current


def retention_pages(context: Context) -> Pages:
    routes = Pages("retention", __name__, url_prefix="/desk/retention")

    @routes.get("")
    @allow("coordinator")
    def list_retention() -> Response:
        """List each type's cases at one stage. Later pages are those of one ``type``."""
        stage, only = request.args.get("stage", ""), request.args.get("type")
        stage, cursor = stage if stage in STAGES else "due", request.args.get("cursor") or None
        sections = []
        for entry in [REGISTERED[only]] if only in REGISTERED else REGISTERED.values():
            cases = CaseRepository(entry.case_type, context)
            page = cases.retention_page(stage, by=current(), cursor=cursor)
            if page["items"] or page["next_cursor"]:
                sections.append((entry, page))
        return show(
            "retention/retention.html",
            title=t("保管与销毁", "Retention"),
            form=Form({"stage": stage}),
            stages=[(name, t(*label)) for name, label in STAGES.items()],
            sections=sections,
            years=context.settings.retention_years,
        )

    return routes
