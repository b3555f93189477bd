"""Pages that import venues and families, and export the service's records."""

from services.registers.context import Context
from services.registers.families.cases.importing import FamilyImporter
from services.registers.import_export.cases.move_out import build_exporter
from services.registers.venues.cases.sheets import PlaceImporter
from shared.exports import routes as exports
from shared.imports.replicated import import_pages
from shared.pages import Bilingual, Pages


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
