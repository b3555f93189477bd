"""API routes for the caller's own profile, for managing volunteers, and for guardians' links."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.confirmation import vouch_for_password
from services.volunteers.core.accounts.operations.consent import renew_consent
from services.volunteers.core.accounts.operations.passwords import (
    change_password,
    issue_sign_in_code,
    use_sign_in_code,
)
from services.volunteers.core.accounts.operations.status_changes import change_status
from services.volunteers.core.accounts.schemas import CodeInput, ConsentInput, PasswordInput
from services.volunteers.core.accounts.views import Confirmation, describe_confirmation
from services.volunteers.core.directory.operations.results import DirectoryPage, search_directory
from services.volunteers.core.directory.schemas import DirectoryArgs
from services.volunteers.core.directory.views import build_search
from services.volunteers.core.people import views as people_views
from services.volunteers.core.people.operations import view_volunteer
from services.volunteers.core.people.views import Profile
from services.volunteers.core.people.views import list_by_subject as list_accesses
from services.volunteers.core.records.schemas import PageFields, text_field
from services.volunteers.membership.duplicates.api import (
    PersonFields,
    QualificationAnswer,
    VolunteerAnswer,
)
from services.volunteers.membership.profiles.operations.change import change_details
from services.volunteers.membership.profiles.operations.guardians import (
    link_guardian,
    unlink_guardian,
)
from services.volunteers.membership.profiles.schemas import (
    AllFields,
    GuardianLinkInput,
    OwnFields,
    StandingInput,
    SuspensionInput,
    VouchInput,
)
from services.volunteers.membership.profiles.views import LinkedGuardian, list_guardians
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.caller import client_network
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import CursorArgs, Instant


class BriefAnswer(PersonFields):
    """A directory row. Imported service may be dated by only a month or year."""

    age = fields.Integer(
        required=True,
        allow_none=True,
        metadata={"description": "Null if an incomplete profile's birth date leaves it open."},
    )
    incomplete = fields.Boolean(required=True)
    organisation = fields.String(required=True)
    teams = fields.List(fields.String(), required=True)
    skills = fields.List(fields.String(), required=True)
    all_qualifications = fields.List(fields.Nested(QualificationAnswer()), required=True)
    availability = fields.List(fields.String(), required=True)
    background = fields.Dict(
        fields.String(),
        fields.String(),
        required=True,
        metadata={"description": "The known values, as in /volunteers/{id}/background."},
    )
    minutes = fields.Integer(required=True)
    period_minutes = fields.Integer(required=True, allow_none=True)
    last_service = fields.String(required=True, allow_none=True)
    star = fields.Integer(required=True, metadata={"description": "0 if she has no star rating."})


class VolunteersAnswer(PageFields):
    items = fields.List(fields.Nested(BriefAnswer()), required=True)
    total = fields.Integer(required=True)
    undecided = fields.Integer(
        required=True,
        metadata={"description": "How many more may match, but lack the age or background."},
    )


class AccessAnswer(Schema):
    """An access to the caller's data: the action (``what``) and who performed it."""

    at = Instant(required=True)
    what = text_field()
    by = text_field(null=True)
    organisation = text_field(null=True)


class AccessesAnswer(PageFields):
    items = fields.List(fields.Nested(AccessAnswer()), required=True)


class CodeAnswer(Schema):
    """A single-use sign-in code issued by a coordinator."""

    code = text_field()
    expires_at = Instant(required=True)


class ConfirmerAnswer(Schema):
    role = fields.String(required=True)
    organisation = fields.String(required=True)


class OwnConfirmationAnswer(Schema):
    is_pending = fields.Boolean(required=True)
    check_number = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "Null if none is needed, or you signed in without the password."},
    )
    confirmers = fields.List(fields.Nested(ConfirmerAnswer()), required=True)


