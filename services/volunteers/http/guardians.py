"""API routes for the links between a child and their guardians' accounts."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.operations.people.link_guardian import link_guardian, unlink_guardian
from services.volunteers.operations.people.view_volunteer import view_volunteer
from services.volunteers.views.guardians import LinkedGuardian, list_guardians
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Id, Input, Instant


class GuardianLinkInput(Input):
    guardian_id = Id(required=True)


class GuardianLinkAnswer(Schema):
    guardian_id = fields.String(required=True)
    name = fields.String(required=True)
    number = fields.String(required=True)
    confirmed_by = fields.String(required=True)
    confirmed_at = Instant(required=True)


class GuardianLinksAnswer(Schema):
    items = fields.List(fields.Nested(GuardianLinkAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers/{id}/guardians."""
    routes = Blueprint("guardians", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/<string:volunteer_id>/guardians")
    @allow("coordinator")
    @routes.response(200, GuardianLinksAnswer())
    def list_guardian_links(volunteer_id: str) -> dict[str, list[LinkedGuardian]]:
        """List the accounts that may sign this child up. Access is logged."""
        child = view_volunteer(volunteer_id, actor=current(), context=context)
        return {"items": list_guardians(child, context.store)}

    @routes.post("/<string:volunteer_id>/guardians")
    @allow("coordinator")
    @routes.arguments(GuardianLinkInput())
    @routes.response(204)
    def create_guardian_link(body: JsonDict, volunteer_id: str) -> None:
        """Confirm that an account belongs to this child's guardian. You must manage both."""
        link_guardian(volunteer_id, body["guardian_id"], actor=current(), context=context)

    @routes.delete("/<string:volunteer_id>/guardians/<string:guardian_id>")
    @allow("coordinator")
    @routes.response(204)
    def delete_guardian_link(volunteer_id: str, guardian_id: str) -> None:
        """Remove a guardian link. Existing sign-ups stay."""
        unlink_guardian(volunteer_id, guardian_id, actor=current(), context=context)

    return routes
