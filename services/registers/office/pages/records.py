"""Confidential cases by retention stage (/desk/retention), and importing venues and families."""

from flask import Response, request

from services.registers.context import Context
from services.registers.families.cases.importing import FamilyImporter
from services.registers.figures.views.confidential_types import REGISTERED
from services.registers.office.cases.move_out import build_exporter
from services.registers.venues.cases.sheets import PlaceImporter
from shared.cases import CaseRepository
from shared.cases.retention import STAGES
from shared.exports import routes as exports
from shared.imports.replicated import import_pages
from shared.pages import Bilingual, Form, Pages, show, t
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
            "office/retention.html",
            title=t("保管与销毁", "Retention"),
            form=Form({"stage": stage}),
            stages=[(name, t(*label)) for name, label in STAGES.items()],
            sections=sections,
            years=context.settings.retention_years,
        )

    return routes


def import_blueprints(context: Context) -> list[Pages]:
    return [
        import_pages(
            PlaceImporter,
            "/desk/places/import",
            Bilingual("导入阵地", "Import venues"),
            context,
        ),
        import_pages(
            FamilyImporter,
            "/desk/families/import",
            Bilingual("导入家庭", "Import families"),
            context,
        ),
        exports.pages(build_exporter(context)),
    ]