def me_blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers/me and /volunteers/password."""
    routes = Blueprint("me", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/me")
    @allow("volunteer")
    @routes.response(200, VolunteerAnswer())
    def get_profile() -> Tagged:
        """Get your profile."""
        actor = current()
        person = view_volunteer(actor.volunteer_id, actor=actor, context=context)
        return people_views.serialise_profile(person, context.settings, context.clock()), etag(
            person
        )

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
        return people_views.serialise_profile(person, context.settings, context.clock()), etag(
            person
        )

    @routes.get("/me/accesses")
    @allow("volunteer")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, AccessesAnswer())
    def accesses(args: JsonDict) -> JsonDict:
        """List who accessed your data, newest first."""
        return list_accesses(current().volunteer_id, context.store, **args)

    @routes.get("/me/confirmation")
    @allow("volunteer")
    @routes.response(200, OwnConfirmationAnswer())
    def get_confirmation() -> Confirmation:
        """Get who can confirm your account in person, and the check number to show them."""
        person = context.store.people.get(current().volunteer_id)
        return describe_confirmation(person, current(), context.store)

    @routes.post("/me/consents")
    @allow("volunteer")
    @routes.arguments(ConsentInput())
    @routes.response(200, VolunteerAnswer())
    def accept_privacy_notice(fields: JsonDict) -> Profile:
        """Accept the privacy notice version given by /volunteers/terms."""
        version = fields["consent_version"]
        person = renew_consent(version, actor=current(), context=context)
        return people_views.serialise_profile(person, context.settings, context.clock())

    @routes.put("/me/password")
    @allow("volunteer", secret=True, provisional=True)
    @routes.arguments(PasswordInput())
    @routes.response(204)
    def update_password(fields: JsonDict) -> None:
        """Change your password, sign out of all devices, and end your links and codes."""
        old = fields["old_password"]
        new = fields["new_password"]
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


def people_blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers and /volunteers/{id}."""
    routes = Blueprint("people", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(DirectoryArgs(), location="query")
    @routes.response(200, VolunteersAnswer())
    def list_volunteers(args: JsonDict) -> DirectoryPage:
        """Search the directory of volunteers in your scope. Access is logged."""
        filters = build_search(args, current(), context)
        return search_directory(filters, actor=current(), context=context)

    @routes.get("/<string:volunteer_id>")
    @allow("volunteer")
    @routes.response(200, VolunteerAnswer())
    def get_volunteer(volunteer_id: str) -> Tagged:
        """Get a volunteer's profile. Access by others is logged."""
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        return people_views.serialise_profile(person, context.settings, context.clock()), etag(
            person
        )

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
        return people_views.serialise_profile(person, context.settings, context.clock()), etag(
            person
        )

    @routes.post("/<string:volunteer_id>/sign-in-code")
    @allow("coordinator", secret=True)
    @routes.response(201, CodeAnswer())
    def sign_in_code(volunteer_id: str) -> JsonDict:
        """Issue a single-use code for setting a password. This is logged."""
        code, expires_at = issue_sign_in_code(volunteer_id, actor=current(), context=context)
        return {"code": code, "expires_at": expires_at}

    @routes.post("/<string:volunteer_id>/vouch")
    @allow("coordinator")
    @routes.arguments(VouchInput(), required=False)
    @routes.response(200, VolunteerAnswer())
    def confirm_identity(fields: JsonDict, volunteer_id: str) -> Profile:
        """Confirm in person that the account, its password and its numbers are the volunteer's."""
        person = vouch_for_password(volunteer_id, **fields, actor=current(), context=context)
        return people_views.serialise_profile(person, context.settings, context.clock())

    def apply_status_change(volunteer_id: str, name: str, fields: JsonDict) -> Profile:
        person = change_status(
            volunteer_id, name, reason=fields["reason"], actor=current(), context=context
        )
        return people_views.serialise_profile(person, context.settings, context.clock())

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


class GuardianLinkAnswer(Schema):
    guardian_id = fields.String(required=True)
    name = fields.String(required=True)
    number = fields.String(required=True)
    confirmed_by = fields.String(required=True)
    confirmed_at = Instant(required=True)
    is_own_word = fields.Boolean(
        dump_default=False,
        metadata={"description": "She brought the child. Link her again to confirm that."},
    )


class GuardianLinksAnswer(Schema):
    items = fields.List(fields.Nested(GuardianLinkAnswer()), required=True)


def guardians_blueprint(context: Context) -> Blueprint:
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
        """Remove a guardian link. A young child's sign-ups with that guardian end."""
        unlink_guardian(volunteer_id, guardian_id, actor=current(), context=context)

    return routes
