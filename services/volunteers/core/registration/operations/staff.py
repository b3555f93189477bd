"""Build the account of a member of staff from the short form of set-up and invitations."""

from dataclasses import dataclass, field

from services.volunteers.context import Context
from services.volunteers.core.people.domain import documents, roles
from services.volunteers.core.records.domain.types import Organisation, Volunteer
from services.volunteers.core.registration.operations.register import Registration, build_person
from shared.refusal import Invalid


class RequiredWithoutIdentity(Invalid):
    zh = "未填写身份证号时，请填写出生日期和性别。"
    en = "Enter your date of birth and gender, or your ID number."


@dataclass(frozen=True, slots=True, kw_only=True)
class StaffDetails:
    """The short form. A resident ID number supplies the birth date and sex."""

    name: str
    phone: object
    identity: dict[str, str] | None = field(repr=False)
    birth_date: str | None
    sex: str | None
    password: str = field(repr=False)
    consent_version: str | None
    language: str


def build_staff_account(
    details: StaffDetails, person_id: str, organisation: Organisation, context: Context
) -> Volunteer:
    """Validate the form and build the record, with its password but no role. Needs no database."""
    if details.identity:
        document = documents.parse_document(documents.RESIDENT_CARD, details.identity["number"])
    else:
        key = documents.build_external_key(organisation["_id"], "set-up", person_id)
        document = documents.placeholder_document(key)
    birth_date = details.birth_date or document.birth_date()
    sex = details.sex or document.sex()
    if not birth_date or not sex:
        raise RequiredWithoutIdentity(field="sex" if birth_date else "birth_date")
    registration = Registration(
        name=details.name,
        sex=sex,
        birth_date=str(birth_date),
        identity={},
        document=document,
        residence_code=None,
        phone=details.phone,
        organisation_id=organisation["_id"],
        consent_version=details.consent_version,
        language=details.language,
        password=details.password,
    )
    try:
        person = build_person(
            registration,
            person_id=person_id,
            organisation=organisation,
            context=context,
            at=context.clock(),
            by=None,
        )
    except (documents.TooYoung, documents.GuardianNeeded):
        raise roles.RoleHolderTooYoung(field="birth_date") from None
    roles.check_adult(person, context.today)
    person["password_hash"] = context.store.passwords.hash(details.password)
    return person
