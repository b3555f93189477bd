"""API routes with which coordinators import activities from spreadsheets."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.import_export.operations.importer import ImportActivities
from services.activities.publishing.operations.drafts import UnknownOrganisation
from shared.imports import http


def blueprint(context: Context) -> Blueprint:
    """Build the template, upload, job and error sheet routes; see shared.imports.http."""

    def scope_of(organisation_id: str) -> str:
        organisation = context.store.copies.organisation(organisation_id)
        if organisation is None or organisation["status"] != "active":
            raise UnknownOrganisation(field="organisation_id")
        path: str = organisation["path"]
        return path

    importer = ImportActivities(context)
    return http.blueprint(importer, scope_of, database=context.store.database, clock=context.clock)
