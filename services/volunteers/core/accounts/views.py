"""A user's active sessions and recent sign-in attempts, and how her account gets confirmed.

A session stores a ``method`` only if it began without the password. people/domain/evidence.py says
when an account must be confirmed, and when that needs its check number.
"""

from datetime import datetime
from typing import Any, TypedDict

from services.volunteers.core.accounts.domain import device_name
from services.volunteers.core.organisations.views import get_by_ids
from services.volunteers.core.people.domain import evidence, roles
from services.volunteers.core.records.domain.types import Organisation, Volunteer
from services.volunteers.store import Store
from shared.security.auth import Identity

_MAX_CONFIRMERS = 3


class SessionRow(TypedDict):
    session_id: str
    device: str
    method: str  # "password", "sms" or "wechat"
    began_at: datetime
    used_at: datetime
    current: bool


def list_sessions(user: Identity, store: Store, at: datetime) -> list[SessionRow]:
    """Return the user's sessions, most recently used first. ``current`` marks the caller's."""
    return [
        {
            "session_id": session["_id"],
            "device": device_name(session.get("device", "")),
            "method": session.get("method", "password"),
            "began_at": session["began_at"],
            "used_at": session["rotated_at"],
            "current": session["_id"] == user.session_id,
        }
        for session in store.sessions.list_for_volunteer(user.volunteer_id, at)
    ]


def list_sign_in_attempts(user: Identity, store: Store) -> list[dict[str, Any]]:
    """Return the user's last ten sign-in attempts."""
    return [
        {"at": entry["at"], "device": device_name(entry["device"]), "went_well": entry["went_well"]}
        for entry in store.sign_ins.latest(user.volunteer_id, 10)
    ]


class Confirmer(TypedDict):
    """An office that can confirm an account. No person is named: the reader may be an intruder."""

    role: str
    organisation: str


class Confirmation(TypedDict):
    is_pending: bool
    check_number: str | None
    confirmers: list[Confirmer]


def describe_confirmation(person: Volunteer, user: Identity, store: Store) -> Confirmation:
    """Describe the user's own confirmation. Only her present password shows the check number."""
    is_pending = evidence.needs_confirmation(person)
    number = evidence.get_check_number(person)
    # Setting a password ends every session, so one that still exists began with the present one.
    session = store.sessions.find_own(user.session_id, person["_id"]) if number else None
    return {
        "is_pending": is_pending,
        "check_number": number if session and not session.get("method") else None,
        "confirmers": _list_confirmers(person, store) if is_pending else [],
    }


def _has_office_in(colleague: Volunteer, county: Organisation) -> bool:
    return any(
        grant["role"] != "organiser" and grant["organisation_path"].startswith(county["path"])
        for grant in colleague["grants"]
    )


def _list_confirmers(person: Volunteer, store: Store) -> list[Confirmer]:
    """Return the nearest offices in which somebody can confirm this person's account."""
    path = person["organisation_path"]
    # The office with the longest path is the nearest, so it sorts first.
    offices = {
        (-len(grant["organisation_path"]), grant["organisation_id"], grant["role"])
        for colleague in _list_confirming_staff(person, store)
        for grant in colleague["grants"]
        if grant["role"] != "organiser" and path.startswith(grant["organisation_path"])
    }
    nearest = sorted(offices)[:_MAX_CONFIRMERS]
    organisations = get_by_ids(store, [key for _, key, _ in nearest])
    return [{"role": role, "organisation": organisations[key]["name"]} for _, key, role in nearest]


def _list_confirming_staff(person: Volunteer, store: Store) -> list[Volunteer]:
    """List the staff who may manage the account, preferring any who took no part in changing it."""
    path = person["organisation_path"]
    participants = evidence.list_participants(person)
    staff = [
        row
        for row in store.people.list_coordinators_over(path)
        if row["_id"] != person["_id"]
        and roles.can_manage(row, person)
        and not evidence.has_unconfirmed_password(row)
    ]
    county = store.organisations.find_county(path)
    has_powers = bool(store.powers.by_holder([person["_id"]]).get(person["_id"]))
    # Someone who never had a role and has no access to others' data need not travel to
    # the city.
    if county and roles.is_confirmed_within_county(person, has_powers=has_powers):
        county_staff = [row for row in staff if _has_office_in(row, county)]
        staff = county_staff or staff
    uninvolved = [row for row in staff if row["_id"] not in participants]
    # The used account of a present or former coordinator or administrator needs someone uninvolved,
    # even if that leaves nobody.
    if uninvolved or roles.needs_second_person(person):
        return uninvolved
    return staff
