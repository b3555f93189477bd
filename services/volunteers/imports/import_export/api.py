"""API routes that import and export organisations, volunteers, teams and qualifications."""

from functools import partial

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.imports.import_export.operations.exports import build_exporter
from services.volunteers.imports.import_export.operations.jobs import IMPORTERS
from services.volunteers.imports.import_export.operations.volunteers import VolunteerImporter
from services.volunteers.imports.import_export.schemas import AdultStatement
from services.volunteers.imports.import_export.views import active_path
from shared.exports import routes as exports
from shared.exports.schemas import MoveOutPeopleArgs
from shared.imports import http


class PeopleList(http.List, AdultStatement):
    """The list of people and the import options."""


def blueprints(context: Context) -> list[Blueprint]:
    """Build the template, upload, job and error sheet routes. See shared.imports.http."""
    database = context.store.database
    clock = context.clock
    return [
        *(
            http.blueprint(
                importer(context),
                partial(active_path, context),
                database=database,
                clock=clock,
                upload_schema=PeopleList if importer is VolunteerImporter else http.List,
            )
            for importer in IMPORTERS
        ),
        exports.blueprint(build_exporter(context), MoveOutPeopleArgs),
    ]
