"""The office search for certificates."""

from services.hours.workspace.search.views import find
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.office.search import parse_query
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix import certificates
from tests.integration.hours.access_matrix.callers import COUNTY, PATH, TOWN, VOLUNTEER
from tests.integration.hours.service import organisation, person
from tests.unit.hours.attendances import attendance


def test_only_the_holders_coordinator_finds_a_certificate(service, app):
    county = organisation("县", f"/{COUNTY}/")
    service.replicate(OrganisationChanged, county, organisation("镇", PATH))
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))
    service.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    number = certificates.prepare(service)["number"]
    query = parse_query(number.lower().replace("-", " "))

    def titles(role, path):
        user = Identity("0" * 24, "1", (Grant(role, path),))
        with app.test_request_context():
            groups = find(query, user, context=service.context)
        return [hit["title"] for group in groups for hit in group["hits"]]

    assert titles("coordinator", PATH) == [number]
    assert titles("organiser", PATH) == titles("coordinator", "/elsewhere/") == []
