"""API routes for a volunteer's background."""

from typing import ClassVar

from flask_smorest import Blueprint
from marshmallow import Schema

from services.volunteers.context import Context
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.background import operations
from services.volunteers.membership.background.schemas import BackgroundInput
from shared.contracts.volunteer_background import BACKGROUND_FIELDS, get_background
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schema_fields import response_field


class BackgroundAnswer(Schema):
    """Null means that a value is unknown."""

    class Meta(Schema.Meta):
        include: ClassVar = {
            name: response_field(field) for name, field in BACKGROUND_FIELDS.items()
        }


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("background", __name__, url_prefix="/api/v1/volunteers")

    def load(volunteer_id: str) -> Volunteer:
        return operations.open_profile(volunteer_id, actor=current(), context=context)

    @routes.get("/<string:volunteer_id>/background")
    @allow("volunteer")
    @routes.response(200, BackgroundAnswer())
    def read_background(volunteer_id: str) -> Tagged:
        """Get your own political status, ethnicity, education and workplace, or a volunteer's.

        Only her coordinators read another person's. Their access is logged.
        """
        person = load(volunteer_id)
        return get_background(person), etag(person)

    @routes.patch("/<string:volunteer_id>/background")
    @allow("volunteer", secret=True)
    @routes.arguments(BackgroundInput())
    @routes.response(200, BackgroundAnswer())
    @if_match(load)
    def update_background(body: JsonDict, volunteer_id: str) -> Tagged:
        """Change your own background or, as her coordinator, a volunteer's."""
        person = operations.change_background(volunteer_id, body, actor=current(), context=context)
        return get_background(person), etag(person)

    return routes
