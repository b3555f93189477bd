"""The API route and schemas for statutory deadlines."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.oversight.deadlines.views import list_deadlines
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant


class DutyArgs(Input):
    """Deadline filters: an organisation subtree, by default the caller's whole scope."""

    organisation_id = Id(load_default=None)


class DutySchema(Schema):  # published as "Duty", because apispec drops the suffix
    """A pending task with a deadline."""

    kind = fields.String()
    about = fields.String(metadata={"description": "The id of the pending record."})
    title = fields.String()
    organisation_id = fields.String()
    turn = fields.String(metadata={"description": "organiser or coordinator"})
    person_id = fields.String(allow_none=True)
    person = fields.String(allow_none=True)
    since = Instant()
    due = fields.Date(metadata={"description": "The due date, in local time."})
    working_days_left = fields.Integer(metadata={"description": "Negative if overdue."})
    late = fields.Boolean()


class Duties(Schema):
    """The list of pending tasks with deadlines."""

    items = fields.List(fields.Nested(DutySchema()))
    late = fields.Integer()
    more = fields.Boolean()
    warning = fields.String(allow_none=True)


def deadlines_blueprint(context: Context) -> Blueprint:
    """Build the route under /api/v1/duties."""
    routes = Blueprint("duties", __name__, url_prefix="/api/v1/duties", description="Deadlines")

    @routes.get("")
    @allow("organiser")
    @routes.arguments(DutyArgs(), location="query")
    @routes.response(200, Duties())
    def get_duties(args: dict[str, Any]) -> dict[str, Any]:
        """List pending tasks with their owners and deadlines, overdue first."""
        return list_deadlines(
            args["organisation_id"],
            by=current(),
            context=context,
            now=context.clock(),
            language=language(),
        )

    return routes
