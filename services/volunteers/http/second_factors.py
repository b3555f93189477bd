"""API routes for two-step verification (TOTP)."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.http.inputs import OneTimeCodeInput, PasswordAgainInput
from services.volunteers.http.responses import SecondFactorAnswer
from services.volunteers.operations.accounts.set_second_factor import (
    reset_second_factor,
    set_second_factor,
    start_second_factor_setup,
    turn_off_second_factor,
)
from shared.json_types import JsonDict
from shared.web import allow, current


def blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers/me/second-factor and /volunteers/{id}/second-factor."""
    routes = Blueprint("second_factors", __name__, url_prefix="/api/v1/volunteers")

    @routes.post("/me/second-factor")
    @allow("volunteer", secret=True)
    @routes.arguments(PasswordAgainInput())
    @routes.response(201, SecondFactorAnswer())
    def start_setup(fields: JsonDict) -> JsonDict:
        """Generate an authenticator secret for two-step verification."""
        password = fields.get("password")
        secret, uri = start_second_factor_setup(password, actor=current(), context=context)
        return {"secret": secret, "address": uri}

    @routes.put("/me/second-factor")
    @allow("volunteer", secret=True)
    @routes.arguments(OneTimeCodeInput())
    @routes.response(204)
    def confirm(fields: JsonDict) -> None:
        """Turn on two-step verification by confirming a code."""
        set_second_factor(fields["one_time_code"], actor=current(), context=context)

    @routes.delete("/me/second-factor")
    @allow("volunteer", secret=True)
    @routes.arguments(PasswordAgainInput())
    @routes.response(204)
    def turn_off(fields: JsonDict) -> None:
        """Turn off two-step verification."""
        password = fields.get("password")
        turn_off_second_factor(password, actor=current(), context=context)

    @routes.delete("/<string:volunteer_id>/second-factor")
    @allow("coordinator")
    @routes.response(204)
    def reset_for_volunteer(volunteer_id: str) -> None:
        """Reset a volunteer's two-step verification and notify them."""
        reset_second_factor(volunteer_id, actor=current(), context=context)

    return routes
