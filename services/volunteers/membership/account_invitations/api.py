"""API routes for a listed woman's invitation. Its token and PIN travel only in bodies."""

from typing import get_args

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.people.operations import view_volunteer_again
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.account_invitations import operations
from services.volunteers.membership.account_invitations.domain import Status
from services.volunteers.membership.account_invitations.schemas import AccountInvitationInput
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Instant


class AccountInvitationLink(Schema):
    """A new invitation, which cannot be read again. Send the link, and tell the PIN by voice."""

    url = fields.String()
    pin = fields.String()
    expires_at = Instant()


class AccountInvitation(Schema):
    """A person's latest invitation. It is ``locked`` after five wrong PINs."""

    status = fields.String(validate=validate.OneOf(get_args(Status)))
    invited_by = fields.String(allow_none=True)
    created_at = Instant(allow_none=True)
    expires_at = Instant(allow_none=True)
    used_at = Instant(allow_none=True)
    can_invite = fields.Boolean()
    can_withdraw = fields.Boolean()


class InvitedVolunteer(Schema):
    """The account, which signs in with this number and the new password."""

    volunteer_id = fields.String(attribute="_id")
    number = fields.String()


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("account_invitations", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/<string:volunteer_id>/invitation")
    @allow("coordinator")
    @routes.response(200, AccountInvitation())
    def get_account_invitation(volunteer_id: str) -> operations.InvitationState:
        """Get the state of a person's invitation to sign in. Access is logged."""
        person = view_volunteer_again(volunteer_id, actor=current(), context=context)
        return operations.describe_invitation(person, context)

    @routes.post("/<string:volunteer_id>/invitation")
    @allow("coordinator", secret=True)
    @routes.response(201, AccountInvitationLink())
    def create_account_invitation(volunteer_id: str) -> JsonDict:
        """Invite an adult who has no account to set a password. An earlier invitation ends."""
        return operations.invite(volunteer_id, actor=current(), context=context)._asdict()

    @routes.delete("/<string:volunteer_id>/invitation")
    @allow("coordinator")
    @routes.response(204)
    def withdraw_account_invitation(volunteer_id: str) -> None:
        """Withdraw an invitation. If it was used, the unconfirmed password and its sessions end."""
        operations.withdraw_invitation(volunteer_id, actor=current(), context=context)

    @routes.post("/invitations/accept")
    @allow("public", secret=True)
    @routes.arguments(AccountInvitationInput())
    @routes.response(200, InvitedVolunteer())
    def accept_account_invitation(body: JsonDict) -> Volunteer:
        """Set the password of the invited record. The account is provisional until confirmed."""
        return operations.accept_invitation(**body, context=context)

    return routes
