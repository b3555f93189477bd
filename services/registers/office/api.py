"""API routes that import and export venues, and import families."""

from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.families.cases.importing import FamilyImporter
from services.registers.venues.cases.sheets import PlaceImporter, build_exporter
from shared.exports import routes as exports
from shared.imports.replicated import import_routes


def blueprints(context: Context) -> list[Blueprint]:
    return [
        import_routes(PlaceImporter(context), context),
        import_routes(FamilyImporter(context), context),
        exports.blueprint(build_exporter(context)),
    ]
