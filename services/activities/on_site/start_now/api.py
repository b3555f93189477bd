"""The API route to start an activity at once."""

from typing import Any

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.core.programme.api import created_response
from services.activities.core.programme.schemas import ActivityAnswer
from services.activities.on_site.start_now.schemas import StartNowInput
from services.activities.on_site.start_now.web import start_from_input
from shared.json_types import JsonDict
from shared.web import allow


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("start_now", __name__, url_prefix="/api/v1/activities")

    @routes.post("/now")
    @allow("organiser")
    @routes.arguments(StartNowInput())
    @routes.response(201, ActivityAnswer())
    def start_now(body: JsonDict) -> Any:
        """Start an activity at once, without recruiting. Add its people on site."""
        return created_response(start_from_input(body, context), context.store)

    return routes
