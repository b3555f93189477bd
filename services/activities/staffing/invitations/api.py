"""API routes for suggestions and invitations. A volunteer accepts by signing up."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.staffing.invitations.operations import (
    InvitationResult,
    decline_invitation,
    get_vacancy,
    invite_people,
    list_sent_invitations,
    suggest_people,
)
from services.activities.staffing.invitations.schemas import InvitationsInput, VacancyArgs
from services.activities.staffing.invitations.views import list_own_invitations
from shared.json_types import JsonDict
from shared.refusal import Conflict
from shared.web import allow, current
from shared.web.schemas import Instant


class SuggestionAnswer(Schema):
    volunteer_id = fields.String(required=True)
    number = fields.String(required=True)
    name = fields.String(required=True)
    reasons = fields.List(fields.String(), required=True)


class SuggestionsAnswer(Schema):
    items = fields.List(fields.Nested(SuggestionAnswer()), required=True)


class NotInvitedAnswer(Schema):
    volunteer_id = fields.String(required=True)
    reason = fields.String(required=True)


class InvitationResultAnswer(Schema):
    invited = fields.List(fields.String(), required=True)
    skipped = fields.List(fields.Nested(NotInvitedAnswer()), required=True)


class SentInvitationAnswer(Schema):
    """``status`` is pending, declined, signed_up or sign_up_ended."""

    invitation_id = fields.String(required=True)
    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    role_id = fields.String(required=True)
    invited_at = Instant(required=True)
    status = fields.String(required=True)


class SentInvitationsAnswer(Schema):
    items = fields.List(fields.Nested(SentInvitationAnswer()), required=True)


class OpenInvitationAnswer(Schema):
    invitation_id = fields.String(required=True)
    activity_id = fields.String(required=True)
    activity_title = fields.String(required=True)
    address = fields.String(required=True)
    shift_id = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)
    role_id = fields.String(required=True)
    role = fields.String(required=True)
    free = fields.Integer(required=True)
    note = fields.String(required=True)


class OpenInvitationsAnswer(Schema):
    items = fields.List(fields.Nested(OpenInvitationAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("invitations", __name__, url_prefix="/api/v1")

    @routes.get("/shifts/<string:shift_id>/suggestions")
    @allow("organiser")
    @routes.arguments(VacancyArgs(), location="query")
    @routes.response(200, SuggestionsAnswer())
    def list_suggestions(args: JsonDict, shift_id: str) -> JsonDict:
        """Suggest eligible and free volunteers, the most suitable first.

        The list is empty if the role is full or sign-up is closed. Access is logged.
        """
        vacancy = get_vacancy(shift_id, args["role_id"], current(), context)
        try:
            return {"items": suggest_people(vacancy, context)}
        except Conflict:
            return {"items": []}

    @routes.post("/shifts/<string:shift_id>/invitations")
    @allow("organiser")
    @routes.arguments(InvitationsInput())
    @routes.response(200, InvitationResultAnswer())
    def invite(body: JsonDict, shift_id: str) -> InvitationResult:
        """Invite volunteers. Those who cannot be invited are listed with the reason."""
        vacancy = get_vacancy(shift_id, body["role_id"], current(), context)
        return invite_people(vacancy, body["volunteer_ids"], body["note"], context=context)

    @routes.get("/shifts/<string:shift_id>/invitations")
    @allow("organiser")
    @routes.response(200, SentInvitationsAnswer())
    def list_invitations(shift_id: str) -> JsonDict:
        """List a shift's invitations and the replies."""
        return {"items": list_sent_invitations(shift_id, current(), context)}

    @routes.get("/sign-ups/invitations")
    @allow("volunteer")
    @routes.response(200, OpenInvitationsAnswer())
    def list_my_invitations() -> JsonDict:
        """List your open invitations. To accept one, sign up for its shift and role."""
        return {"items": list_own_invitations(current().volunteer_id, context)}

    @routes.post("/shifts/<string:shift_id>/invitations/decline")
    @allow("volunteer")
    @routes.response(204)
    def decline(shift_id: str) -> None:
        """Decline your invitation to this shift."""
        decline_invitation(shift_id, current().volunteer_id, context=context)

    return routes
