"""API routes for whether a volunteer's name is left off shared lists."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.membership.name_choices import operations
from services.volunteers.membership.name_choices.schemas import NameChoiceInput
from shared.json_types import JsonDict
from shared.web import allow, current


class NameChoiceAnswer(Schema):
    is_left_off = fields.Boolean(required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("name_choices", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/<string:volunteer_id>/name-choice")
    @allow("volunteer")
    @routes.response(200, NameChoiceAnswer())
    def get_name_choice(volunteer_id: str) -> JsonDict:
        """Get whether a name is left off shared lists, as its owner or her coordinator."""
        person = operations.open_choice(volunteer_id, actor=current(), context=context)
        return {"is_left_off": operations.has_name_left_off(person, context.store)}

    @routes.put("/<string:volunteer_id>/name-choice")
    @allow("volunteer")
    @routes.arguments(NameChoiceInput())
    @routes.response(200, NameChoiceAnswer())
    def put_name_choice(body: JsonDict, volunteer_id: str) -> JsonDict:
        """Leave a name off shared lists or end that, as its owner or her coordinator.

        She is told when it ends.
        """
        operations.choose(volunteer_id, **body, actor=current(), context=context)
        return body

    return routes
