"""API routes with which an organiser decides on the people at a shift's door."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.activities.context import Context
from services.activities.core.attendance.operations.accept_all import accept_arrivals
from services.activities.core.attendance.operations.listed_places import answer_listed_match
from services.activities.core.attendance.schemas import AcceptArrivalsInput, ListedMatchInput
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language


class RefusedArrivalAnswer(Schema):
    """Somebody who could not be accepted, and why."""

    name = fields.String(required=True)
    problem = fields.String(required=True)
    reason = fields.String(required=True)


class AcceptedArrivalsAnswer(Schema):
    """The result of accepting several people at the door."""

    accepted = fields.Integer(required=True)
    refused = fields.List(fields.Nested(RefusedArrivalAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Blueprint("arrivals", __name__, url_prefix="/api/v1")

    @routes.post("/shifts/<string:shift_id>/arrivals/accept")
    @allow("volunteer")
    @routes.arguments(AcceptArrivalsInput())
    @routes.response(200, AcceptedArrivalsAnswer())
    def accept_door_arrivals(body: JsonDict, shift_id: str) -> JsonDict:
        """Accept several people who wait at the door. One refusal does not stop the others."""
        result = accept_arrivals(shift_id, body["sign_up_ids"], current(), context=context)
        refused = [
            {"name": name, "problem": error.problem_type, "reason": error.text(language())}
            for name, error in result.refused
        ]
        return {"accepted": result.accepted, "refused": refused}

    @routes.post("/sign-ups/<string:sign_up_id>/listed-match")
    @allow("volunteer")
    @routes.arguments(ListedMatchInput())
    @routes.response(204)
    def answer_door_match(body: JsonDict, sign_up_id: str) -> None:
        """Say whether somebody at the door is the listed person who has her name and phone.

        She is accepted either way. If she is the same person, she takes over the place and the
        check-in of the listed record, whose sign-up is withdrawn. The profiles are not merged.
        Null undoes that and asks again; she stays checked in.
        """
        answer_listed_match(sign_up_id, current(), is_same=body["same"], context=context)

    return routes
