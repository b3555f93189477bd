"""Codes, check-in, check-out, roll call and corrections."""

from typing import Any

import segno
from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.domain.corrections import Correction
from services.activities.domain.location import Point
from services.activities.domain.roll import Call
from services.activities.http import presence_answers as answers
from services.activities.http import presence_schemas as schemas
from services.activities.operations.presence.call_roll import Roll, call_roll
from services.activities.operations.presence.check_in import check_in
from services.activities.operations.presence.check_out import check_out
from services.activities.operations.presence.correct_attendance import correct_attendance
from services.activities.operations.presence.prove_presence import Claim
from services.activities.operations.presence.show_code import show_code
from shared.web import allow, current
from shared.web.problems import language

Plain = dict[str, Any]


def blueprint(context: Context) -> Blueprint:
    """The routes of presence."""
    routes = Blueprint("check_ins", __name__, url_prefix="/api/v1")
    _for_volunteers(routes, context)
    _for_organisers(routes, context)
    return routes


def _for_volunteers(routes: Blueprint, context: Context) -> None:
    @routes.post("/check-ins")
    @allow("volunteer", provisional=True)
    @routes.arguments(schemas.ClaimInput())
    @routes.response(200, answers.PresenceAnswer())
    def come(body: Plain) -> Plain:
        """Check in with a scanned token, typed digits or a location."""
        return check_in(claim_of(body), context=context)

    @routes.post("/check-outs")
    @allow("volunteer", provisional=True)
    @routes.arguments(schemas.ClaimInput())
    @routes.response(200, answers.AttendanceAnswer())
    def go(body: Plain) -> Plain:
        """Check out the same way; the hours follow by themselves."""
        return check_out(claim_of(body), context=context)


def _for_organisers(routes: Blueprint, context: Context) -> None:
    """Open to all who are signed in: a person in charge need not have an organiser's role."""

    @routes.get("/shifts/<string:shift_id>/code")
    @allow("volunteer")
    @routes.response(200, answers.CodeAnswer())
    def code(shift_id: str) -> Plain:
        """The code to show now, for those who run the activity; the next is at ``next_at``."""
        shown = show_code(shift_id, current(), context=context)
        return {**shown, "svg": _svg(shown["url"])}

    @routes.post("/shifts/<string:shift_id>/roll-call")
    @allow("volunteer")
    @routes.arguments(schemas.RollInput())
    @routes.response(200, answers.RollAnswer())
    def roll(body: Plain, shift_id: str) -> Plain:
        """Check up to 500 people in or out; each has an outcome of her own."""
        calls = [Call(**row) for row in body["rows"]]
        outcomes = call_roll(Roll(shift_id, calls, current()), context=context)
        return answers.roll_answer(outcomes, language())

    @routes.post("/attendances/<string:attendance_id>/correct")
    @allow("volunteer")
    @routes.arguments(schemas.CorrectionInput())
    @routes.response(200, answers.AttendanceAnswer())
    def correct(body: Plain, attendance_id: str) -> Plain:
        """Other times, or ``void``, with a reason; by those who run the activity."""
        return correct_attendance(attendance_id, Correction(**body), current(), context=context)


def claim_of(body: Plain) -> Claim:
    """Build the caller's claim from a loaded ``ClaimInput``."""
    where = {name: body.pop(name, None) for name in ("latitude", "longitude")}
    phone = None if where["latitude"] is None else Point(where["latitude"], where["longitude"])
    who = current()
    return Claim(volunteer_id=who.volunteer_id, phone=phone, by=who, **body)


def _svg(url: str) -> str:
    """The QR picture: large modules and high contrast, for old phones and projectors."""
    return str(segno.make(url, error="m", micro=False).svg_inline(scale=8, border=4, light="white"))
