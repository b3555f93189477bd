"""API routes to create, list, cancel, accept, decline and move sign-ups."""

from typing import Any

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.http.inputs import (
    DeclineInput,
    MineArgs,
    MoveInput,
    OptionalReason,
)
from services.activities.http.responses import SignUpAnswer, SignUpsAnswer
from services.activities.http.sign_up_schemas import SignUpInput, to_request
from services.activities.operations.sign_ups.decide_sign_up import Accept, Decline, accept, decline
from services.activities.operations.sign_ups.move_sign_up import MoveSignUp, move_sign_up
from services.activities.operations.sign_ups.sign_up import sign_up
from services.activities.operations.sign_ups.withdraw import Withdraw, withdraw
from services.activities.views import sign_ups as views
from shared.json_types import JsonDict
from shared.paging import CursorPage
from shared.web import allow, current


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("sign_ups", __name__, url_prefix="/api/v1")

    @routes.post("/shifts/<string:shift_id>/sign-ups")
    @allow("volunteer", provisional=True)
    @routes.arguments(SignUpInput())
    @routes.response(201, SignUpAnswer())
    def create_sign_up(body: JsonDict, shift_id: str) -> Any:
        """Sign up for a shift.

        The status is accepted, waitlisted, or applied if the organiser selects volunteers.
        """
        message = to_request(body, shift_id, context)
        row = sign_up(message, context=context)
        response = views.serialise_sign_up(row, context=context, now=context.clock())
        return response, 201, {"Location": f"/api/v1/sign-ups/{row['_id']}"}

    @routes.get("/sign-ups/mine")
    @allow("volunteer")
    @routes.arguments(MineArgs(), location="query")
    @routes.response(200, SignUpsAnswer())
    def list_my_sign_ups(args: JsonDict) -> CursorPage[views.SignUpView]:
        """List your upcoming sign-ups, soonest first, or past ones."""
        return views.list_own_sign_ups(
            args, current().volunteer_id, context=context, now=context.clock()
        )

    @routes.get("/sign-ups/<string:sign_up_id>")
    @allow("volunteer")
    @routes.response(200, SignUpAnswer())
    def get_sign_up(sign_up_id: str) -> views.SignUpView:
        """Get a sign-up, as its volunteer or organiser."""
        return views.get_sign_up_view(sign_up_id, current(), context=context, now=context.clock())

    @routes.post("/sign-ups/<string:sign_up_id>/withdraw")
    @allow("volunteer", provisional=True)
    @routes.arguments(OptionalReason())
    @routes.response(200, SignUpAnswer())
    def cancel_sign_up(body: JsonDict, sign_up_id: str) -> views.SignUpView:
        """Cancel a sign-up.

        The place goes to the first person on the waitlist. Volunteers can cancel until the
        deadline; organisers can cancel on their behalf at any time, with a ``reason``.
        A family that signed up together is cancelled together.
        """
        message = Withdraw(sign_up_id, current(), body["reason"])
        row = withdraw(message, context=context)
        return views.serialise_sign_up(row, context=context, now=context.clock())

    # The routes below require only sign-in, as a person in charge may have no role.
    @routes.post("/sign-ups/<string:sign_up_id>/accept")
    @allow("volunteer")
    @routes.response(200, SignUpAnswer())
    def accept_sign_up(sign_up_id: str) -> views.SignUpView:
        """Accept an application."""
        message = Accept(sign_up_id, current())
        row = accept(message, context=context)
        return views.serialise_sign_up(row, context=context, now=context.clock())

    @routes.post("/sign-ups/<string:sign_up_id>/decline")
    @allow("volunteer")
    @routes.arguments(DeclineInput())
    @routes.response(200, SignUpAnswer())
    def decline_sign_up(body: JsonDict, sign_up_id: str) -> views.SignUpView:
        """Decline an application or remove an accepted volunteer.

        Accepting the sign-up undoes this.
        """
        message = Decline(sign_up_id, current(), body["reason"], body["again"])
        row = decline(message, context=context)
        return views.serialise_sign_up(row, context=context, now=context.clock())

    @routes.post("/sign-ups/<string:sign_up_id>/move")
    @allow("volunteer")
    @routes.arguments(MoveInput())
    @routes.response(200, SignUpAnswer())
    def move_volunteer(body: JsonDict, sign_up_id: str) -> views.SignUpView:
        """Move a volunteer to another role or shift.

        Also works after check-in. The volunteer is notified.
        """
        message = MoveSignUp(sign_up_id, current(), **body)
        row = move_sign_up(message, context=context)
        return views.serialise_sign_up(row, context=context, now=context.clock())

    return routes
