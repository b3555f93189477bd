"""API routes for sign-up forms, responses, emergency contacts and a guardian's children."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.domain.questions import get_form
from services.activities.domain.records import SignUp
from services.activities.http import sign_up_schemas as schemas
from services.activities.operations.rosters.emergency_contacts import list_emergency_contacts
from services.activities.operations.sign_ups.children import list_children
from services.activities.operations.sign_ups.edit_form import save_form, save_responses
from services.activities.views.activities import get_visible_activity
from services.activities.views.activity_details import get_own_sign_up
from services.activities.views.managed_activity import get_managed_activity
from shared.json_types import JsonDict
from shared.web import allow, current, current_or_none
from shared.web.revisions import Tagged, etag, if_match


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


def blueprint(context: Context) -> Blueprint:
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
        form = get_form(get_visible_activity(activity_id, current_or_none(), store=context.store))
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
        """Replace your answers and emergency contact, until the shift ends."""
        given, volunteer_id = schemas.to_responses(body), current().volunteer_id
        responses = _responses(save_responses(sign_up_id, given, volunteer_id, context=context))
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
    return {
        "answers": row.get("answers", []),
        "emergency_contact": row.get("emergency_contact"),
        "commands": row.get("commands", []),
    }
