"""API routes for the duty sheet of a month, and for its attendance."""

from flask import Response
from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.past.back_entries.api import AttendanceToRecord, serialise_sheet
from services.activities.staffing.duties.api.duties import PREFIX
from services.activities.staffing.duties.domain.pattern import parse_month
from services.activities.staffing.duties.operations.attendance import open_attendance
from services.activities.staffing.duties.operations.sheets import set_named
from services.activities.staffing.duties.schemas import DutySheetNameInput
from services.activities.staffing.duties.web import picture_response
from shared.json_types import JsonDict
from shared.web import allow, current, sends


def blueprint(context: Context) -> Blueprint:
    prefix = f"{PREFIX}/<string:duty_id>/months/<string:month>"
    routes = Blueprint("duty_sheets", __name__, url_prefix=prefix)

    @routes.get("/sheet.png")
    @allow("organiser")
    @sends(routes, "image/png")
    def get_duty_sheet_picture(duty_id: str, month: str) -> Response:
        """Download the month's confirmed names as a picture. The read is logged."""
        return picture_response(duty_id, parse_month(month), context)

    @routes.get("/attendance")
    @allow("organiser")
    @routes.response(200, AttendanceToRecord())
    def get_duty_attendance(duty_id: str, month: str) -> JsonDict:
        """Get what is recorded for the month, and which places wait. The read is logged."""
        _, sheet = open_attendance(duty_id, parse_month(month), current(), context=context)
        return serialise_sheet(sheet)

    @routes.post("/sheet-names")
    @allow("organiser")
    @routes.arguments(DutySheetNameInput())
    @routes.response(204)
    def set_duty_sheet_name(body: JsonDict, duty_id: str, month: str) -> None:
        """Leave a person's name off shared lists. Only she or her coordinator ends that."""
        set_named(duty_id, parse_month(month), by=current(), context=context, **body)

    return routes
