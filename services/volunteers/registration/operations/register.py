"""Validate and store registrations.

Order 67, the regulation on volunteer service records, sets the required details and consent
(articles 5 and 6). Birth date and sex default to those in the ID number, and the area of residence
to the organisation's area.

A person who is entered on site or imported from a list may have only a name (``by_name_only``) and
a placeholder for the ID document. Staff add the rest later. Someone whom an organiser enters on
site earns hours only once a coordinator confirms the entry.
"""

import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from services.volunteers.accounts.store.passwords import personal_data
from services.volunteers.context import Context
from services.volunteers.organisations.domain.tree import (
    AreaMissing,
    final_successor,
    parse_residence_code,
    split_path,
)
from services.volunteers.organisations.store.tree import is_district
from services.volunteers.people.domain import documents, volunteers
from services.volunteers.people.domain.documents import (
    UNVERIFIED,
    AgeLimits,
    build_external_key,
    check_age,
    placeholder_document,
)
from services.volunteers.people.store.people import NumberTaken, SameCommand
from services.volunteers.records.domain import formats
from services.volunteers.records.domain.formats import parse_date
from services.volunteers.records.domain.types import AccountState, Guardian, Organisation, Volunteer
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.contracts.volunteer_fields import FIELDS
from shared.ids import command_id
from shared.json_types import JsonDict
from shared.parsing.identity_numbers import redact
from shared.parsing.phones import parse_phone
from shared.refusal import Invalid
from shared.security.auth import Identity

# A part of the stored placeholder document of people who are entered on site.
_SOURCE = "on site"


@dataclass(frozen=True, slots=True, kw_only=True)
class Registration:
    """Raw registration input. Secrets are excluded from the repr to keep them out of logs."""

    name: str
    sex: str
    birth_date: str
    identity: Mapping[str, Any] = field(repr=False)
    """{"kind", "number", "country"?}"""
    residence_code: str | None
    phone: object
    organisation_id: str
    consent_version: str | None
    email: str | None = None
    wants_email: bool = False
    language: str = "zh"
    skills: Sequence[str] = ()
    service_kinds: Sequence[str] = ()
    guardian: Mapping[str, Any] | None = None
    """{"name", "relation", "phone", "accompanies"}"""
    password: str | None = field(default=None, repr=False)
    document: documents.IdentityDocument | None = field(default=None, repr=False)
    """A parsed or placeholder document to use instead of ``identity``."""
    has_phone: bool = True
    by_name_only: bool = False
    """Whether the person comes from a list without an ID document, and may lack other details."""


def register_volunteer(
    registration: Registration, *, context: Context, by: str | None = None
) -> Volunteer:
    """Create and return a volunteer. ``by`` is the ID of a coordinator acting on their behalf.

    Raises field errors, and AlreadyRegistered for a duplicate ID document.
    """
    organisation = context.store.organisations.get_active(
        registration.organisation_id, field="organisation_id"
    )
    at = context.clock()
    person_id = command_id()
    person = build_person(
        registration, person_id=person_id, organisation=organisation, context=context, at=at, by=by
    )
    # ID numbers are encrypted, so a duplicate is found by its keyed hashes (blind indexes).
    holders = set(
        context.store.people.find_by_blind_indexes(person["identity"]["indexes"]).values()
    )
    if holders == {person_id}:  # a retry: this command has stored the ID number already
        person = context.store.people.get(person_id)
    else:
        # Check the phone first, so that a phone at its limit cannot be used to probe ID numbers.
        check_phone(person["phone"], context)
        if holders:
            raise volunteers.AlreadyRegistered()
        if registration.password is not None:
            person["password_hash"] = context.store.passwords.hash(registration.password)
        person = insert_volunteer(person, at, context.store)
    if registration.password is not None:
        # File a claim to each record that staff may have entered for the same person.
        context.store.claims.recognise(person, at)
    return person


def check_phone(phone: str | None, context: Context) -> None:
    """Raise PhoneOverused if the phone number already has the maximum number of accounts."""
    if phone and len(context.store.people.find_by_phone(phone)) >= context.settings.phone_accounts:
        raise volunteers.PhoneOverused(field="phone", most=context.settings.phone_accounts)


