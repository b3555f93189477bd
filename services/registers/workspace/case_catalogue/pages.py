"""Confidential cases by retention stage (/desk/retention)."""

from flask import Response, request

from services.registers.context import Context
from services.registers.core.figures.views.confidential_types import REGISTERED
from shared.cases import CaseRepository
from shared.cases.retention import STAGES
from shared.pages import Pages, show, t
from shared.web import allow, current

_EMPTY = {
    "due": ("暂无保管期满的记录。", "No record has reached the end of its retention period."),
    "proposed": ("暂无等待批准销毁的记录。", "No record awaits approval for destruction."),
    "locked": ("暂无已封存、等待销毁的记录。", "No record is locked for destruction."),
    "held": ("暂无依法保全的记录。", "No record is on legal hold."),
    "destroyed": ("暂无已销毁的记录。", "No record has been destroyed."),
    "kept": ("暂无保管中的记录。", "No record is being retained."),
}


def retention_pages(context: Context) -> Pages:
    routes = Pages("retention", __name__, url_prefix="/desk/retention")

    @routes.get("")
    @allow("coordinator")
    def list_retention() -> Response:
        """List each type's cases at one stage. Later pages are those of one ``type``."""
        stage = request.args.get("stage", "")
        only = request.args.get("type")
        stage = stage if stage in STAGES else "due"
        cursor = request.args.get("cursor") or None
        sections = []
        listed_types = [REGISTERED[only]] if only in REGISTERED else list(REGISTERED.values())
        for entry in listed_types:
            cases = CaseRepository(entry.case_type, context)
            page = cases.retention_page(stage, by=current(), cursor=cursor)
            if page["items"] or page["next_cursor"]:
                sections.append((entry, page))
        return show(
            "case_catalogue/retention.html",
            title=t("保管与销毁", "Retention"),
            stage=stage,
            empty_text=t(*_EMPTY[stage]),
            stages=[(name, t(*label)) for name, label in STAGES.items()],
            sections=sections,
            years=context.settings.retention_years,
        )

    return routes
