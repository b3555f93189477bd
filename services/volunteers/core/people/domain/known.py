"""Whom the office knows, according to this service's profiles."""

from services.volunteers.core.people.domain.volunteers import is_from_staff
from services.volunteers.core.records.domain.types import Volunteer
from shared.people.known_people import KnownPeople


def _has_role(person: Volunteer) -> bool:
    return bool(person.get("grants"))


def _has_hours(person: Volunteer) -> bool:
    service = person.get("service")
    return bool(service and service["minutes"])


KNOWING_FIELDS = ("created_by", "imported", "from_list", "grants", "service.minutes")
"""The fields of a profile that ``KNOWN_PEOPLE`` reads."""
KNOWN_PEOPLE = KnownPeople(was_entered=is_from_staff, has_role=_has_role, has_attended=_has_hours)


def is_own_choice(person: Volunteer) -> bool:
    """Return whether she left her name off herself, and no staff have confirmed that."""
    choice = person.get("name_choice")
    return choice is not None and choice["is_left_off"] and choice["by"] == person["_id"]


def is_unconfirmed(person: Volunteer) -> bool:
    """Apply ``KnownPeople.is_unconfirmed`` to a whole profile."""
    own_ids = {person["_id"]} if is_own_choice(person) else set()
    return KNOWN_PEOPLE.is_unconfirmed(person, [person["name"]], own_ids)
