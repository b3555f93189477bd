"""API routes for the organisation tree."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.domain.records import Organisation
from services.volunteers.http.inputs import (
    NewOrganisationInput,
    OrganisationInput,
    OrganisationsArgs,
)
from services.volunteers.http.responses import OrganisationAnswer, OrganisationsAnswer
from services.volunteers.operations.organisations.add_organisation import (
    NewOrganisation,
    add_organisation,
)
from services.volunteers.operations.organisations.change_organisation import change_organisation
from services.volunteers.store.organisations import OrganisationFilter
from services.volunteers.views import organisations as views
from services.volunteers.views.organisations import OrganisationView
from shared.json_types import JsonDict
from shared.paging import CursorPage
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match


def blueprint(context: Context) -> Blueprint:
    """Build the /organisations blueprint."""
    routes = Blueprint("organisations", __name__, url_prefix="/api/v1/organisations")

    @routes.get("")
    @allow("public")
    @routes.arguments(OrganisationsArgs(), location="query")
    @routes.response(200, OrganisationsAnswer())
    def organisations(args: JsonDict) -> CursorPage[OrganisationView]:
        """List organisations."""
        return views.list_organisations(OrganisationFilter(**args), context.store)

    def load(organisation_id: str) -> Organisation:
        return context.store.organisations.get(organisation_id)

    @routes.get("/<string:organisation_id>")
    @allow("public")
    @routes.response(200, OrganisationAnswer())
    def organisation(organisation_id: str) -> Tagged:
        """Get an organisation."""
        node = load(organisation_id)
        return views.serialise_organisation(node), etag(node)

    @routes.post("")
    @allow("administrator")
    @routes.arguments(NewOrganisationInput())
    @routes.response(201, OrganisationAnswer())
    def add(fields: JsonDict) -> OrganisationView:
        """Create an organisation under a parent in your scope."""
        new_organisation = NewOrganisation(**fields)
        return views.serialise_organisation(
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
        return views.serialise_organisation(node), etag(node)

    return routes
