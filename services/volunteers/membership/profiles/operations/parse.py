"""Turn the submitted fields of a profile into validated updates, by the rules of registration."""

from collections.abc import Mapping
from typing import Any, Final

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import parse_residence_code
from services.volunteers.core.organisations.store.districts import is_district
from services.volunteers.core.people.domain import (
    attributes,
    documents,
    volunteers,
)
from services.volunteers.core.records.domain import formats
from services.volunteers.core.records.domain.types import (
    Guardian,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.core.registration.operations.details import (
    check_personal_details,
    parse_guardian,
)
from services.volunteers.core.registration.operations.register import check_phone
from shared.contracts.volunteer_background import BACKGROUND_NAMES
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.parsing.phones import parse_phone

_VERBATIM_FIELDS: Final = (
    "sex",
    "email",
    "wants_email",
    "language",
    "accepts_invitations",
    "accepts_messages",
)
QUALIFICATION_FIELDS = {"qualifications", "qualification_expiry", "withdrawn_qualifications"}


def parse_patch(person: Volunteer, patch: Mapping[str, Any], context: Context) -> VolunteerChanges:
    """Normalise the submitted fields and validate them individually and in combination."""
    updates: VolunteerChanges = {}
    for key in _VERBATIM_FIELDS:
        if key in patch:
            updates[key] = patch[key]
    updates = {**updates, **volunteers.extract_profile_fields(patch)}
    updates |= _parse_directory_fields(person, patch)
    if "name" in patch:
        updates["name"] = formats.parse_name(patch["name"])
    if "phone" in patch:
        updates["phone"] = parse_phone(patch["phone"], context.settings.phone_region)
        if updates["phone"] != person["phone"]:
            check_phone(updates["phone"], context)
    if "residence_code" in patch:
        updates["residence_code"] = parse_residence_code(patch["residence_code"], is_district)
    # She may stay in an organisation that has closed, but not move into one.
    if patch.get("organisation_id", person["organisation_id"]) != person["organisation_id"]:
        organisation = context.store.organisations.get_active(
            patch["organisation_id"], field="organisation_id"
        )
        updates |= {
            "organisation_id": organisation["_id"],
            "organisation_path": organisation["path"],
        }
    if patch.keys() & {"sex", "birth_date", "identity", "guardian"}:
        updates |= _parse_identity_fields(person, patch, context)
    merged: Volunteer = {**person, **updates}
    volunteers.check_mail(merged["email"], merged["wants_email"])
    return updates


def _parse_directory_fields(person: Volunteer, patch: Mapping[str, Any]) -> VolunteerChanges:
    updates: VolunteerChanges = {}
    if patch.keys() & QUALIFICATION_FIELDS:
        attested = patch.get("qualifications", person["qualifications"])
        expiry = patch.get("qualification_expiry")
        updates |= attributes.replace_attested(person, attested, expiry)
        updates |= attributes.note_withdrawn(person, updates)
    for name in BACKGROUND_NAMES:
        if name in patch and (patch[name] or person.get(name)):
            updates[name] = patch[name] or ""
    if "availability" in patch:
        updates["availability"] = [slot for slot in WEEKLY_SLOTS if slot in patch["availability"]]
    return updates


def _parse_identity_fields(
    person: Volunteer, patch: Mapping[str, Any], context: Context
) -> VolunteerChanges:
    """Cross-check birth date, sex, ID document and guardian, as at registration."""
    at = context.clock()
    updates: VolunteerChanges = {}
    if "identity" in patch:
        identity = patch["identity"]
        document = documents.parse_document(
            identity["kind"], identity["number"], identity.get("country") or ""
        )
        if document != context.store.vault.decrypt(person["identity"], person["_id"]):
            updates["identity"] = context.store.vault.seal(document, person["_id"])
        if person.get("by_name_only"):  # the details recorded on site were estimates
            updates["by_name_only"] = False
            patch = {**_details_from_document(document), **patch}
    else:
        document = context.store.vault.decrypt(person["identity"], person["_id"])
    if "guardian" in patch:
        guardian = parse_guardian(patch["guardian"], context.settings, at)
        if not _is_same_guardian(guardian, person["guardian"]):
            updates["guardian"] = guardian
    born = patch.get("birth_date", person["birth_date"])
    sex = patch.get("sex", person["sex"])
    born = check_personal_details(
        document,
        born,
        sex,
        updates.get("guardian", person["guardian"]),
        may_be_incomplete=updates.get("by_name_only", person.get("by_name_only", False)),
        settings=context.settings,
        at=at,
    )
    return {**updates, "sex": sex, "birth_date": born}


def _details_from_document(document: documents.IdentityDocument) -> dict[str, str]:
    """Return the birth date and sex encoded in the ID number, where available."""
    details = {"birth_date": document.birth_date(), "sex": document.sex()}
    return {name: str(value) for name, value in details.items() if value is not None}


def _is_same_guardian(first: Guardian | None, second: Guardian | None) -> bool:
    """Compare guardians ignoring the consent time, so that resubmitting is not a new consent."""
    return {**(first or {}), "consented_at": None} == {**(second or {}), "consented_at": None}