def build_person(
    registration: Registration,
    *,
    person_id: str,
    organisation: Organisation,
    context: Context,
    at: datetime,
    by: str | None,
) -> Volunteer:
    """Validate a registration and build the volunteer record, without database access.

    The password is checked but not hashed, and the store adds derived fields and the event later.
    Raises a Refusal for the first invalid field.
    """
    store = context.store
    settings = context.settings
    document, birth_date, guardian = _validate_identity(registration, settings, at)
    volunteers.check_consent(registration.consent_version, settings.consent_version)
    volunteers.check_mail(registration.email, registration.wants_email)
    name = formats.parse_name(registration.name)
    phone = (
        parse_phone(registration.phone, settings.phone_region) if registration.has_phone else None
    )
    if registration.password is not None:
        identity_number = "" if document.kind == UNVERIFIED else document.number
        owner = personal_data(name, phone, birth_date, identity_number)
        store.passwords.check(registration.password, owner=owner)
    person: Volunteer = {
        "_id": person_id,
        "number": formats.new_number(secrets.randbelow),
        "name": name,
        "sex": registration.sex,
        "birth_date": birth_date,
        "identity": store.vault.seal(document, person_id),
        "residence_code": _parse_residence(registration),
        "phone": phone,
        **volunteers.extract_profile_fields(
            {spec.name: getattr(registration, spec.name) for spec in FIELDS}
        ),
        "consents": [{"version": settings.consent_version, "at": at, "entered_by": by}],
        "guardian": guardian,
        "organisation_id": organisation["_id"],
        "organisation_path": organisation["path"],
        "email": registration.email,
        "wants_email": registration.wants_email,
        "language": registration.language,
        **initial_fields(at, by),
    }
    if registration.by_name_only:
        person["by_name_only"] = person["from_list"] = True
    return person


def _validate_identity(
    registration: Registration, settings: VolunteerSettings, at: datetime
) -> tuple[documents.IdentityDocument, str, Guardian | None]:
    """Parse and cross-check the ID document, birth date and guardian."""
    document = registration.document or documents.parse_document(
        registration.identity["kind"],
        registration.identity["number"],
        registration.identity.get("country") or "",
    )
    guardian = parse_guardian(registration.guardian, settings, at)
    born = check_personal_details(
        document,
        registration.birth_date,
        registration.sex,
        guardian,
        may_be_incomplete=registration.by_name_only,
        settings=settings,
        at=at,
    )
    return document, born, guardian


def check_personal_details(
    document: documents.IdentityDocument,
    born: str,
    sex: str,
    guardian: Guardian | None,
    *,
    may_be_incomplete: bool,
    settings: VolunteerSettings,
    at: datetime,
) -> str:
    """Cross-check the details, and return the birth date as it is stored.

    Only an incomplete record may lack the sex or all or part of the birth date.
    """
    if may_be_incomplete:
        born = born and formats.parse_birth_date(born)
    elif not born:
        raise BirthDateNeeded(field="birth_date")
    elif not sex:
        raise SexNeeded(field="sex")
    else:
        day = parse_date(born)
        documents.check_matches_holder(document, day, sex)
        born = day.isoformat()
    if born:
        ages = AgeLimits(settings.minimum_age, settings.accompanied_age, settings.guardian_age)
        check_age(born, at.astimezone(ZoneInfo(settings.timezone)).date(), guardian, ages)
    return born


def _parse_residence(registration: Registration) -> str | None:
    """Return the residence code, which is optional when ``document`` is set."""
    if registration.document is not None and not registration.residence_code:
        return None
    return parse_residence_code(registration.residence_code or "", is_district)


def parse_guardian(
    details: Mapping[str, Any] | None, settings: VolunteerSettings, at: datetime
) -> Guardian | None:
    """Validate a guardian's details and record their consent time."""
    if details is None:
        return None
    return {
        "name": formats.parse_name(details["name"], field="guardian.name"),
        "relation": details["relation"],
        "phone": parse_phone(details["phone"], settings.phone_region, field="guardian.phone"),
        "accompanies": bool(details.get("accompanies")),
        "consented_at": at,
    }


def initial_fields(at: datetime, by: str | None) -> AccountState:
    return {
        "status": "active",
        "standings": [],  # the history of status changes
        "team_ids": [],
        "qualifications": [],
        "grants": [],  # roles
        "password_hash": None,
        "sign_in_code": None,
        "provisional_by": None,  # who helped to set the password, until the owner is confirmed
        "phone_proved_at": None,
        "revision": 1,
        "created_at": at,
        "created_by": by,
        "reached_by": {"sms": by, "email": by},  # who entered each; None for the owner
    }


def insert_volunteer(person: Volunteer, at: datetime, store: Store) -> Volunteer:
    """Insert the volunteer, generating a new volunteer number on a collision."""
    [person] = store.former_identities.with_former_accounts([person])
    while True:
        record = store.people.prepare_insert(person, at)
        try:
            store.people.insert(record)
        except NumberTaken:
            person = {**person, "number": formats.new_number(secrets.randbelow)}
        except (SameCommand, volunteers.AlreadyRegistered):
            holders = store.people.find_by_blind_indexes(person["identity"]["indexes"])
            return _resolve_duplicate(person, set(holders.values()), store)
        else:
            return record


def _resolve_duplicate(person: Volunteer, holders: set[str], store: Store) -> Volunteer:
    """Return the existing record on an idempotent retry, otherwise raise AlreadyRegistered."""
    if holders == {person["_id"]}:
        return store.people.get(person["_id"])
    raise volunteers.AlreadyRegistered()


