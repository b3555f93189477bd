"""Search and serialise volunteers and their access log, never with ID numbers or secrets.

An access log entry has ``by`` (the reader's id), ``about`` (the ids of the people concerned),
``what`` (such as "list", "details" or "change"), ``at`` and, for a program, ``api_key``.
"""

from collections.abc import Collection, Sequence
from datetime import date, datetime
from typing import Any, TypedDict
from zoneinfo import ZoneInfo

from services.volunteers.core.organisations.views import OrganisationView, list_children, list_roots
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.people.domain.attributes import Qualification, list_qualifications
from services.volunteers.core.people.domain.documents import AgeLimits, must_be_accompanied
from services.volunteers.core.people.domain.numbers import get_shown_number
from services.volunteers.core.people.domain.roles import history
from services.volunteers.core.people.domain.search import Search
from services.volunteers.core.people.domain.volunteers import (
    get_profile_fields,
    list_missing_details,
)
from services.volunteers.core.people.store.text_filter import load_text_filter
from services.volunteers.core.records.domain.types import (
    Consent,
    Guardian,
    ProfileFields,
    Role,
    RoleChange,
    RoleGrant,
    StatusChange,
    Volunteer,
)
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.parsing.phones import mask_phone
from shared.people.shared_names import is_left_off, name_for_volunteers
from shared.people.shared_text import Censor
from shared.security.auth import name_with_key
from shared.storage.mongo import Document
from shared.storage.paging import CountedPage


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
    incomplete: bool
    missing: list[str]
    must_be_accompanied: bool
    roles: list[Role]
    role_history: list[RoleChange]
    can_sign_in: bool
    merged_into: str | None
    second_factor: bool
    provisional: bool  # the password was set by code and the owner's identity is unconfirmed
    unconfirmed: list[str]  # steps that may have put the account in other hands, such as "reset"
    evidence_version: str  # a digest that changes with each further step
    needs_check_number: bool  # confirming the owner needs a number that only her password shows


def serialise_profile(person: Volunteer, settings: VolunteerSettings, at: datetime) -> Profile:
    """Serialise a full profile for the volunteer or their coordinator."""
    today = at.astimezone(ZoneInfo(settings.timezone)).date()
    ages = AgeLimits(settings.minimum_age, settings.accompanied_age, settings.guardian_age)
    return {
        "volunteer_id": person["_id"],
        "number": get_shown_number(person),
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
        "incomplete": bool(person.get("by_name_only")),
        "missing": list_missing_details(person),
        "must_be_accompanied": must_be_accompanied(person["birth_date"], today, ages),
        "roles": [serialise_grant(grant) for grant in person["grants"]],
        "role_history": history(person),
        "merged_into": person.get("merged_into"),
        "can_sign_in": person["password_hash"] is not None,
        "second_factor": bool(person.get("second_factor")),
        "provisional": person.get("provisional_by") is not None,
        "unconfirmed": sorted({step["step"] for step in evidence.list_steps(person)}),
        "evidence_version": evidence.get_version(person),
        "needs_check_number": evidence.get_check_number(person) is not None,
    }


def has_closed_powers(person: Volunteer, store: Store) -> bool:
    """Return whether the person has powers that she cannot use until staff confirm her in person.

    A power is a permission over other people's data. For example, a team leader who resets her
    password with an SMS code cannot manage her team until then. See people/domain/evidence.py.
    """
    is_unconfirmed = evidence.has_step(person, *evidence.CLOSING_POWERS)
    return is_unconfirmed and bool(store.powers.filter_holders([person["_id"]]))


def list_with_closed_powers(paths: Sequence[str], store: Store) -> list[str]:
    """Return the ids of the people in these subtrees for whom ``has_closed_powers`` holds."""
    ids = store.people.list_ids_with_steps(evidence.CLOSING_POWERS, paths)
    return sorted(store.powers.filter_holders(ids)) if ids else []


