"""Validate and store registrations.

Order 67, the regulation on volunteer service records, sets the required details and consent
(articles 5 and 6). A person who is imported from a list may have only a name (``by_name_only``) and
a placeholder for the ID document. Staff add the rest later.
"""

import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from services.volunteers.context import Context
from services.volunteers.core.accounts.store.passwords import personal_data
from services.volunteers.core.organisations.domain.tree import (
    parse_residence_code,
)
from services.volunteers.core.organisations.store.districts import is_district
from services.volunteers.core.people.domain import documents, volunteers
from services.volunteers.core.people.domain.documents import (
    UNVERIFIED,
)
from services.volunteers.core.people.store.people import NumberTaken, SameCommand
from services.volunteers.core.records.domain import formats
from services.volunteers.core.records.domain.types import (
    AccountState,
    Guardian,
    Organisation,
    Volunteer,
)
from services.volunteers.core.registration.operations.details import (
    check_personal_details,
    parse_guardian,
)
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.contracts.volunteer_fields import FIELDS
from shared.ids import command_id
from shared.parsing.phones import parse_phone
from shared.security.auth import Identity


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
    holders = _find_document_holders(person, context.store)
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
        person["by_name_only"] = True
        person["from_list"] = True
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


def _parse_residence(registration: Registration) -> str | None:
    """Return the residence code, which is optional when ``document`` is set."""
    if registration.document is not None and not registration.residence_code:
        return None
    return parse_residence_code(registration.residence_code or "", is_district)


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
            if _find_document_holders(person, store) != {person["_id"]}:
                raise volunteers.AlreadyRegistered() from None
            return store.people.get(person["_id"])  # a retry: this command has stored her already
        else:
            return record


def _find_document_holders(person: Volunteer, store: Store) -> set[str]:
    """Return the ids of the stored volunteers who have this person's ID document."""
    return set(store.people.find_by_blind_indexes(person["identity"]["indexes"]).values())


def enter_volunteer(registration: Registration, *, actor: Identity, context: Context) -> Volunteer:
    """Register a volunteer without a password. They can set one with a sign-in code.

    Raises OutOfScope and the errors of register_volunteer.
    """
    organisation = context.store.organisations.get_active(
        registration.organisation_id, field="organisation_id"
    )
    actor.must_reach("coordinator", organisation["path"])
    return register_volunteer(registration, context=context, by=actor.volunteer_id)
