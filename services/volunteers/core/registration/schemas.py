"""The input that both the pages and the API accept."""

from typing import ClassVar

from marshmallow import fields, validate

from services.volunteers.core.accounts.schemas import Phone, Secret
from services.volunteers.core.people.domain import documents, volunteers
from shared.contracts.volunteer_fields import FIELDS
from shared.web.schema_fields import input_field
from shared.web.schemas import Id, Input, Text, YesNo


class DocumentInput(Input):
    kind = fields.String(required=True, validate=validate.OneOf(documents.KINDS))
    number = Text(required=True, max=40)
    country = Text(load_default="", min=0, max=3)


class ResidentNumber(Input):
    number = Text(required=True, max=40)


class StaffInput(Input):
    """The short registration of a member of staff."""

    name = Text(required=True, max=60)
    phone = Phone(required=True)
    identity = fields.Nested(ResidentNumber(), load_default=None)
    birth_date = Text(load_default=None, max=20)
    sex = fields.String(load_default=None, validate=validate.OneOf(volunteers.SEXES))
    password = Secret(required=True)
    consent_version = Text(load_default=None, max=20)


class GuardianInput(Input):
    name = Text(required=True, max=60)
    relation = fields.String(required=True, validate=validate.OneOf(volunteers.RELATIONS))
    phone = Phone(required=True)
    accompanies = YesNo(load_default=False)


class Entry(Input):
    """A registration made on a volunteer's behalf, with their consent."""

    class Meta(Input.Meta):
        include: ClassVar = {field.name: input_field(field) for field in FIELDS}

    name = Text(required=True, max=60)
    sex = fields.String(required=True, validate=validate.OneOf(volunteers.SEXES))
    birth_date = Text(required=True, max=20)
    identity = fields.Nested(DocumentInput(), required=True)
    residence_code = Text(required=True, max=20)
    phone = Phone(required=True)
    organisation_id = Id(required=True)
    consent_version = Text(required=True, max=20)
    email = fields.Email(load_default=None, allow_none=True, validate=validate.Length(max=200))
    wants_email = YesNo(load_default=False)
    language = fields.String(load_default="zh", validate=validate.OneOf(volunteers.LANGUAGES))
    guardian = fields.Nested(GuardianInput(), load_default=None, allow_none=True)


class RegistrationInput(Entry):
    """A self-registration."""

    password = Secret(required=True)
