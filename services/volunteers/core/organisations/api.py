"""API routes for the organisation tree."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.organisations.domain.tree import LEVELS
from services.volunteers.core.organisations.operations import (
    NewOrganisation,
    add_organisation,
    change_organisation,
)
from services.volunteers.core.organisations.schemas import NewOrganisationInput
from services.volunteers.core.organisations.store.tree import OrganisationFilter
from services.volunteers.core.organisations.views import OrganisationView
from services.volunteers.core.records.domain.types import Organisation
from services.volunteers.core.records.schemas import PageFields, text_field
from shared.json_types import JsonDict
from shared.security.auth import OutOfScope
from shared.storage.paging import CursorPage
from shared.web import allow, current, current_or_none
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import CursorArgs, Id, Input, Text


class OrganisationAnswer(Schema):
    organisation_id = text_field()
    name = text_field()
    level = text_field()
    code = text_field(null=True)
    parent_id = text_field(null=True)
    successor_id = fields.String(
        allow_none=True, metadata={"description": "The organisation it was merged into."}
    )
    path = text_field()
    status = text_field()
    revision = fields.Integer(required=True)


class OrganisationsAnswer(PageFields):
    items = fields.List(fields.Nested(OrganisationAnswer()), required=True)


class OrganisationsArgs(CursorArgs):
    parent_id = Id(load_default=None)
    under = Id(load_default=None)
    level = fields.String(load_default=None, validate=validate.OneOf(LEVELS))
    code = Text(load_default=None, validate=validate.Regexp(r"\d{4,12}\Z"))
    status = fields.String(load_default="active", validate=validate.OneOf(("active", "closed")))
    q = Text(load_default=None, max=100)


class OrganisationInput(Input):
    name = Text(max=100)
    code = Text(allow_none=True, max=20)
    parent_id = Id()
    founded_on = fields.Date()
    all_years = fields.Boolean(
        metadata={"description": "The move corrects a mistake: earlier years' figures move too."}
    )
    status = fields.String(validate=validate.OneOf(("active", "closed")))


def blueprint(context: Context) -> Blueprint:
    """Build the /organisations blueprint."""
    routes = Blueprint("organisations", __name__, url_prefix="/api/v1/organisations")

    @routes.get("")
    @allow("public")
    @routes.arguments(OrganisationsArgs(), location="query")
    @routes.response(200, OrganisationsAnswer())
    def organisations(args: JsonDict) -> CursorPage[OrganisationView]:
        """List organisations."""
        if (caller := current_or_none()) and caller.key:
            args["under"] = args["under"] or caller.key.organisation_id
            caller.must_reach("organiser", load(args["under"])["path"])
        return organisations_views.list_organisations(OrganisationFilter(**args), context.store)

    def load(organisation_id: str) -> Organisation:
        return context.store.organisations.get(organisation_id)

    @routes.get("/<string:organisation_id>")
    @allow("public")
    @routes.response(200, OrganisationAnswer())
    def organisation(organisation_id: str) -> Tagged:
        """Get an organisation."""
        node = load(organisation_id)
        if (caller := current_or_none()) and caller.is_outside_key(node["path"]):
            raise OutOfScope
        return organisations_views.serialise_organisation(node), etag(node)

    @routes.post("")
    @allow("administrator")
    @routes.arguments(NewOrganisationInput())
    @routes.response(201, OrganisationAnswer())
    def add(fields: JsonDict) -> OrganisationView:
        """Create an organisation under a parent in your scope."""
        new_organisation = NewOrganisation(**fields)
        return organisations_views.serialise_organisation(
            add_organisation(new_organisation, actor=current(), context=context)
        )

    @routes.patch("/<string:organisation_id>")
    @allow("administrator")
    @routes.arguments(OrganisationInput())
    @routes.response(200, OrganisationAnswer())
    @if_match(load)
    def change(fields: JsonDict, organisation_id: str) -> Tagged:
        """Rename, move, close or reopen an organisation."""
        node = change_organisation(organisation_id, fields, actor=current(), context=context)
        return organisations_views.serialise_organisation(node), etag(node)

    return routes
