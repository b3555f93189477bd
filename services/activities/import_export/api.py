"""API routes with which coordinators import activities from spreadsheets."""

from functools import partial

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.import_export.operations.importer import ImportActivities
from services.activities.publishing.operations.drafts import UnknownOrganisation
from shared.imports import http


def active_path(context: Context, organisation_id: str) -> str:
    organisation = context.store.copies.organisation(organisation_id)
    if organisation is None or organisation["status"] != "active":
        raise UnknownOrganisation(field="organisation_id")
    return str(organisation["path"])


def blueprint(context: Context) -> Blueprint:
    """Build the template, upload, job and error sheet routes; see shared.imports.http."""
    importer = ImportActivities(context)
    scope_of = partial(active_path, context)
    return http.blueprint(importer, scope_of, database=context.store.database, clock=context.clock)
