"""API routes for listing, granting and revoking roles."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.operations import authorise_access_audit
from services.volunteers.core.records.schemas import PageFields, text_field
from services.volunteers.core.roles import views as roles_views
from services.volunteers.core.roles.operations import RoleAssignment, grant_role, revoke_role
from services.volunteers.core.roles.schemas import GrantInput, GrantsArgs
from services.volunteers.core.roles.views import RoleHolder
from shared.json_types import JsonDict
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Instant


class RoleAnswer(Schema):
    role = text_field()
    organisation_id = text_field()
    organisation_path = text_field()


class SeenAnswer(Schema):
    """A volunteer whose data was accessed."""

    volunteer_id = text_field()
    name = text_field()


class UseAnswer(Schema):
    """A data access by a role holder: the action (``what``) and the volunteers concerned."""

    at = Instant(required=True)
    what = text_field()
    api_key = fields.String(metadata={"description": "The name of the API key, if one was used."})
    whom = fields.List(fields.Nested(SeenAnswer()), required=True)
    others = fields.Integer(
        required=True,
        metadata={"description": ("Number of additional volunteers outside your scope.")},
    )


class UsesAnswer(PageFields):
    """A page of a role holder's data accesses."""

    items = fields.List(fields.Nested(UseAnswer()), required=True)


class RoleHolderAnswer(Schema):
    volunteer_id = text_field()
    number = text_field()
    name = text_field()
    roles = fields.List(fields.Nested(RoleAnswer()), required=True)


class GrantsAnswer(PageFields):
    items = fields.List(fields.Nested(RoleHolderAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the /grants blueprint."""
    routes = Blueprint("grants", __name__, url_prefix="/api/v1/grants")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(GrantsArgs(), location="query")
    @routes.response(200, GrantsAnswer())
    def list_grants(args: JsonDict) -> CursorPage[RoleHolder]:
        """List role holders in your scope or in one organisation."""
        organisation_id = args.pop("organisation_id")
        paths = current().paths("coordinator")
        if organisation_id:
            path = context.store.organisations.get(organisation_id)["path"]
            current().must_reach("coordinator", path)
            paths = [path]
        return roles_views.list_role_holders(context.store, paths=paths, reader=current(), **args)

    @routes.get("/<string:volunteer_id>/uses")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, UsesAnswer())
    def list_data_accesses(args: JsonDict, volunteer_id: str) -> JsonDict:
        """List data accessed by a role holder you manage, newest first."""
        actor = current()
        authorise_access_audit(volunteer_id, actor=actor, context=context)
        return people_views.list_by_actor(
            volunteer_id, context.store, paths=actor.paths("coordinator"), **args
        )

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(GrantInput())
    @routes.response(201, RoleHolderAnswer())
    def create_grant(fields: JsonDict) -> RoleHolder:
        """Grant a role. Coordinators can only appoint organisers.

        An administrator without any colleague can make herself coordinator, with `alone_reason`.
        """
        person = grant_role(RoleAssignment(**fields), actor=current(), context=context)
        is_managed = current().reaches("coordinator", person["organisation_path"])
        paths = [""] if is_managed else current().paths("coordinator")
        return roles_views.serialise_role_holder(person, paths, current())

    @routes.delete("/<string:volunteer_id>/<string:role>/<string:organisation_id>")
    @allow("organiser")
    @routes.response(204)
    def delete_grant(volunteer_id: str, role: str, organisation_id: str) -> None:
        """Revoke a role, or step down from your own."""
        assignment = RoleAssignment(
            volunteer_id=volunteer_id, role=role, organisation_id=organisation_id
        )
        revoke_role(assignment, actor=current(), context=context)

    return routes
