"""The API route to log a past activity that was never published."""

from collections.abc import Sequence
from typing import Any, ClassVar

from flask_smorest import Blueprint
from marshmallow import fields

from services.activities.closing.api.archive import ResultsInput
from services.activities.context import Context
from services.activities.past_activities.operations import LogPastActivity, PastActivity
from services.activities.programme.api import ActivityAnswer, CoHostNames, created_response
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.web import allow, current
from shared.web.schema_fields import input_field
from shared.web.schemas import Input, Instant, Prose, YesNo

_ACTIVITY_FIELDS = ("title", "kind", "organisation_id", "address", "place_id", "belongs_to")


class HeldInput(Input):
    """The details and results of an activity that has already been held."""

    class Meta(Input.Meta):
        include: ClassVar = {name: input_field(FIELDS_BY_NAME[name]) for name in _ACTIVITY_FIELDS}

    co_hosts = CoHostNames(load_default=list)
    start = Instant(required=True)
    end = Instant(required=True)
    results = fields.Nested(ResultsInput(), load_default=lambda: ResultsInput().load({}))
    summary = Prose(load_default="", min=0, max=5000)
    closed = YesNo(
        load_default=True,
        metadata={
            "description": ("False leaves it open for photos; it closes automatically later.")
        },
    )


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("held", __name__, url_prefix="/api/v1/activities")

    @routes.post("/held")
    @allow("organiser")
    @routes.arguments(HeldInput())
    @routes.response(201, ActivityAnswer())
    def create_past_activity(body: dict[str, Any]) -> Any:
        """Log a past activity that was never published."""
        activity = PastActivity(to_message(body), context).store_alone()
        return created_response(activity, context.store)

    return routes


def to_message(body: dict[str, Any], photos: Sequence[bytes] = ()) -> LogPastActivity:
    """Build the request from a loaded ``HeldInput``."""
    activity_fields = {name: body[name] for name in (*_ACTIVITY_FIELDS, "co_hosts")}
    details = {name: body[name] for name in ("start", "end", "results", "summary", "closed")}
    return LogPastActivity(activity_fields, by=current(), photos=photos, **details)
