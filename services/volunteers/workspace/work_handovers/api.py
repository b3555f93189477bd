"""API routes for hand-overs. A token travels only in bodies, never in a path."""

from typing import get_args

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.registration.operations.staff import StaffDetails
from services.volunteers.staff.staff_invitations.api import InvitedRegistration
from services.volunteers.workspace.work_handovers.domain import Status, WorkHandover
from services.volunteers.workspace.work_handovers.operations import answers, sending
from services.volunteers.workspace.work_handovers.schemas import WorkHandoverAcceptance, parts_field
from services.volunteers.workspace.work_handovers.views import build_link, list_handovers
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant


class WorkHandoverInput(Input):
    """A hand-over of the caller's work or, by a superior, of ``predecessor_id``'s."""

    predecessor_id = Id()
    successor_id = Id(metadata={"description": "Leave it out to get a link for a new colleague."})
    parts = parts_field()


class HandedOverRole(Schema):
    role = fields.String()
    organisation_id = fields.String()


class WorkHandoverAnswer(Schema):
    """A hand-over. An ``open`` one awaits the successor, and an ``accepted`` one an approver."""

    hand_over_id = fields.String()
    status = fields.String(validate=validate.OneOf(get_args(Status)))
    sent_by = fields.String()
    predecessor_id = fields.String()
    successor_id = fields.String(allow_none=True)
    parts = fields.List(fields.String())
    roles = fields.List(fields.Nested(HandedOverRole()))
    expires_at = Instant()


class SentWorkHandover(WorkHandoverAnswer):
    """A new hand-over, with its link if it names no successor."""

    url = fields.String(allow_none=True)


class WorkHandovers(Schema):
    """The hand-overs of the last seven days, newest first."""

    items = fields.List(fields.Nested(WorkHandoverAnswer()))


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/grants/hand-overs."""
    routes = Blueprint("work_handovers", __name__, url_prefix="/api/v1/grants/hand-overs")

    @routes.get("")
    @allow("volunteer")
    @routes.response(200, WorkHandovers())
    def list_work_handovers() -> JsonDict:
        """List the hand-overs that you are part of, or whose roles you could grant."""
        handovers = list_handovers(current(), context=context)
        return {"items": [_serialise(handover, context) for handover in handovers]}

    @routes.post("")
    @allow("coordinator", secret=True)
    @routes.arguments(WorkHandoverInput())
    @routes.response(201, SentWorkHandover())
    def send_work_handover(body: JsonDict) -> JsonDict:
        """Ask a successor to take over a cadre's work. Nothing changes until she accepts."""
        handover = sending.send_handover(**body, actor=current(), context=context)
        return _serialise(handover, context) | {"url": build_link(handover, current(), context)}

    @routes.delete("/<string:hand_over_id>")
    @allow("coordinator")
    @routes.response(204)
    def withdraw_work_handover(hand_over_id: str) -> None:
        """Withdraw a hand-over that is not completed."""
        sending.withdraw_handover(hand_over_id, actor=current(), context=context)

    @routes.post("/<string:hand_over_id>/approve")
    @allow("administrator")
    @routes.response(200, WorkHandoverAnswer())
    def approve_work_handover(hand_over_id: str) -> JsonDict:
        """Complete a hand-over that was accepted by link, or whose sender cannot grant it."""
        handover = sending.approve_handover(hand_over_id, actor=current(), context=context)
        return _serialise(handover, context)

    @routes.post("/<string:hand_over_id>/decline")
    @allow("volunteer")
    @routes.response(204)
    def decline_work_handover(hand_over_id: str) -> None:
        """Decline to be the successor."""
        answers.decline_handover(hand_over_id, actor=current(), context=context)

    @routes.post("/accept")
    @allow("volunteer", secret=True)
    @routes.arguments(WorkHandoverAcceptance())
    @routes.response(200, WorkHandoverAnswer())
    def accept_work_handover(body: JsonDict) -> JsonDict:
        """Accept a hand-over with your account. Its roles work from your next access token."""
        handover = answers.accept_handover(**body, actor=current(), context=context)
        return _serialise(handover, context)

    @routes.post("/register")
    @allow("public", secret=True)
    @routes.arguments(InvitedRegistration())
    @routes.response(201, WorkHandoverAnswer())
    def register_successor(body: JsonDict) -> JsonDict:
        """Accept a hand-over's link with a new account."""
        token = body.pop("token")
        details = StaffDetails(**body, language=language())
        return _serialise(answers.register_successor(token, details, context=context), context)

    return routes


def _serialise(handover: WorkHandover, context: Context) -> JsonDict:
    return {
        **handover.terms,
        "hand_over_id": handover.id,
        "status": handover.status(context.clock()),
        "sent_by": handover.sender["_id"],
        "expires_at": handover.invitation["expires_at"],
    }
