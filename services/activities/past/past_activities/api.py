"""The API route to log a past activity that was never published."""

from typing import Any

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.core.programme.api import created_response
from services.activities.core.programme.schemas import ActivityAnswer
from services.activities.past.past_activities.operations import log_past_activity
from services.activities.past.past_activities.schemas import HeldInput
from services.activities.past.past_activities.web import to_message
from shared.web import allow


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("held", __name__, url_prefix="/api/v1/activities")

    @routes.post("/held")
    @allow("organiser")
    @routes.arguments(HeldInput())
    @routes.response(201, ActivityAnswer())
    def create_past_activity(body: dict[str, Any]) -> Any:
        """Log a past activity that was never published."""
        activity = log_past_activity(to_message(body), body["trainee_ids"] or (), context)
        return created_response(activity, context.store)

    return routes
