"""Pages that import and export venues, and import families."""

from services.registers.cases.care.family_import import FamilyImporter
from services.registers.cases.place_sheets import PlaceImporter, build_exporter
from services.registers.context import Context
from shared.exports import routes as exports
from shared.imports.replicated import import_pages
from shared.pages import Both, Pages


def blueprints(context: Context) -> list[Pages]:
    return [
        import_pages(
            PlaceImporter(context),
            "/desk/places/import",
            Both("导入阵地", "Import venues"),
            context,
        ),
        import_pages(
            FamilyImporter(context),
            "/desk/families/import",
            Both("导入家庭", "Import families"),
            context,
        ),
        exports.pages(build_exporter(context)),
    ]
