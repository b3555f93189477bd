"""The input that both the pages and the API accept."""

from typing import ClassVar

from marshmallow import fields, validate

from services.volunteers.core.accounts.schemas import Phone, Secret
from services.volunteers.core.directory.schemas import CalendarDay
from services.volunteers.core.people.domain import volunteers
from services.volunteers.core.records.schemas import MAX_LIST_LENGTH
from services.volunteers.core.registration.schemas import DocumentInput, GuardianInput
from shared.contracts.volunteer_fields import FIELDS, WEEKLY_SLOTS
from shared.web.schema_fields import patch_field
from shared.web.schemas import Id, Input, Prose, Text, TypedCode, YesNo


class QualificationInput(Input):
    """An attested qualification and its last valid day, which is null if it never expires."""

    name = Text(required=True, max=40)
    until = CalendarDay(load_default=None, allow_none=True)


class OwnFields(Input):
    """Profile fields that volunteers can edit themselves."""

    class Meta(Input.Meta):
        include: ClassVar = {field.name: patch_field(field) for field in FIELDS}

    password = Secret(
        metadata={
            "description": (
                "Required to change your own phone or email, unless you just signed in."
            )
        }
    )
    phone = Phone()
    email = fields.Email(allow_none=True, validate=validate.Length(max=200))
    wants_email = YesNo()
    language = fields.String(validate=validate.OneOf(volunteers.LANGUAGES))
    residence_code = Text(max=20)
    organisation_id = Id()
    availability = fields.List(
        fields.String(validate=validate.OneOf(tuple(WEEKLY_SLOTS))), validate=MAX_LIST_LENGTH
    )
    accepts_invitations = YesNo()
    accepts_messages = YesNo(metadata={"description": "Group messages from the office."})


class AllFields(OwnFields):
    """Profile fields that coordinators can edit."""

    name = Text(max=60)
    sex = fields.String(validate=validate.OneOf(volunteers.SEXES))
    birth_date = Text(max=20)
    identity = fields.Nested(DocumentInput())
    guardian = fields.Nested(GuardianInput(), allow_none=True)
    qualifications = fields.List(Text(max=40), validate=MAX_LIST_LENGTH)
    qualification_expiry = fields.List(
        fields.Nested(QualificationInput()), validate=MAX_LIST_LENGTH
    )


class StandingInput(Input):
    """The optional reason for leaving or being reinstated."""

    reason = Prose(load_default=None, allow_none=True, max=500)


class SuspensionInput(Input):
    reason = Prose(required=True, max=500)


class VouchInput(Input):
    """The evidence that a confirmation in person applies to."""

    check_number = TypedCode(
        max=12,
        metadata={"description": "From the volunteer's own session, if `needs_check_number`."},
    )
    evidence_version = Text(
        max=40, metadata={"description": "From the profile that you checked. Refused if outdated."}
    )


class GuardianLinkInput(Input):
    guardian_id = Id(required=True)
