"""Whom the office knows, according to this service's profiles."""

from services.volunteers.core.people.domain.volunteers import is_from_staff
from services.volunteers.core.records.domain.types import Volunteer
from shared.people.known_people import KnownPeople


def _has_role(person: Volunteer) -> bool:
    return bool(person.get("grants"))


def _has_hours(person: Volunteer) -> bool:
    service = person.get("service")
    return bool(service and service["minutes"])


KNOWN_PEOPLE = KnownPeople(was_entered=is_from_staff, has_role=_has_role, has_attended=_has_hours)
