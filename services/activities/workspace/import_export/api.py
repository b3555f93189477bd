"""API routes with which coordinators import activities from spreadsheets."""

from functools import partial

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.workspace.import_export.operations.importer import (
    ImportActivities,
    active_path,
)
from shared.imports import http


def blueprint(context: Context) -> Blueprint:
    """Build the template, upload, job and error sheet routes; see shared.imports.http."""
    importer = ImportActivities(context)
    scope_of = partial(active_path, context)
    return http.blueprint(importer, scope_of, database=context.store.database, clock=context.clock)
