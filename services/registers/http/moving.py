"""API routes that import and export venues, and import families."""

from flask_smorest import Blueprint

from services.registers.cases.care.family_import import FamilyImporter
from services.registers.cases.place_sheets import PlaceImporter, build_exporter
from services.registers.context import Context
from shared.exports import routes as exports
from shared.imports.replicated import import_routes


def blueprints(context: Context) -> list[Blueprint]:
    return [
        import_routes(PlaceImporter(context), context),
        import_routes(FamilyImporter(context), context),
        exports.blueprint(build_exporter(context)),
    ]
