"""API route to reverse hours credited in error.

A journal is one hours ledger entry: a credit of minutes or its reversal.
"""

from typing import Any

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.http import schemas
from services.hours.operations.reverse_journal import reverse_journal
from services.hours.views.statement import StatementEntry, serialise_entry
from shared.web import allow, current
from shared.web.problems import language


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/journals."""
    routes = Blueprint("journals", __name__, url_prefix="/api/v1/journals", description="Journals")

    @routes.post("/<string:journal_id>/reverse")
    @allow("coordinator")
    @routes.arguments(schemas.ReverseBody())
    @routes.response(201, schemas.Line())
    def post_reversal(body: dict[str, Any], journal_id: str) -> StatementEntry:
        """Reverse another volunteer's credit, giving a reason."""
        reversal = reverse_journal(journal_id, body["reason"], by=current(), context=context)
        return serialise_entry(reversal, context.zone, language())

    return routes