class BirthDateNeeded(Invalid):
    zh = "该证件号码不含出生日期，请填写。"
    en = "Enter the date of birth. It is not part of this type of ID number."


class SexNeeded(Invalid):
    zh = "该证件号码不含性别信息，请选择。"
    en = "Select the gender. It is not part of this type of ID number."


def complete_identity(form_data: JsonDict) -> tuple[documents.IdentityDocument, JsonDict]:
    """Return the ID document, and the form data with birth date and sex filled in.

    Raises ID document errors, BirthDateNeeded, SexNeeded.
    """
    identity = form_data["identity"]
    document = documents.parse_document(identity["kind"], identity["number"], identity["country"])
    birth_date = form_data["birth_date"] or document.birth_date()
    if birth_date is None:
        raise BirthDateNeeded(field="birth_date")
    sex = form_data["sex"] or document.sex()
    if sex is None:
        raise SexNeeded(field="sex")
    return document, {**form_data, "birth_date": str(birth_date), "sex": sex}


def complete_registration(form_data: JsonDict, *, store: Store) -> JsonDict:
    """Return the form data with birth date, sex and area of residence filled in.

    Raises the errors of complete_identity, and AreaMissing.
    """
    _, completed = complete_identity(form_data)
    code = form_data["residence_code"] or find_area_code(form_data["organisation_id"], store)
    if code is None:
        raise AreaMissing(field="residence_code")
    return {**completed, "residence_code": code}


def find_area_code(organisation_id: str, store: Store) -> str | None:
    """Return the area code of the organisation or of its nearest ancestor that has one."""
    node = store.organisations.find(organisation_id)
    if node is None:
        return None
    ids = split_path(node["path"])
    codes = {ancestor["_id"]: ancestor["code"] for ancestor in store.organisations.find_many(ids)}
    return next((code[:12] for key in reversed(ids) if (code := codes.get(key))), None)


def enter_volunteer(registration: Registration, *, actor: Identity, context: Context) -> Volunteer:
    """Register a volunteer without a password. They can set one with a sign-in code.

    Raises OutOfScope and the errors of register_volunteer.
    """
    organisation = context.store.organisations.get_active(
        registration.organisation_id, field="organisation_id"
    )
    actor.must_reach("coordinator", organisation["path"])
    return register_volunteer(registration, context=context, by=actor.volunteer_id)


def register_entered(data: Mapping[str, Any], *, context: Context) -> None:
    """Create the volunteer from a person_entered or child_added event. Redeliveries are ignored.

    A payload with ``stated_age`` is a child, and ``entered_by`` is then the guardian.
    """
    person_id = data["volunteer_id"]
    at = context.clock()
    data = {"sex": "", "birth_date": "", "phone": None, **data}  # child_added has none of them
    if context.store.people.find(person_id):
        return
    host_id = data["organisation_id"]
    organisation = final_successor(host_id, context.store.organisations.get)
    document = placeholder_document(build_external_key(host_id, _SOURCE, person_id))
    person: Volunteer = {
        "_id": person_id,
        "number": formats.new_number(secrets.randbelow),
        "name": redact(data["name"]),  # an event of an earlier release may still be queued
        "sex": data["sex"] or "",
        "birth_date": data["birth_date"] or "",
        "phone": data["phone"],
        "identity": context.store.vault.seal(document, person_id),
        "residence_code": None,
        **volunteers.get_profile_fields({}),
        "consents": [
            {
                "version": context.settings.consent_version,
                "at": at,
                "entered_by": data["entered_by"],
            }
        ],
        "guardian": None,
        "organisation_id": organisation["_id"],
        "organisation_path": organisation["path"],
        "email": None,
        "wants_email": False,
        "language": "zh",
        **initial_fields(at, data["entered_by"]),
        "by_name_only": True,
    }
    if "stated_age" in data:
        by = data["entered_by"]
        person["stated_age"] = data["stated_age"]
        # ``is_own_word``: only the guardian says so, and no coordinator has checked it.
        person["guardian_links"] = [
            {"guardian_id": by, "confirmed_by": by, "confirmed_at": at, "is_own_word": True}
        ]
    coordinators = context.store.people.list_coordinators_over(organisation["path"])
    if "stated_age" not in data and any(row["_id"] == data["entered_by"] for row in coordinators):
        person["entry_confirmed"] = {"by": data["entered_by"], "at": at}
    if not data["birth_date"] and "stated_age" not in data:
        # By the event's contract, omitting the birth date states that the person is an adult.
        person["adult"] = {"by": data["entered_by"], "at": at}
    if organisation["_id"] != host_id:  # a merged organisation's activity goes on
        # Revoking the merger then returns the person to the activity's organisation.
        person["handover"] = {"from_id": host_id, "to_id": organisation["_id"]}
    insert_volunteer(person, at, context.store)
