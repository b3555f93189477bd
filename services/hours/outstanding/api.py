"""The API route that reminds an organisation to record its hours."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.outstanding.operations import remind_to_record
from shared.json_types import JsonDict
from shared.office.outstanding.schemas import OutstandingArgs
from shared.web import allow, current


class RecordingReminder(Schema):
    """The result of a reminder."""

    is_new = fields.Boolean(
        metadata={"description": "False if nothing was sent, because one was sent earlier today."}
    )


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
        return {"is_new": remind_to_record(**body, by=current(), context=context).is_new}

    return routes
