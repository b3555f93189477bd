"""API routes that import venues and families, and export the service's records."""

from flask_smorest import Blueprint

from services.registers.casework.families.cases.importing import FamilyImporter
from services.registers.context import Context
from services.registers.records.venues.cases.importing import VenueImporter
from services.registers.workspace.import_export.cases.move_out import build_exporter
from shared.exports import routes as exports
from shared.imports.replicated import import_routes


def blueprints(context: Context) -> list[Blueprint]:
    return [
        import_routes(VenueImporter(context), context),
        import_routes(FamilyImporter(context), context),
        exports.blueprint(build_exporter(context)),
    ]
