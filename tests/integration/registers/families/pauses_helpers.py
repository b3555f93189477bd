"""Helpers that test_pauses.py shares with other test files."""

from services.registers.casework.families.cases.visitors import Visitor
from tests.integration.registers.federation import reversed_twice
from tests.integration.registers.rights_desk.office import REASON


def pause(federation, person_id, by=None, desk_id=None, **values):
    """Pause the person's visits, by default as the head, and return the pause's API path."""
    values |= {"volunteer_id": person_id, "organisation_id": desk_id or federation.county}
    response = federation.post(by or federation.head, "visit-pauses", **values, **REASON)
    return f"visit-pauses/{response['pause_id']}"


def report(federation, what, by=None, **values):
    """Report an incident with the text ``what``, by default as the head, and return its id."""
    return federation.post(by or federation.head, "incidents", what=what, **values)["incident_id"]


def can_visit(federation, person_id):
    federation.deliver(reversed_twice)
    return bool(Visitor(person_id, federation.office.context).pairing_filters())
