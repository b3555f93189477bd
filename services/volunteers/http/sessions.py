"""API routes for signing in, refreshing tokens and signing out."""

from dataclasses import asdict

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.http.inputs import RefreshInput, SignInInput
from services.volunteers.http.responses import SessionsAnswer, SignedAnswer
from services.volunteers.operations.accounts.refresh_session import refresh_session
from services.volunteers.operations.accounts.sign_in import SignInRequest, sign_in
from services.volunteers.operations.accounts.sign_out import (
    end_session,
    sign_out,
    sign_out_everywhere,
)
from services.volunteers.views.sessions import list_sessions
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.caller import client_network, device


def blueprint(context: Context) -> Blueprint:
    """Build the /sessions blueprint."""
    routes = Blueprint("sessions", __name__, url_prefix="/api/v1/sessions")

    @routes.post("")
    @allow("public", secret=True)
    @routes.arguments(SignInInput())
    @routes.response(201, SignedAnswer())
    def create_session(fields: JsonDict) -> JsonDict:
        """Sign in with phone (or volunteer number) and password."""
        credentials = SignInRequest(**fields, address=client_network(), device=device())
        return asdict(sign_in(credentials, context=context))

    @routes.post("/refresh")
    @allow("public", secret=True)
    @routes.arguments(RefreshInput())
    @routes.response(200, SignedAnswer())
    def refresh(fields: JsonDict) -> JsonDict:
        """Exchange a single-use refresh token for new tokens."""
        token = fields["refresh_token"]
        return asdict(refresh_session(token, context=context))

    @routes.delete("/current")
    @allow("public", secret=True)
    @routes.arguments(RefreshInput())
    @routes.response(204)
    def end_current_session(fields: JsonDict) -> None:
        """Sign out of the session that this refresh token belongs to."""
        sign_out(fields["refresh_token"], context=context)

    @routes.get("")
    @allow("volunteer")
    @routes.response(200, SessionsAnswer())
    def list_own_sessions() -> JsonDict:
        """List your sessions, most recently used first."""
        return {"items": list_sessions(current(), context.store, context.clock())}

    @routes.delete("/<string:session_id>")
    @allow("volunteer", provisional=True)
    @routes.response(204)
    def end_selected_session(session_id: str) -> None:
        """Sign out of one session."""
        end_session(session_id, actor=current(), context=context)

    @routes.delete("")
    @allow("volunteer", provisional=True)
    @routes.response(204)
    def end_all() -> None:
        """Sign out of all sessions."""
        sign_out_everywhere(actor=current(), context=context)

    return routes