def serialise_summary(person: Volunteer) -> VolunteerSummary:
    """Serialise a volunteer for a list, with the phone number masked."""
    return {
        "volunteer_id": person["_id"],
        "number": get_shown_number(person),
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


def list_by_subject(
    volunteer_id: str, store: Store, *, cursor: str | None, limit: int
) -> dict[str, Any]:
    """Return a page of accesses to a volunteer's data, newest first. Raises CursorInvalid."""
    rows, next_cursor = store.accesses.list_page("about", volunteer_id, cursor, limit)
    items = _serialise_entries(rows, store, left_off_ids=store.left_off_names.ids())
    return {"items": items, "next_cursor": next_cursor}


def list_by_actor(
    volunteer_id: str, store: Store, *, paths: Sequence[str], cursor: str | None, limit: int
) -> dict[str, Any]:
    """Return a page of accesses made by a user, newest first.

    Only volunteers within ``paths`` are named. Raises CursorInvalid.
    """
    rows, next_cursor = store.accesses.list_page("by", volunteer_id, cursor, limit)
    subject_ids = {subject_id for row in rows for subject_id in row["about"]}
    names = {
        user["_id"]: user["name"]
        for user in store.people.find_many(subject_ids, "name", "organisation_path")
        if any(user["organisation_path"].startswith(path) for path in paths)
    }
    items = []
    for row in rows:
        subjects = [
            {"volunteer_id": key, "name": names[key]} for key in row["about"] if key in names
        ]
        others = len(row["about"]) - len(subjects)
        entry: Document = {name: row[name] for name in ("at", "what", "api_key") if name in row}
        items.append({**entry, "whom": subjects, "others": others})
    return {"items": items, "next_cursor": next_cursor}


def list_code_events(volunteer_id: str, store: Store, *, after: datetime) -> list[dict[str, Any]]:
    """Return the latest five sign-in code events (issued, used, confirmed) since ``after``.

    They are shown on the volunteer's profile because a code gives its issuer account access. For
    that reason they name the issuer even if her name is left off shared lists.
    """
    return _serialise_entries(store.accesses.list_code_events(volunteer_id, after, limit=5), store)


def _serialise_entries(
    rows: Sequence[Document], store: Store, *, left_off_ids: frozenset[str] = frozenset()
) -> list[dict[str, Any]]:
    """Serialise log entries with each actor's name and organisation, unless she is left off."""
    actor_ids = [row["by"] for row in rows]
    actors = store.people.find_many(actor_ids, "name", "organisation_id", "merged_ids")
    people = {actor["_id"]: actor for actor in actors}
    nodes = store.organisations.find_many(actor["organisation_id"] for actor in actors)
    offices = {node["_id"]: node["name"] for node in nodes}
    items = []
    for row in rows:
        item = {"at": row["at"], "what": row["what"], "by": None, "organisation": None}
        if person := people.get(row["by"]):
            name = name_for_volunteers(person, left_off_ids)
            item["by"] = name_with_key(name, row.get("api_key"))
            is_hidden = is_left_off(person, left_off_ids)
            item["organisation"] = "" if is_hidden else offices.get(person["organisation_id"])
        items.append(item)
    return items


class OrganisationWithCount(OrganisationView):
    people: int  # active volunteers, including those in sub-organisations


def list_with_volunteer_counts(store: Store, paths: Sequence[str]) -> list[OrganisationWithCount]:
    """Return the subtree roots, plus the children of a single root, with volunteer counts."""
    nodes = list_roots(store, paths)
    if len(nodes) == 1:
        nodes += list_children(store, nodes[0]["organisation_id"], "active")
    return [
        {**node, "people": store.people.count(Search(paths=[node["path"]], status="active"))}
        for node in nodes
    ]


def load_team_censor(
    team_names: Collection[str], office_ids: set[str], today: date, store: Store
) -> Censor:
    """Return a filter for teams' names, which often have their founder's: 陈丽华服务队."""
    left_off = store.left_off_names.load()
    return load_text_filter(team_names, office_ids, today, store.people, left_off).censor
