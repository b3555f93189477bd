"""Search and serialise volunteers. ID numbers and secrets are never included."""

from datetime import date, datetime
from typing import TypedDict
from zoneinfo import ZoneInfo

from services.volunteers.domain.ages import AgeLimits, must_be_accompanied
from services.volunteers.domain.qualifications import Qualification, list_qualifications
from services.volunteers.domain.records import (
    Consent,
    Guardian,
    ProfileFields,
    Role,
    RoleChange,
    RoleGrant,
    StatusChange,
    Volunteer,
)
from services.volunteers.domain.roles import history
from services.volunteers.domain.volunteers import get_profile_fields
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from services.volunteers.store.phones import mask_phone
from services.volunteers.store.search import Search
from shared.paging import CountedPage


class VolunteerSummary(TypedDict):
    """A volunteer as shown in lists."""

    volunteer_id: str
    number: str
    name: str
    sex: str
    status: str
    organisation_id: str
    organisation_path: str
    team_ids: list[str]
    phone: str | None


class Profile(VolunteerSummary, ProfileFields):
    """A volunteer's full details, with the phone number unmasked."""

    birth_date: str
    residence_code: str | None
    email: str | None
    wants_email: bool
    language: str
    qualifications: list[str]
    all_qualifications: list[Qualification]
    availability: list[str]
    accepts_invitations: bool
    accepts_messages: bool
    guardian: Guardian | None
    consents: list[Consent]
    standings: list[StatusChange]  # the history of status changes
    created_at: datetime
    revision: int
    identity_kind: str
    must_be_accompanied: bool
    roles: list[Role]
    role_history: list[RoleChange]
    can_sign_in: bool
    merged_into: str | None
    second_factor: bool
    provisional: bool  # the password was set by code and the owner's identity is unconfirmed


def serialise_profile(person: Volunteer, settings: VolunteerSettings, at: datetime) -> Profile:
    """Serialise a full profile for the volunteer or their coordinator."""
    today = at.astimezone(ZoneInfo(settings.timezone)).date()
    ages = AgeLimits(settings.minimum_age, settings.accompanied_age, settings.guardian_age)
    born = date.fromisoformat(person["birth_date"])
    return {
        "volunteer_id": person["_id"],
        "number": person["number"],
        "name": person["name"],
        "sex": person["sex"],
        "status": person["status"],
        "organisation_id": person["organisation_id"],
        "organisation_path": person["organisation_path"],
        "team_ids": person["team_ids"],
        "birth_date": person["birth_date"],
        "residence_code": person["residence_code"],
        "phone": person["phone"],
        "email": person["email"],
        "wants_email": person["wants_email"],
        "language": person["language"],
        "qualifications": person["qualifications"],
        "all_qualifications": list_qualifications(person),
        "availability": person.get("availability", []),
        "accepts_invitations": person.get("accepts_invitations", True),
        "accepts_messages": person.get("accepts_messages", True),
        "guardian": person["guardian"],
        "consents": person["consents"],
        "standings": person["standings"],
        "created_at": person["created_at"],
        "revision": person["revision"],
        **get_profile_fields(person),
        "identity_kind": person["identity"]["kind"],
        "must_be_accompanied": must_be_accompanied(born, today, ages),
        "roles": [serialise_grant(grant) for grant in person["grants"]],
        "role_history": history(person),
        "merged_into": person.get("merged_into"),
        "can_sign_in": person["password_hash"] is not None,
        "second_factor": bool(person.get("second_factor")),
        "provisional": person.get("provisional_by") is not None,
    }


def serialise_summary(person: Volunteer) -> VolunteerSummary:
    """Serialise a volunteer for a list, with the phone number masked."""
    return {
        "volunteer_id": person["_id"],
        "number": person["number"],
        "name": person["name"],
        "sex": person["sex"],
        "status": person["status"],
        "organisation_id": person["organisation_id"],
        "organisation_path": person["organisation_path"],
        "team_ids": person["team_ids"],
        "phone": mask_phone(person["phone"]),
    }


def serialise_grant(grant: RoleGrant) -> Role:
    return {
        "role": grant["role"],
        "organisation_id": grant["organisation_id"],
        "organisation_path": grant["organisation_path"],
    }


def search(filters: Search, store: Store) -> CountedPage[VolunteerSummary]:
    """Return a page of volunteers.

    Matches part of a name, pinyin or its initials, a phone suffix or a volunteer number. Raises
    CursorInvalid.
    """
    rows, next_cursor = store.people.search(filters)
    return {
        "items": [serialise_summary(row) for row in rows],
        "next_cursor": next_cursor,
        "total": store.people.count(filters),
    }
