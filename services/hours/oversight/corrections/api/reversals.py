"""API route to reverse hours credited in error."""

from typing import Any

from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.core.ledger import api as ledger_api
from services.hours.core.ledger.operations.reversal import reverse_journal
from services.hours.core.ledger.views import StatementEntry, serialise_entry
from services.hours.oversight.corrections.schemas import ReverseBody
from shared.web import allow, current
from shared.web.problems import language


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/journals."""
    routes = Blueprint("journals", __name__, url_prefix="/api/v1/journals", description="Journals")

    @routes.post("/<string:journal_id>/reverse")
    @allow("coordinator")
    @routes.arguments(ReverseBody())
    @routes.response(201, ledger_api.Line())
    def post_reversal(body: dict[str, Any], journal_id: str) -> StatementEntry:
        """Reverse another volunteer's credit, giving a reason."""
        reversal = reverse_journal(journal_id, body["reason"], by=current(), context=context)
        return serialise_entry(reversal, context.zone, language())

    return routes
