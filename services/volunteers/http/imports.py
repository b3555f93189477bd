"""API routes for bulk import of volunteers by coordinators."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.operations.people.import_volunteers import VolunteerImporter
from shared.imports import http


def blueprint(context: Context) -> Blueprint:
    """Build the template, upload, job and error sheet routes. See shared.imports.http."""

    def scope_of(organisation_id: str) -> str:
        path: str = context.store.organisations.get_active(
            organisation_id, field="organisation_id"
        )["path"]
        return path

    importer = VolunteerImporter(context)
    return http.blueprint(importer, scope_of, database=context.store.database, clock=context.clock)
