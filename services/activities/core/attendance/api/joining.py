"""API routes for joining a shift at its door, and for the organiser's list of those who did."""

from typing import Any, get_args

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate, validates_schema

from services.activities.context import Context
from services.activities.core.attendance.domain.tickets import DoorTicket
from services.activities.core.attendance.operations.arrival_list import list_arrivals_at_door
from services.activities.core.attendance.operations.arrivals import record_not_here, set_joining
from services.activities.core.attendance.operations.digit_search import find_shift_by_digits
from services.activities.core.attendance.operations.joining import note_departure
from services.activities.core.attendance.operations.proofs import get_check_in_codes
from services.activities.core.attendance.schemas import Digits, JoiningInput, Token
from services.activities.core.attendance.web import join_with_ticket
from services.activities.core.programme.domain.records import required
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.arrivals import ArrivalState, arrival_state
from services.activities.core.sign_ups.domain.eligibility import allows_joining
from services.activities.core.sign_ups.domain.records import SignUp, WaitReason
from shared.json_types import JsonDict
from shared.refusal import Invalid, Refusal
from shared.web import allow, current
from shared.web.schemas import Input, Instant, YesNo


class TokenOrDigits(Invalid):
    zh = "请提交 token 或 digits，只能选一项。"
    en = "Send either token or digits."


class JoinWithCodeInput(JoiningInput):
    """The shift's ``token`` or ``digits``, and whatever its sign-up form asks."""

    token = Token(validate=validate.Length(1, 500))
    digits = Digits(max=20)
    leaving = YesNo(
        load_default=False,
        metadata={"description": "The caller is still waiting, and records that she leaves."},
    )

    @validates_schema
    def _require_one_code(self, data: JsonDict, **_: Any) -> None:
        if ("token" in data) == ("digits" in data):
            raise TokenOrDigits(field="token")


class JoiningSwitchInput(Input):
    """Whether volunteers without a place may join at the door."""

    allowed = YesNo(required=True)


class JoiningSwitchAnswer(Schema):
    """Whether volunteers without a place may join at the door."""

    allowed = fields.Boolean(required=True)


class DoorArrivalAnswer(Schema):
    """A sign-up that was made at the door. ``waits_for`` is why it was not accepted at once."""

    sign_up_id = fields.String(required=True)
    state = fields.String(required=True, validate=validate.OneOf(get_args(ArrivalState)))
    arrived_at = Instant(required=True)
    left_at = Instant(required=True, allow_none=True)
    waits_for = fields.String(
        required=True, allow_none=True, validate=validate.OneOf(get_args(WaitReason))
    )


class NamedDoorArrivalAnswer(DoorArrivalAnswer):
    """A sign-up that was made at the door, with its volunteer."""

    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    listed_volunteer_id = fields.String(
        required=True,
        allow_none=True,
        metadata={
            "description": "A profile without an account that has a place in this shift, and her "
            "name and phone. Answer with `POST /sign-ups/{sign_up_id}/listed-match`."
        },
    )


class DoorArrivalsAnswer(JoiningSwitchAnswer):
    """The people who joined a shift at the door, earliest first."""

    arrivals = fields.List(fields.Nested(NamedDoorArrivalAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Blueprint("joining", __name__, url_prefix="/api/v1")

    @routes.post("/check-ins/join")
    @allow("volunteer", provisional=True)
    @routes.arguments(JoinWithCodeInput())
    @routes.response(200, DoorArrivalAnswer())
    def join_at_door(body: JsonDict) -> JsonDict:
        """Join a shift in which the caller has no place.

        With the QR token she is checked in at once, if a place is free and needs no approval.
        Otherwise she waits until an organiser accepts the sign-up, and is then checked in from
        ``arrived_at``.
        """
        volunteer_id = current().volunteer_id
        try:
            ticket = _read_code(body, context)
        except Refusal:
            # The code has changed since the first attempt of this request, which succeeded.
            row = context.store.sign_ups.get_by_current_command(volunteer_id)
            if row and arrival_state(row):
                return _serialise(row)
            raise
        if body["leaving"]:
            return _serialise(note_departure(ticket, volunteer_id, context=context))
        return _serialise(join_with_ticket(ticket, body, context))

    @routes.get("/shifts/<string:shift_id>/arrivals")
    @allow("volunteer")
    @routes.response(200, DoorArrivalsAnswer())
    def list_door_arrivals(shift_id: str) -> JsonDict:
        """List the people who joined at the door. For the activity's organisers."""
        activity = get_managed_activity_by_shift(shift_id, current(), context.store)
        arrivals = list_arrivals_at_door([shift_id], context)
        return {"allowed": allows_joining(activity), "arrivals": arrivals}

    @routes.post("/sign-ups/<string:sign_up_id>/not-here")
    @allow("volunteer")
    @routes.response(200, DoorArrivalAnswer())
    def turn_away_arrival(sign_up_id: str) -> JsonDict:
        """Decline somebody who joined at the door but is not there, and void her attendance."""
        return _serialise(record_not_here(sign_up_id, current(), context=context))

    @routes.post("/activities/<string:activity_id>/joining")
    @allow("volunteer")
    @routes.arguments(JoiningSwitchInput())
    @routes.response(200, JoiningSwitchAnswer())
    def switch_joining(body: JsonDict, activity_id: str) -> JsonDict:
        """Turn joining at the door on or off. It is always off at a shelter."""
        set_joining(activity_id, current(), is_allowed=body["allowed"], context=context)
        return {"allowed": allows_joining(context.store.activities.require(activity_id))}

    return routes


def _read_code(body: JsonDict, context: Context) -> DoorTicket:
    if "digits" in body:
        return find_shift_by_digits(body["digits"], current().volunteer_id, context=context)
    now = context.clock()
    code = get_check_in_codes(context.settings).read_token(body["token"], now)
    return DoorTicket(code.shift_id, now, "qr", code.screen)


def _serialise(row: SignUp) -> JsonDict:
    arrival = required(row["arrival"])
    return {
        "sign_up_id": row["_id"],
        "state": arrival_state(row),
        "arrived_at": arrival["at"],
        "left_at": arrival.get("left_at"),
        "waits_for": arrival["waits_for"],
    }
