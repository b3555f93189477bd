"""The route at which nginx asks whether an API key has ended, before it passes a request on.

The other services learn of a revocation by an event, which waits while a worker or the broker is
down. nginx keeps this route internal.
"""

from flask import Blueprint, Response, request

from services.volunteers.context import Context
from services.volunteers.staff.api_keys.operations import has_key_ended
from shared.security.api_keys import ENDED_HEADER, ID_HEADER


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("key_status", __name__)

    @routes.get("/volunteers/key-status")
    def get_key_status() -> Response:
        has_ended = has_key_ended(request.headers.get(ID_HEADER, ""), context=context)
        return Response(status=204, headers={ENDED_HEADER: "yes"} if has_ended else {})

    return routes
