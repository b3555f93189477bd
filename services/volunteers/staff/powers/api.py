"""The API route that lists a person's powers."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.core.records.schemas import text_field
from services.volunteers.staff.powers.operations import authorise_power_list
from services.volunteers.staff.powers.views import PowerView, list_power_views
from shared.web import allow, current
from shared.web.problems import language


class PowerAnswer(Schema):
    """A kind of power in one organisation. It never names a case or a family."""

    kind = text_field()
    label = text_field()
    organisation_id = fields.String(required=True, allow_none=True)
    organisation = fields.String(required=True, allow_none=True)
    page = fields.String(
        required=True, allow_none=True, metadata={"description": "Where it is handed over."}
    )


class PowersAnswer(Schema):
    items = fields.List(fields.Nested(PowerAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("powers", __name__, url_prefix="/api/v1/grants")

    @routes.get("/<string:volunteer_id>/powers")
    @allow("coordinator")
    @routes.response(200, PowersAnswer())
    def list_held_powers(volunteer_id: str) -> dict[str, list[PowerView]]:
        """List everything through which a person reaches other people's data."""
        person = authorise_power_list(volunteer_id, actor=current(), context=context)
        powers = list_power_views(person, language(), current(), context)
        return {"items": powers}

    return routes
