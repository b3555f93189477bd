"""API response schemas. None of them exposes an ID number or a secret hash.

A class ending in Answer describes a response body or part of one.
"""

from typing import ClassVar

from marshmallow import Schema, fields, validate

from shared.contracts.volunteer_fields import FIELDS
from shared.web.schema_fields import response_field
from shared.web.schemas import Instant


def _text(*, null: bool = False) -> fields.String:
    return fields.String(required=True, allow_none=null)


def _texts() -> fields.List[str]:
    return fields.List(fields.String(), required=True)


class RoleAnswer(Schema):
    role = _text()
    organisation_id = _text()
    organisation_path = _text()


class RoleStepAnswer(Schema):
    """A role history entry: a role granted ("given") or revoked ("taken")."""

    step = fields.String(required=True, validate=validate.OneOf(("given", "taken")))
    role = _text()
    organisation_id = _text()
    by = _text(null=True)
    at = Instant(required=True)


class RegisteredAnswer(Schema):
    volunteer_id = _text()
    number = _text()
    name = _text()
    status = _text()
    organisation_id = _text()
    must_be_accompanied = fields.Boolean(required=True)


class _Person(Schema):
    """The fields common to a directory row and a profile."""

    volunteer_id = _text()
    number = _text()
    name = _text()
    sex = _text()
    status = _text()
    organisation_id = _text()
    organisation_path = _text()
    team_ids = _texts()
    phone = _text(null=True)


class DuplicateAnswer(_Person):
    """One of two profiles that may belong to the same person."""


class GuardianAnswer(Schema):
    name = _text()
    relation = _text()
    phone = _text()
    accompanies = fields.Boolean(required=True)
    consented_at = Instant(required=True)


class ConsentAnswer(Schema):
    version = _text()
    at = Instant(required=True)
    entered_by = _text(null=True)


class StandingAnswer(Schema):
    """A status change: suspended, left or returned."""

    step = _text()
    by = _text()
    reason = _text(null=True)
    at = Instant(required=True)


class QualificationAnswer(Schema):
    """A qualification. ``until`` is its last valid day, which may have passed."""

    name = _text()
    until = _text(null=True)
    source = fields.String(required=True, validate=validate.OneOf(("attested", "course")))


class BriefAnswer(_Person):
    """A directory row. Imported service may be dated by only a month or year."""

    age = fields.Integer(required=True)
    organisation = fields.String(required=True)
    teams = fields.List(fields.String(), required=True)
    skills = fields.List(fields.String(), required=True)
    all_qualifications = fields.List(fields.Nested(QualificationAnswer()), required=True)
    availability = fields.List(fields.String(), required=True)
    minutes = fields.Integer(required=True)
    period_minutes = fields.Integer(required=True, allow_none=True)
    last_service = fields.String(required=True, allow_none=True)


class VolunteerAnswer(_Person):
    class Meta(Schema.Meta):
        include: ClassVar = {field.name: response_field(field) for field in FIELDS}

    birth_date = _text()
    identity_kind = _text()
    residence_code = _text(null=True)
    email = _text(null=True)
    wants_email = fields.Boolean(required=True)
    language = _text()
    qualifications = _texts()
    all_qualifications = fields.List(fields.Nested(QualificationAnswer()), required=True)
    availability = _texts()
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
    created_at = Instant(required=True)
    revision = fields.Integer(required=True)


class _Page(Schema):
    next_cursor = _text(null=True)


class VolunteersAnswer(_Page):
    items = fields.List(fields.Nested(BriefAnswer()), required=True)
    total = fields.Integer(required=True)


class AccessAnswer(Schema):
    """An access to the caller's data: the action (``what``) and who performed it."""

    at = Instant(required=True)
    what = _text()
    by = _text(null=True)
    organisation = _text(null=True)


class AccessesAnswer(_Page):
    items = fields.List(fields.Nested(AccessAnswer()), required=True)


class SeenAnswer(Schema):
    """A volunteer whose data was accessed."""

    volunteer_id = _text()
    name = _text()


class UseAnswer(Schema):
    """A data access by a role holder: the action (``what``) and the volunteers concerned."""

    at = Instant(required=True)
    what = _text()
    whom = fields.List(fields.Nested(SeenAnswer()), required=True)
    others = fields.Integer(
        required=True,
        metadata={"description": ("Number of additional volunteers outside your scope.")},
    )


class UsesAnswer(_Page):
    """A page of a role holder's data accesses."""

    items = fields.List(fields.Nested(UseAnswer()), required=True)


class TermsAnswer(Schema):
    consent_version = _text()
    minimum_age = fields.Integer(required=True)
    accompanied_age = fields.Integer(required=True)
    guardian_age = fields.Integer(required=True)
    document_kinds = _texts()
    guardian_relations = _texts()


class CodeAnswer(Schema):
    """A single-use sign-in code issued by a coordinator."""

    code = _text()
    expires_at = Instant(required=True)


class OrganisationAnswer(Schema):
    organisation_id = _text()
    name = _text()
    level = _text()
    code = _text(null=True)
    parent_id = _text(null=True)
    successor_id = fields.String(
        allow_none=True, metadata={"description": "The organisation it was merged into."}
    )
    path = _text()
    status = _text()
    revision = fields.Integer(required=True)


class OrganisationsAnswer(_Page):
    items = fields.List(fields.Nested(OrganisationAnswer()), required=True)


class TeamAnswer(Schema):
    team_id = _text()
    name = _text()
    organisation_id = _text()
    organisation_path = _text()
    leader_ids = _texts()
    status = _text()
    revision = fields.Integer(required=True)


class TeamsAnswer(_Page):
    items = fields.List(fields.Nested(TeamAnswer()), required=True)


class RoleHolderAnswer(Schema):
    volunteer_id = _text()
    number = _text()
    name = _text()
    roles = fields.List(fields.Nested(RoleAnswer()), required=True)


class GrantsAnswer(_Page):
    items = fields.List(fields.Nested(RoleHolderAnswer()), required=True)


class SignedAnswer(Schema):
    """The tokens issued on sign-in or refresh."""

    volunteer_id = fields.String(required=True)
    access_token = fields.String(required=True)
    expires_at = Instant(required=True)
    refresh_token = fields.String(required=True)


class SessionAnswer(Schema):
    session_id = fields.String(required=True)
    device = fields.String(required=True)
    began_at = Instant(required=True)
    used_at = Instant(required=True)
    current = fields.Boolean(required=True)


class SessionsAnswer(Schema):
    items = fields.List(fields.Nested(SessionAnswer()), required=True)


class SecondFactorAnswer(Schema):
    secret = fields.String(required=True, metadata={"description": "Base32 secret, shown once."})
    address = fields.String(
        required=True, metadata={"description": ("otpauth:// URI for a QR code.")}
    )
