"""API routes with which coordinators view and manage volunteers."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.http.directory_schemas import DirectoryArgs
from services.volunteers.http.inputs import (
    AllFields,
    StandingInput,
    SuspensionInput,
)
from services.volunteers.http.responses import CodeAnswer, VolunteerAnswer, VolunteersAnswer
from services.volunteers.operations.accounts.set_password import issue_sign_in_code
from services.volunteers.operations.accounts.vouch_for_password import vouch_for_password
from services.volunteers.operations.directory.rows import DirectoryRow
from services.volunteers.operations.directory.search_directory import search_directory
from services.volunteers.operations.people.change_details import change_details
from services.volunteers.operations.people.change_status import change_status
from services.volunteers.operations.people.view_volunteer import (
    view_volunteer,
)
from services.volunteers.views import people as views
from services.volunteers.views.directory import build_search
from services.volunteers.views.people import Profile
from shared.json_types import JsonDict
from shared.paging import CountedPage
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match


def blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers and /volunteers/{id}."""
    routes = Blueprint("people", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(DirectoryArgs(), location="query")
    @routes.response(200, VolunteersAnswer())
    def list_volunteers(args: JsonDict) -> CountedPage[DirectoryRow]:
        """Search the directory of volunteers in your scope. Access is logged."""
        filters = build_search(args, current(), context)
        return search_directory(filters, actor=current(), context=context)

    @routes.get("/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(200, VolunteerAnswer())
    def get_volunteer(volunteer_id: str) -> Tagged:
        """Get a volunteer's profile. Access by others is logged."""
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        return views.serialise_profile(person, context.settings, context.clock()), etag(person)

    @routes.patch("/<string:volunteer_id>")
    @allow("coordinator", secret=True)
    @routes.arguments(AllFields())
    @routes.response(200, VolunteerAnswer())
    @if_match(lambda key: view_volunteer(key, actor=current(), context=context))
    def update_volunteer(fields: JsonDict, volunteer_id: str) -> Tagged:
        """Update a volunteer's profile."""
        person = change_details(
            volunteer_id, fields, actor=current(), context=context, trust_recent_sign_in=True
        )
        return views.serialise_profile(person, context.settings, context.clock()), etag(person)

    @routes.post("/<string:volunteer_id>/sign-in-code")
    @allow("coordinator", secret=True)
    @routes.response(201, CodeAnswer())
    def sign_in_code(volunteer_id: str) -> JsonDict:
        """Issue a single-use code for setting a password. This is logged."""
        code, expires_at = issue_sign_in_code(volunteer_id, actor=current(), context=context)
        return {"code": code, "expires_at": expires_at}

    @routes.post("/<string:volunteer_id>/vouch")
    @allow("coordinator")
    @routes.response(200, VolunteerAnswer())
    def confirm_identity(volunteer_id: str) -> Profile:
        """Confirm in person that a password set by code is the volunteer's."""
        person = vouch_for_password(volunteer_id, actor=current(), context=context)
        return views.serialise_profile(person, context.settings, context.clock())

    def apply_status_change(volunteer_id: str, name: str, fields: JsonDict) -> Profile:
        person = change_status(
            volunteer_id, name, reason=fields["reason"], actor=current(), context=context
        )
        return views.serialise_profile(person, context.settings, context.clock())

    @routes.post("/<string:volunteer_id>/suspend")
    @allow("coordinator")
    @routes.arguments(SuspensionInput())
    @routes.response(200, VolunteerAnswer())
    def suspend(fields: JsonDict, volunteer_id: str) -> Profile:
        """Suspend a volunteer, giving a reason."""
        return apply_status_change(volunteer_id, "suspended", fields)

    @routes.post("/<string:volunteer_id>/leave")
    @allow("volunteer")
    @routes.arguments(StandingInput())
    @routes.response(200, VolunteerAnswer())
    def leave(fields: JsonDict, volunteer_id: str) -> Profile:
        """Mark yourself or a volunteer as having left. The record is retained."""
        return apply_status_change(volunteer_id, "left", fields)

    @routes.post("/<string:volunteer_id>/return")
    @allow("coordinator")
    @routes.arguments(StandingInput())
    @routes.response(200, VolunteerAnswer())
    def reinstate(fields: JsonDict, volunteer_id: str) -> Profile:
        """Reinstate a suspended or former volunteer."""
        return apply_status_change(volunteer_id, "returned", fields)

    return routes
