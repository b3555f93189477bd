"""The API route to log a past activity that was never published."""

from typing import Any, ClassVar

from flask_smorest import Blueprint
from marshmallow import fields

from services.activities.context import Context
from services.activities.http.activities import made
from services.activities.http.answers import ActivityAnswer
from services.activities.http.files import ResultsInput
from services.activities.operations.publishing.record_held import RecordHeld, record_held
from shared.contracts.activity_fields import BY_NAME
from shared.storage.mongo import Document
from shared.web import allow, current
from shared.web.described import taken
from shared.web.schemas import Input, Instant, Prose, YesNo

_NAMES = ("title", "kind", "organisation_id", "address", "place_id", "belongs_to")


class HeldInput(Input):
    class Meta(Input.Meta):
        include: ClassVar = {name: taken(BY_NAME[name]) for name in _NAMES}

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
    def record(body: dict[str, Any]) -> Any:
        """Log a past activity that was never published."""
        return made(recorded(body, context), context.store)

    return routes


def recorded(body: dict[str, Any], context: Context) -> Document:
    """Log a past activity from a loaded ``HeldInput`` and return it. Domain errors propagate."""
    activity_fields = {name: body[name] for name in _NAMES}
    details = {name: body[name] for name in ("start", "end", "results", "summary", "closed")}
    return record_held(RecordHeld(activity_fields, by=current(), **details), context=context)
