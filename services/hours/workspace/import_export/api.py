"""API routes that import and export honours and training records, and export hours."""

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.workspace.import_export.cases import HonourImporter, TrainingImporter
from services.hours.workspace.import_export.operations.exporter import build_exporter
from shared.exports import routes as exports
from shared.imports.replicated import import_routes


def blueprints(context: Context) -> list[Blueprint]:
    return [
        import_routes(HonourImporter(context), context),
        import_routes(TrainingImporter(context), context),
        exports.blueprint(build_exporter(context)),
    ]
