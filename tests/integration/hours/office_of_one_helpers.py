"""Helpers that test_office_of_one.py shares with other test files."""

from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import PATH
from tests.integration.hours.service import person

COUNTY = PATH.split("/")[1]
REASON = {"alone_reason": "本单位只有我一人"}


def appoint(office_api, volunteer_id):
    roles = [{"role": "coordinator", "organisation_id": COUNTY}]
    state = person(volunteer_id, PATH, roles=roles, revision=9)
    office_api.service.replicate(VolunteerRegistered, state)
