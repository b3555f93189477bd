"""The API route that reminds an organisation to record its hours."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.reporting.outstanding.operations import remind_to_record
from shared.json_types import JsonDict
from shared.office.outstanding.schemas import OutstandingArgs
from shared.web import allow, current


class RecordingReminder(Schema):
    """The day's reminder, whether this request sent it or an earlier one did."""

    reminded_on = fields.Date()


def blueprint(context: Context) -> Blueprint:
    """Build the route /api/v1/hours/reminders."""
    routes = Blueprint(
        "recording_reminders",
        __name__,
        url_prefix="/api/v1/hours/reminders",
        description="Reminders to record hours",
    )

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(OutstandingArgs())
    @routes.response(200, RecordingReminder())
    def remind_organisation(body: dict[str, Any]) -> JsonDict:
        """Remind a lower organisation's coordinators to record a period, at most once a day."""
        remind_to_record(**body, by=current(), context=context)
        return {"reminded_on": context.today}

    return routes
