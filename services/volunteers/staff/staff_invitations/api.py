"""API routes for invitations. A token travels only in bodies, never in a path."""

from typing import get_args

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.accounts.schemas import Secret
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.registration.operations.staff import StaffDetails
from services.volunteers.core.registration.schemas import StaffInput
from services.volunteers.core.roles.api import RoleAnswer
from services.volunteers.staff.staff_invitations import operations
from services.volunteers.staff.staff_invitations.domain import Status
from services.volunteers.staff.staff_invitations.schemas import StaffInvitationInput
from services.volunteers.staff.staff_invitations.views import InvitationRow, list_invitations
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Input, Instant


class StaffInvitationToken(Input):
    """The ``token`` parameter of an invitation's link."""

    token = Secret(required=True)


class InvitedRegistration(StaffInvitationToken, StaffInput):
    """A new colleague. Birth date and sex are needed only without an ID number."""


class StaffInvitationLink(Schema):
    """A new invitation. Its link cannot be read again."""

    invitation_id = fields.String()
    url = fields.String()
    expires_at = Instant()


class StaffInvitation(Schema):
    """An invitation. It is ``void`` for good once its inviter cannot grant the role there."""

    invitation_id = fields.String()
    role = fields.String()
    organisation_id = fields.String()
    status = fields.String(validate=validate.OneOf(get_args(Status)))
    invited_by = fields.String()
    created_at = Instant()
    expires_at = Instant()
    ended_by = fields.String(allow_none=True, metadata={"description": "Who used or revoked it."})
    ended_at = Instant(allow_none=True)


class StaffInvitations(Schema):
    """The latest 200 invitations in the caller's scope, newest first."""

    items = fields.List(fields.Nested(StaffInvitation()))


class InvitedColleague(Schema):
    """The account that has the role from its next access token."""

    volunteer_id = fields.String(attribute="_id")
    number = fields.String()
    roles = fields.List(fields.Nested(RoleAnswer()), attribute="grants")


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/grants/invitations."""
    routes = Blueprint("staff_invitations", __name__, url_prefix="/api/v1/grants/invitations")

    @routes.get("")
    @allow("coordinator")
    @routes.response(200, StaffInvitations())
    def list_staff_invitations() -> dict[str, list[InvitationRow]]:
        """List the invitations in your scope, with their status."""
        return {"items": list_invitations(current(), context=context)}

    @routes.post("")
    @allow("coordinator", secret=True)
    @routes.arguments(StaffInvitationInput())
    @routes.response(201, StaffInvitationLink())
    def create_staff_invitation(body: JsonDict) -> JsonDict:
        """Create a single-use link to a role that you could assign. It is valid for seven days."""
        invitation, url = operations.invite(**body, actor=current(), context=context)
        return {
            "invitation_id": invitation["_id"],
            "url": url,
            "expires_at": invitation["expires_at"],
        }

    @routes.delete("/<string:invitation_id>")
    @allow("coordinator")
    @routes.response(204)
    def revoke_staff_invitation(invitation_id: str) -> None:
        """Revoke an invitation that has not been used."""
        operations.revoke_invitation(invitation_id, actor=current(), context=context)

    @routes.post("/accept")
    @allow("volunteer", secret=True)
    @routes.arguments(StaffInvitationToken())
    @routes.response(200, InvitedColleague())
    def accept_staff_invitation(body: JsonDict) -> Volunteer:
        """Accept an invitation with your account."""
        return operations.accept_invitation(body["token"], actor=current(), context=context)

    @routes.post("/register")
    @allow("public", secret=True)
    @routes.arguments(InvitedRegistration())
    @routes.response(201, InvitedColleague())
    def register_invited_colleague(body: JsonDict) -> Volunteer:
        """Accept an invitation with a new account."""
        token = body.pop("token")
        details = StaffDetails(**body, language=language())
        return operations.register_by_invitation(token, details, context=context)

    return routes
