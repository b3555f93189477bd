"""One's own record, password and who looked at it."""

from typing import Any

from flask_smorest import Blueprint

from services.volunteers.context import Context
from services.volunteers.http.answers import AccessesAnswer, VolunteerAnswer
from services.volunteers.http.inputs import OwnFields
from services.volunteers.http.own_inputs import ConsentInput, PasswordInput
from services.volunteers.http.session_inputs import CodeInput
from services.volunteers.operations.accounts.set_password import change_password, use_sign_in_code
from services.volunteers.operations.people.change_details import change_details
from services.volunteers.operations.people.look_at_volunteer import look_at_volunteer
from services.volunteers.operations.people.renew_consent import renew_consent
from services.volunteers.views import people as views
from services.volunteers.views.accesses import accesses as list_accesses
from shared.web import allow, current
from shared.web.caller import household
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import CursorArgs

Plain = dict[str, Any]


def blueprint(context: Context) -> Blueprint:
    """/volunteers/me and /volunteers/password."""
    routes = Blueprint("me", __name__, url_prefix="/api/v1/volunteers")
    _record(routes, context)
    _consent(routes, context)
    _passwords(routes, context)
    return routes


def _record(routes: Blueprint, context: Context) -> None:
    @routes.get("/me")
    @allow("volunteer")
    @routes.response(200, VolunteerAnswer())
    def me() -> Tagged:
        """My record (Measures, article 12: a volunteer may query it)."""
        mine = current()
        person = look_at_volunteer(mine.volunteer_id, actor=mine, context=context)
        return views.details(person, context.settings, context.clock()), etag(person)

    @routes.patch("/me")
    @allow("volunteer", secret=True)
    @routes.arguments(OwnFields())
    @routes.response(200, VolunteerAnswer())
    @if_match(
        lambda: context.store.people.get(current().volunteer_id), key=lambda: current().volunteer_id
    )
    def change_me(fields: Plain) -> Tagged:
        """Change my contact, language, skills, kinds of service, residence or organisation."""
        mine = current()
        person = change_details(
            mine.volunteer_id, fields, actor=mine, context=context, trust_recent_sign_in=True
        )
        return views.details(person, context.settings, context.clock()), etag(person)

    @routes.get("/me/accesses")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, AccessesAnswer())
    def accesses(args: Plain) -> Plain:
        """Who looked at my data, the latest first."""
        return list_accesses(current().volunteer_id, context.store, **args)


def _consent(routes: Blueprint, context: Context) -> None:
    @routes.post("/me/consents")
    @allow("volunteer")
    @routes.arguments(ConsentInput())
    @routes.response(200, VolunteerAnswer())
    def agree(fields: Plain) -> Plain:
        """Agree to the statement on personal data in the version that /volunteers/terms names."""
        version = fields["consent_version"]
        person = renew_consent(version, actor=current(), context=context)
        return views.details(person, context.settings, context.clock())


def _passwords(routes: Blueprint, context: Context) -> None:
    @routes.put("/me/password")
    @allow("volunteer", secret=True, provisional=True)
    @routes.arguments(PasswordInput())
    @routes.response(204)
    def password(fields: Plain) -> None:
        """Change my password; I am signed out everywhere."""
        old, new = fields["old_password"], fields["new_password"]
        change_password(old, new, actor=current(), context=context)

    @routes.put("/password")
    @allow("public", secret=True)
    @routes.arguments(CodeInput())
    @routes.response(204)
    def password_by_code(fields: Plain) -> None:
        """Set a password with the code a coordinator gave me."""
        use_sign_in_code(
            fields["number"],
            fields["code"],
            fields["new_password"],
            address=household(),
            context=context,
        )
