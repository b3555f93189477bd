"""API routes for sign-ups, their forms and responses, emergency contacts and children."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.core.programme.schemas import OptionalReason
from services.activities.core.programme.views import get_activity_for_caller, get_managed_activity
from services.activities.core.sign_ups import schemas
from services.activities.core.sign_ups import views as sign_ups_views
from services.activities.core.sign_ups.domain.questions import get_form, get_responses
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.companions import set_children_along
from services.activities.core.sign_ups.operations.decisions import Accept, Decline, accept, decline
from services.activities.core.sign_ups.operations.emergency_contacts import list_emergency_contacts
from services.activities.core.sign_ups.operations.form import (
    list_children,
    save_form,
    save_responses,
)
from services.activities.core.sign_ups.operations.moves import MoveSignUp, move_sign_up
from services.activities.core.sign_ups.operations.sign_up import sign_up
from services.activities.core.sign_ups.operations.whereabouts import (
    can_see_clash,
    get_visible_sign_up,
)
from services.activities.core.sign_ups.operations.withdrawal import Withdraw, withdraw
from services.activities.core.sign_ups.schemas import (
    DeclineInput,
    MineArgs,
    MoveInput,
    SignUpAnswer,
    SignUpInput,
    SignUpsAnswer,
    to_request,
)
from services.activities.core.sign_ups.views import get_own_sign_up
from shared.json_types import JsonDict
from shared.storage.paging import CursorPage
from shared.web import allow, current, current_or_none
from shared.web.revisions import Tagged, etag, if_match


def sign_up_blueprint(context: Context) -> Blueprint:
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
        response = sign_ups_views.serialise_sign_up(row, context=context, now=context.clock())
        return response, 201, {"Location": f"/api/v1/sign-ups/{row['_id']}"}

    @routes.get("/sign-ups/mine")
    @allow("volunteer")
    @routes.arguments(MineArgs(), location="query")
    @routes.response(200, SignUpsAnswer())
    def list_my_sign_ups(args: JsonDict) -> CursorPage[sign_ups_views.SignUpView]:
        """List your upcoming sign-ups, soonest first, or past ones."""
        return sign_ups_views.list_own_sign_ups(
            args, current().volunteer_id, context=context, now=context.clock()
        )

    @routes.get("/sign-ups/<string:sign_up_id>")
    @allow("volunteer")
    @routes.response(200, SignUpAnswer())
    def get_sign_up(sign_up_id: str) -> sign_ups_views.SignUpView:
        """Get a sign-up, as its volunteer, her guardian or coordinator, or its organiser."""
        return _serialise_for_caller(get_visible_sign_up(sign_up_id, current(), context), context)

    @routes.post("/sign-ups/<string:sign_up_id>/withdraw")
    @allow("volunteer", provisional=True)
    @routes.arguments(OptionalReason())
    @routes.response(200, SignUpAnswer())
    def cancel_sign_up(body: JsonDict, sign_up_id: str) -> sign_ups_views.SignUpView:
        """Cancel a sign-up.

        The place goes to the first person on the waitlist. Volunteers can cancel until the
        deadline; organisers can cancel on their behalf at any time, with a ``reason``.
        A family that signed up together is cancelled together.
        """
        message = Withdraw(sign_up_id, current(), body["reason"])
        row = withdraw(message, context=context)
        return _serialise_for_caller(row, context)

    # The routes below require only sign-in, as a person in charge may have no role.
    @routes.post("/sign-ups/<string:sign_up_id>/accept")
    @allow("volunteer")
    @routes.response(200, SignUpAnswer())
    def accept_sign_up(sign_up_id: str) -> sign_ups_views.SignUpView:
        """Accept an application."""
        message = Accept(sign_up_id, current())
        row = accept(message, context=context)
        return _serialise_for_caller(row, context)

    @routes.post("/sign-ups/<string:sign_up_id>/decline")
    @allow("volunteer")
    @routes.arguments(DeclineInput())
    @routes.response(200, SignUpAnswer())
    def decline_sign_up(body: JsonDict, sign_up_id: str) -> sign_ups_views.SignUpView:
        """Decline an application or remove an accepted volunteer.

        Accepting the sign-up undoes this.
        """
        message = Decline(sign_up_id, current(), body["reason"], body["again"])
        row = decline(message, context=context)
        return _serialise_for_caller(row, context)

    @routes.post("/sign-ups/<string:sign_up_id>/move")
    @allow("volunteer")
    @routes.arguments(MoveInput())
    @routes.response(200, SignUpAnswer())
    def move_volunteer(body: JsonDict, sign_up_id: str) -> sign_ups_views.SignUpView:
        """Move a volunteer to another role or shift.

        Also works after check-in. The volunteer is notified.
        """
        message = MoveSignUp(sign_up_id, current(), **body)
        row = move_sign_up(message, context=context)
        return _serialise_for_caller(row, context)

    return routes


def companion_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("children_along", __name__, url_prefix="/api/v1/sign-ups")

    @routes.post("/<string:sign_up_id>/children-along")
    @allow("volunteer")
    @routes.arguments(schemas.ChildrenAlongInput())
    @routes.response(200, SignUpAnswer())
    def note_children_along(body: JsonDict, sign_up_id: str) -> sign_ups_views.SignUpView:
        """Set how many children come along, as the volunteer or as her organiser."""
        row = set_children_along(sign_up_id, body["count"], current(), context=context)
        return _serialise_for_caller(row, context)

    return routes


def _serialise_for_caller(row: SignUp, context: Context) -> sign_ups_views.SignUpView:
    """Serialise a sign-up that may be someone else's, without a clash hidden from the caller."""
    view = sign_ups_views.serialise_sign_up(row, context=context, now=context.clock())
    clash = view["overlaps"]
    if clash and not can_see_clash(current(), row["volunteer_id"], clash, context):
        return {**view, "overlaps": None}
    return view


