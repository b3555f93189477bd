"""API routes for check-in codes, check-in, check-out, roll call and attendance corrections."""

from functools import lru_cache
from threading import Lock

import segno
from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.core.attendance import schemas
from services.activities.core.attendance.domain.corrections import Correction
from services.activities.core.attendance.domain.records import CheckInView, CheckOutView
from services.activities.core.attendance.domain.roll_call import RollCallEntry
from services.activities.core.attendance.operations.codes import show_code
from services.activities.core.attendance.operations.corrections import correct_attendance
from services.activities.core.attendance.operations.roll_call import Roll, call_roll
from services.activities.core.attendance.web import record_claim
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.problems import language

_QR_LOCK = Lock()


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("check_ins", __name__, url_prefix="/api/v1")

    @routes.post("/check-ins")
    @allow("volunteer", provisional=True)
    @routes.arguments(schemas.ClaimInput())
    @routes.response(200, schemas.PresenceAnswer())
    def create_check_in(body: JsonDict) -> CheckInView:
        """Check in with a QR token, a six-digit code or a location."""
        return record_claim(body, "in", context)

    @routes.post("/check-outs")
    @allow("volunteer", provisional=True)
    @routes.arguments(schemas.ClaimInput())
    @routes.response(200, schemas.AttendanceAnswer())
    def create_check_out(body: JsonDict) -> CheckInView:
        """Check out. Hours are credited automatically."""
        return record_claim(body, "out", context)

    # The routes below require only sign-in, as a person in charge may have no role.
    @routes.get("/shifts/<string:shift_id>/code")
    @allow("volunteer")
    @routes.response(200, schemas.CodeAnswer())
    def get_check_in_code(shift_id: str) -> JsonDict:
        """Get a shift's current check-in code.

        For the activity's organisers. The code changes at ``next_at``.
        """
        current_code = show_code(shift_id, current(), context=context)
        with _QR_LOCK:  # all screens ask at the same moment; the first renders for the others
            return {**current_code, "svg": _render_qr_svg(current_code["url"])}

    @routes.post("/shifts/<string:shift_id>/roll-call")
    @allow("volunteer")
    @routes.arguments(schemas.RollInput())
    @routes.response(200, schemas.RollAnswer())
    def submit_roll_call(body: JsonDict, shift_id: str) -> JsonDict:
        """Check up to 500 people in or out, with an outcome for each."""
        calls = [RollCallEntry(**row) for row in body["rows"]]
        outcomes = call_roll(Roll(shift_id, calls, current()), context=context)
        return schemas.serialise_roll_call(outcomes, language())

    @routes.post("/attendances/<string:attendance_id>/correct")
    @allow("volunteer")
    @routes.arguments(schemas.CorrectionInput())
    @routes.response(200, schemas.AttendanceAnswer())
    @routes.alt_response(412)
    def submit_correction(body: JsonDict, attendance_id: str) -> CheckOutView:
        """Correct or void an attendance, as its organiser."""
        return correct_attendance(attendance_id, Correction(**body), current(), context=context)

    return routes


@lru_cache(maxsize=64)
def _render_qr_svg(url: str) -> str:
    """Render the QR code with large modules and high contrast, for old phones and projectors."""
    return str(segno.make(url, error="m", micro=False).svg_inline(scale=8, border=4, light="white"))
