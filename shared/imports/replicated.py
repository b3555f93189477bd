"""Build the import API of a service that holds only copies of organisations."""

from functools import partial
from typing import Any

from flask_smorest import Blueprint

from shared.context import Context
from shared.imports import http
from shared.imports.importer import Importer
from shared.imports.web import scope_in_replicas


class ImportDecision(http.Decision):  # the hours API already has a schema named Decision
    """The confirmation of a preview. ``accept_valid`` imports valid rows and skips the rest."""


def import_routes(importer: Importer, context: Context[Any, Any]) -> Blueprint:
    scope_of = partial(scope_in_replicas, context.store.replicas)
    return http.blueprint(
        importer,
        scope_of,
        database=context.store.database,
        clock=context.clock,
        decision_schema=ImportDecision,
    )
