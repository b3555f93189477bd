"""API routes for the caller's own profile, consent, password and access log."""

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.http.inputs import CodeInput, ConsentInput, OwnFields, PasswordInput
from services.volunteers.http.responses import AccessesAnswer, VolunteerAnswer
from services.volunteers.operations.accounts.set_password import change_password, use_sign_in_code
from services.volunteers.operations.people.change_details import change_details
from services.volunteers.operations.people.renew_consent import renew_consent
from services.volunteers.operations.people.view_volunteer import view_volunteer
from services.volunteers.views import people as views
from services.volunteers.views.accesses import list_by_subject as list_accesses
from services.volunteers.views.people import Profile
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.caller import client_network
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import CursorArgs


def blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers/me and /volunteers/password."""
    routes = Blueprint("me", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/me")
    @allow("volunteer")
    @routes.response(200, VolunteerAnswer())
    def get_profile() -> Tagged:
        """Get your profile."""
        actor = current()
        person = view_volunteer(actor.volunteer_id, actor=actor, context=context)
        return views.serialise_profile(person, context.settings, context.clock()), etag(person)

    @routes.patch("/me")
    @allow("volunteer", secret=True)
    @routes.arguments(OwnFields())
    @routes.response(200, VolunteerAnswer())
    @if_match(
        lambda: context.store.people.get(current().volunteer_id), key=lambda: current().volunteer_id
    )
    def update_profile(fields: JsonDict) -> Tagged:
        """Update your profile."""
        actor = current()
        person = change_details(
            actor.volunteer_id, fields, actor=actor, context=context, trust_recent_sign_in=True
        )
        return views.serialise_profile(person, context.settings, context.clock()), etag(person)

    @routes.get("/me/accesses")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, AccessesAnswer())
    def accesses(args: JsonDict) -> JsonDict:
        """List who accessed your data, newest first."""
        return list_accesses(current().volunteer_id, context.store, **args)

    @routes.post("/me/consents")
    @allow("volunteer")
    @routes.arguments(ConsentInput())
    @routes.response(200, VolunteerAnswer())
    def accept_privacy_notice(fields: JsonDict) -> Profile:
        """Accept the privacy notice version given by /volunteers/terms."""
        version = fields["consent_version"]
        person = renew_consent(version, actor=current(), context=context)
        return views.serialise_profile(person, context.settings, context.clock())

    @routes.put("/me/password")
    @allow("volunteer", secret=True, provisional=True)
    @routes.arguments(PasswordInput())
    @routes.response(204)
    def update_password(fields: JsonDict) -> None:
        """Change your password and sign out of all devices."""
        old, new = fields["old_password"], fields["new_password"]
        change_password(old, new, actor=current(), context=context)

    @routes.put("/password")
    @allow("public", secret=True)
    @routes.arguments(CodeInput())
    @routes.response(204)
    def password_by_code(fields: JsonDict) -> None:
        """Set a password with a sign-in code from a coordinator."""
        use_sign_in_code(
            fields["number"],
            fields["code"],
            fields["new_password"],
            address=client_network(),
            context=context,
        )

    return routes
