"""API routes for resetting a forgotten password."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.http.inputs import AskForCodeInput, OwnCodeInput
from services.volunteers.operations.accounts.recover_password import (
    recover_password,
    request_reset_code,
)
from shared.json_types import JsonDict
from shared.web import allow
from shared.web.caller import client_network


def blueprint(context: Context) -> Blueprint:
    """Build the /volunteers/forgotten-password blueprint."""
    routes = Blueprint("recovery", __name__, url_prefix="/api/v1/volunteers/forgotten-password")

    @routes.post("")
    @allow("public", secret=True)
    @routes.arguments(AskForCodeInput())
    @routes.response(204)
    def request_code(fields: JsonDict) -> None:
        """Request a reset code by SMS or email.

        The response does not reveal whether the account exists.
        """
        request_reset_code(fields["phone"], address=client_network(), context=context)

    @routes.put("")
    @allow("public", secret=True)
    @routes.arguments(OwnCodeInput())
    @routes.response(204)
    def reset_password(fields: JsonDict) -> None:
        """Reset your password with a code and sign out of all devices."""
        phone, code, new = fields["phone"], fields["code"], fields["new_password"]
        recover_password(phone, code, new, address=client_network(), context=context)

    return routes
