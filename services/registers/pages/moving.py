"""Pages that import and export venues."""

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
        exports.pages(build_exporter(context)),
    ]
