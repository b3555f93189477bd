"""Build a sign-in request from the HTTP request, for the pages and the API."""

from services.volunteers.core.accounts.operations.password_sign_in import SignInRequest
from shared.json_types import JsonDict
from shared.web import current_or_none
from shared.web.caller import client_network, device


def build_sign_in_request(credentials: JsonDict) -> SignInRequest:
    """Add the current request's address, device and session to the submitted credentials."""
    caller = current_or_none()
    session_id = caller.session_id if caller else ""
    return SignInRequest(
        **credentials, address=client_network(), device=device(), session_id=session_id
    )
