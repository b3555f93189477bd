"""API routes for finding, merging and separating duplicate volunteer records."""

from typing import ClassVar

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.core.people.operations import log_list_access
from services.volunteers.core.people.views import Profile, serialise_profile
from services.volunteers.core.records.schemas import text_field, texts_field
from services.volunteers.core.roles.api import RoleAnswer
from services.volunteers.membership.duplicates.domain import REASONS
from services.volunteers.membership.duplicates.operations.merge import merge_volunteers
from services.volunteers.membership.duplicates.operations.separate import (
    dismiss_duplicate,
    undo_merge,
)
from services.volunteers.membership.duplicates.schemas import (
    MergeInput,
    NotDuplicateInput,
    UnmergeInput,
)
from services.volunteers.membership.duplicates.views import (
    DuplicatePair,
    list_duplicates,
    listed_ids,
)
from shared.contracts.volunteer_fields import FIELDS
from shared.json_types import JsonDict
from shared.storage.paging import CountedPage
from shared.web import allow, current
from shared.web.schema_fields import response_field
from shared.web.schemas import CursorArgs, Instant


class RoleStepAnswer(Schema):
    """A role history entry: a role granted ("given") or revoked ("taken")."""

    step = fields.String(required=True, validate=validate.OneOf(("given", "taken")))
    role = text_field()
    organisation_id = text_field()
    by = text_field(null=True)
    at = Instant(required=True)


class PersonFields(Schema):
    """The fields common to a directory row and a profile."""

    volunteer_id = text_field()
    number = text_field()
    name = text_field()
    sex = fields.String(required=True, metadata={"description": "Empty if unknown."})
    status = text_field()
    organisation_id = text_field()
    organisation_path = text_field()
    team_ids = texts_field()
    phone = text_field(null=True)


class DuplicateAnswer(PersonFields):
    """One of two profiles that may belong to the same person."""


class GuardianAnswer(Schema):
    name = text_field()
    relation = text_field()
    phone = text_field()
    accompanies = fields.Boolean(required=True)
    consented_at = Instant(required=True)


class ConsentAnswer(Schema):
    version = text_field()
    at = Instant(required=True)
    entered_by = text_field(null=True)


class StandingAnswer(Schema):
    """A status change: suspended, left or returned."""

    step = text_field()
    by = text_field()
    reason = text_field(null=True)
    at = Instant(required=True)


class QualificationAnswer(Schema):
    """A qualification. ``until`` is its last valid day, which may have passed."""

    name = text_field()
    until = text_field(null=True)
    period = fields.String(
        metadata={"description": "YYYY-MM or YYYY, if only that was stated; until is its last day."}
    )
    source = fields.String(required=True, validate=validate.OneOf(("attested", "course")))


class VolunteerAnswer(PersonFields):
    class Meta(Schema.Meta):
        include: ClassVar = {field.name: response_field(field) for field in FIELDS}

    birth_date = fields.String(
        required=True,
        metadata={
            "description": "YYYY-MM-DD. In an incomplete profile, also YYYY-MM, YYYY or empty."
        },
    )
    incomplete = fields.Boolean(required=True, metadata={"description": "Entered by name only."})
    missing = fields.List(
        fields.String(validate=validate.OneOf(("identity", "birth_date", "sex"))),
        required=True,
        metadata={"description": "The fields to send with PATCH to complete the profile."},
    )
    identity_kind = text_field()
    residence_code = text_field(null=True)
    email = text_field(null=True)
    wants_email = fields.Boolean(required=True)
    language = text_field()
    qualifications = texts_field()
    all_qualifications = fields.List(fields.Nested(QualificationAnswer()), required=True)
    availability = texts_field()
    accepts_invitations = fields.Boolean(required=True)
    accepts_messages = fields.Boolean(required=True)
    guardian = fields.Nested(GuardianAnswer(), required=True, allow_none=True)
    consents = fields.List(fields.Nested(ConsentAnswer()), required=True)
    standings = fields.List(fields.Nested(StandingAnswer()), required=True)
    roles = fields.List(fields.Nested(RoleAnswer()), required=True)
    role_history = fields.List(fields.Nested(RoleStepAnswer()), required=True)
    must_be_accompanied = fields.Boolean(required=True)
    merged_into = fields.String(
        allow_none=True, metadata={"description": "The surviving volunteer, after a merge."}
    )
    can_sign_in = fields.Boolean(required=True)
    second_factor = fields.Boolean(required=True)
    provisional = fields.Boolean(required=True)
    unconfirmed = fields.List(
        fields.String(),
        required=True,
        metadata={
            "description": (
                "The steps that no second person has confirmed with `vouch`: reset, claim, "
                "shared, handover, merge, factor, phone, identity, opened."
            )
        },
    )
    evidence_version = fields.String(
        required=True, metadata={"description": "Changes with every further step or reset."}
    )
    needs_check_number = fields.Boolean(
        required=True, metadata={"description": "Whether `vouch` needs a `check_number`."}
    )
    created_at = Instant(required=True)
    revision = fields.Integer(required=True)


class DuplicatePairAnswer(Schema):
    duplicate = fields.Nested(DuplicateAnswer())
    survivor = fields.Nested(DuplicateAnswer())
    reasons = fields.List(fields.String(validate=validate.OneOf(REASONS)))


class DuplicatesAnswer(Schema):
    items = fields.List(fields.Nested(DuplicatePairAnswer()))
    next_cursor = fields.String(allow_none=True)
    total = fields.Integer()


def blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers/duplicates and the merge actions."""
    routes = Blueprint("merges", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/duplicates")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, DuplicatesAnswer())
    def get_duplicates(args: JsonDict) -> CountedPage[DuplicatePair]:
        """List likely duplicate profiles in your scope. Access is logged."""
        paths = current().paths("coordinator")
        page = list_duplicates(paths, args["cursor"], args["limit"], context.store)
        log_list_access(listed_ids(page), actor=current(), context=context)
        return page

    @routes.post("/<string:volunteer_id>/merge")
    @allow("coordinator")
    @routes.arguments(MergeInput())
    @routes.response(200, VolunteerAnswer())
    def merge(body: JsonDict, volunteer_id: str) -> Profile:
        """Merge this profile into another. Hours and sign-ups follow in the background."""
        person = merge_volunteers(volunteer_id, **body, actor=current(), context=context)
        return serialise_profile(person, context.settings, context.clock())

    @routes.post("/<string:volunteer_id>/unmerge")
    @allow("coordinator")
    @routes.arguments(UnmergeInput())
    @routes.response(200, VolunteerAnswer())
    def unmerge(body: JsonDict, volunteer_id: str) -> Profile:
        """Undo the merge of this profile into another."""
        person = undo_merge(volunteer_id, **body, actor=current(), context=context)
        return serialise_profile(person, context.settings, context.clock())

    @routes.post("/<string:volunteer_id>/not-duplicate")
    @allow("coordinator")
    @routes.arguments(NotDuplicateInput())
    @routes.response(204)
    def not_duplicate(body: JsonDict, volunteer_id: str) -> None:
        """Record that two profiles are different people, so that they are no longer suggested."""
        dismiss_duplicate(volunteer_id, **body, actor=current(), context=context)

    return routes