class ChildResponse(Schema):
    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)


class ChildList(Schema):
    items = fields.List(fields.Nested(ChildResponse()), required=True)


class EmergencyContactRow(Schema):
    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    shift_id = fields.String(required=True)
    emergency_contact = fields.Nested(
        schemas.EmergencyContactResponse(), dump_default=None, allow_none=True
    )


class EmergencyContactList(Schema):
    items = fields.List(fields.Nested(EmergencyContactRow()), required=True)


def form_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("sign_up_forms", __name__, url_prefix="/api/v1")

    def load_form(activity_id: str) -> JsonDict:
        activity = get_managed_activity(activity_id, current(), store=context.store)
        return {**get_form(activity), "commands": activity.get("commands", [])}

    def load_responses(sign_up_id: str) -> SignUp:
        return _responses(get_own_sign_up(sign_up_id, current().volunteer_id, store=context.store))

    @routes.get("/activities/<string:activity_id>/sign-up-form")
    @allow("public")
    @routes.response(200, schemas.SignUpFormResponse())
    def get_sign_up_form(activity_id: str) -> Tagged:
        """Get the questions that volunteers answer when they sign up."""
        form = get_form(get_activity_for_caller(activity_id, current_or_none(), context))
        return form, etag(form)

    @routes.put("/activities/<string:activity_id>/sign-up-form")
    @allow("volunteer")
    @routes.arguments(schemas.SignUpFormInput())
    @routes.response(200, schemas.SignUpFormResponse())
    @if_match(load_form)
    def put_sign_up_form(body: JsonDict, activity_id: str) -> Tagged:
        """Replace the sign-up form, also on later dates of the series that had the same one."""
        form = save_form(activity_id, body, current(), context=context)
        return form, etag(form)

    @routes.get("/sign-ups/<string:sign_up_id>/answers")
    @allow("volunteer")
    @routes.response(200, schemas.OwnResponses())
    def get_own_answers(sign_up_id: str) -> Tagged:
        """Get your answers and emergency contact."""
        responses = load_responses(sign_up_id)
        return responses, etag(responses)

    @routes.put("/sign-ups/<string:sign_up_id>/answers")
    @allow("volunteer")
    @routes.arguments(schemas.ResponsesInput())
    @routes.response(200, schemas.OwnResponses())
    @if_match(load_responses)
    def put_own_answers(body: JsonDict, sign_up_id: str) -> Tagged:
        """Replace your answers and emergency contact, until the shift ends.

        An answer to a removed question stays, unless you send it as "".
        """
        given = schemas.to_responses(body)
        volunteer_id = current().volunteer_id
        row = save_responses(sign_up_id, given, body.keys(), volunteer_id, context=context)
        responses = _responses(row)
        return responses, etag(responses)

    @routes.get("/sign-ups/children")
    @allow("volunteer")
    @routes.response(200, ChildList())
    def list_my_children() -> JsonDict:
        """List the children whom you can sign up with you."""
        return {"items": list_children(current(), context)}

    @routes.get("/activities/<string:activity_id>/emergency-contacts")
    @allow("volunteer")
    @routes.response(200, EmergencyContactList())
    def get_emergency_contacts(activity_id: str) -> JsonDict:
        """List emergency contacts, as the person in charge. The access is logged."""
        return {"items": list_emergency_contacts(activity_id, current(), context=context)}

    return routes


def _responses(row: SignUp) -> SignUp:
    return {**get_responses(row), "commands": row.get("commands", [])}
