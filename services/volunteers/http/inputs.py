"""API request schemas. These check format only; operations apply the business rules."""

from typing import Any, ClassVar

from marshmallow import ValidationError, fields, validate

from services.volunteers.domain import documents, roles, volunteers
from services.volunteers.domain.organisations import LEVELS
from shared.contracts.volunteer_fields import FIELDS, WEEKLY_SLOTS
from shared.web.schema_fields import Day, input_field, patch_field
from shared.web.schemas import CursorArgs, Id, Input, Prose, Text, YesNo

_MAX_LIST_LENGTH = validate.Length(max=50)


class Secret(fields.String):
    """A UTF-8 string of up to 1,000 characters that is never trimmed or normalised."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        text = str(super()._deserialize(value, attr, data, **kwargs))
        if len(text) > 1000:
            raise ValidationError("Longer than maximum length 1000.")
        try:
            text.encode()
        except UnicodeEncodeError:
            raise ValidationError("Contains characters that cannot be saved.") from None
        return text


class Phone(fields.Field[Any]):
    """A phone number, as text or as a numeric spreadsheet value."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        if isinstance(value, bool) or not isinstance(value, str | int | float):
            raise ValidationError("Not a valid string.")
        return value[:60] if isinstance(value, str) else value


class DocumentInput(Input):
    kind = fields.String(required=True, validate=validate.OneOf(documents.KINDS))
    number = Text(required=True, max=40)
    country = Text(load_default="", min=0, max=3)


class GuardianInput(Input):
    name = Text(required=True, max=60)
    relation = fields.String(required=True, validate=validate.OneOf(volunteers.RELATIONS))
    phone = Phone(required=True)
    accompanies = YesNo(load_default=False)


class CalendarDay(Day):
    """A date from 1900 to 2199."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        day = super()._deserialize(value, attr, data, **kwargs)
        if not "1900" < day < "2200":
            raise self.make_error("invalid", input=value, obj_type=self.OBJ_TYPE)
        return day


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
        fields.String(validate=validate.OneOf(tuple(WEEKLY_SLOTS))), validate=_MAX_LIST_LENGTH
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
    qualifications = fields.List(Text(max=40), validate=_MAX_LIST_LENGTH)
    qualification_expiry = fields.List(
        fields.Nested(QualificationInput()), validate=_MAX_LIST_LENGTH
    )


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


class StandingInput(Input):
    """The optional reason for leaving or being reinstated."""

    reason = Prose(load_default=None, allow_none=True, max=500)


class SuspensionInput(Input):
    reason = Prose(required=True, max=500)


class VolunteersArgs(CursorArgs):
    q = Text(load_default=None, max=50)
    phone_tail = Text(load_default=None, validate=validate.Regexp(r"\d{3,15}\Z"))
    number = Text(load_default=None, validate=validate.Regexp(r"\d{12}\Z"))
    status = fields.String(load_default=None, validate=validate.OneOf(volunteers.STATUSES))
    team_id = Id(load_default=None)
    organisation_id = Id(load_default=None)
    unverified = fields.Boolean(
        load_default=False,
        metadata={"description": "Only imported volunteers without an ID document."},
    )
    provisional = fields.Boolean(
        load_default=False,
        metadata={"description": "Only volunteers whose password, set by code, is unconfirmed."},
    )
    sort = fields.String(load_default="name", validate=validate.OneOf(("name", "newest")))


class OrganisationsArgs(CursorArgs):
    parent_id = Id(load_default=None)
    under = Id(load_default=None)
    level = fields.String(load_default=None, validate=validate.OneOf(LEVELS))
    code = Text(load_default=None, validate=validate.Regexp(r"\d{4,12}\Z"))
    status = fields.String(load_default="active", validate=validate.OneOf(("active", "closed")))
    q = Text(load_default=None, max=100)


class NewOrganisationInput(Input):
    name = Text(required=True, max=100)
    level = fields.String(required=True, validate=validate.OneOf(LEVELS))
    parent_id = Id(required=True)
    code = Text(load_default=None, allow_none=True, max=20)


class OrganisationInput(Input):
    name = Text(max=100)
    code = Text(allow_none=True, max=20)
    parent_id = Id()
    all_years = fields.Boolean(
        metadata={"description": "The move corrects a mistake: earlier years' figures move too."}
    )
    status = fields.String(validate=validate.OneOf(("active", "closed")))


class TeamsArgs(CursorArgs):
    organisation_id = Id(load_default=None)
    status = fields.String(load_default="active", validate=validate.OneOf(("active", "dissolved")))


class NewTeamInput(Input):
    name = Text(required=True, max=100)
    organisation_id = Id(required=True)
    leader_ids = fields.List(Id(), load_default=list, validate=_MAX_LIST_LENGTH)


class TeamInput(Input):
    name = Text(max=100)
    leader_ids = fields.List(Id(), validate=_MAX_LIST_LENGTH)
    status = fields.String(validate=validate.OneOf(("dissolved", "active")))


class GrantsArgs(CursorArgs):
    organisation_id = Id(load_default=None)


class GrantInput(Input):
    volunteer_id = Id(required=True)
    role = fields.String(required=True, validate=validate.OneOf(roles.ROLES))
    organisation_id = Id(required=True)


class OneTimeCode(Text):
    """A one-time code. Spaces, as in "123 456", are removed."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        return "".join(super()._deserialize(value, attr, data, **kwargs).split())


class SignInInput(Input):
    phone = Phone(required=True, metadata={"description": "Phone or volunteer number."})
    password = Secret(required=True)
    one_time_code = OneTimeCode(
        max=12,
        metadata={"description": ("Six-digit code, required if two-step verification is on.")},
    )


class RefreshInput(Input):
    refresh_token = Secret(required=True)


class AskForCodeInput(Input):
    """A request for a password reset code."""

    phone = Phone(required=True, metadata={"description": "Phone or volunteer number."})


class OwnCodeInput(AskForCodeInput):
    """A password reset with a code received by SMS or email."""

    code = OneTimeCode(required=True, max=12)
    new_password = Secret(required=True)


class CodeInput(Input):
    """A new password, with the volunteer number and a coordinator's sign-in code."""

    number = Text(required=True, validate=validate.Regexp(r"\d{12}\Z"))
    code = Text(required=True, max=40)
    new_password = Secret(required=True)


class ConsentInput(Input):
    """The version of the privacy notice being accepted."""

    consent_version = Text(required=True, max=20)


class PasswordInput(Input):
    old_password = Secret(required=True)
    new_password = Secret(required=True)


class PasswordAgainInput(Input):
    """Password confirmation, required unless the caller signed in within the last few minutes."""

    password = Secret()


class OneTimeCodeInput(Input):
    one_time_code = OneTimeCode(required=True, max=12)
