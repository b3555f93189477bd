"""API routes that import and export organisations, volunteers, teams and qualifications."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.import_export.operations.exports import build_exporter
from services.volunteers.import_export.operations.jobs import IMPORTERS
from shared.exports import routes as exports
from shared.imports import http


def blueprints(context: Context) -> list[Blueprint]:
    """Build the template, upload, job and error sheet routes. See shared.imports.http."""

    def scope_of(organisation_id: str) -> str:
        path: str = context.store.organisations.get_active(
            organisation_id, field="organisation_id"
        )["path"]
        return path

    database, clock = context.store.database, context.clock
    return [
        *(
            http.blueprint(importer(context), scope_of, database=database, clock=clock)
            for importer in IMPORTERS
        ),
        exports.blueprint(build_exporter(context), exports.MoveOutPeopleArgs),
    ]
