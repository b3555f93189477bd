"""The API route to start an activity at once."""

from typing import Any, ClassVar

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.programme.api import ActivityAnswer, created_response
from services.activities.programme.domain.records import Activity
from services.activities.start_now.operations import StartActivity, start_activity
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schema_fields import input_field
from shared.web.schemas import Input, Instant, WholeNumber

_ACTIVITY_FIELDS = ("title", "kind", "organisation_id", "address")
_MAX_PLACES = 10_000


class StartNowInput(Input):
    """An activity with one shift until `end`, from now or a `start` up to 4 hours earlier today."""

    class Meta(Input.Meta):
        include: ClassVar = {name: input_field(FIELDS_BY_NAME[name]) for name in _ACTIVITY_FIELDS}

    start = Instant()
    end = Instant(required=True)
    places = WholeNumber(required=True, min=1, max=_MAX_PLACES)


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


def start_from_input(body: JsonDict, context: Context) -> Activity:
    """Start an activity from a loaded ``StartNowInput`` and return it."""
    values = {name: body[name] for name in _ACTIVITY_FIELDS}
    message = StartActivity(values, body["end"], body["places"], current(), body.get("start"))
    return start_activity(message, context=context)
