"""Every API route returns the expected status to every role, and to anonymous callers.

A Route is (method, path, expected statuses, body). The statuses follow the order of CALLERS:
anonymous, owner of the record, another volunteer, organiser of the town, organiser elsewhere,
coordinator of the county, coordinator elsewhere, administrator, owner as coordinator. Each
module in FEATURES adds its ROUTES, and a ``prepare`` function that creates their records.
"""

from collections.abc import Callable

import pytest
from flask.testing import FlaskClient

from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix.callers import (
    CALLERS,
    COUNTY,
    PATH,
    TOWN,
    VOLUNTEER,
)
from tests.integration.hours.access_matrix.routes import (
    FEATURES,
    OTHER_ROUTES,
    ROUTES,
)
from tests.integration.hours.service import HoursService, organisation, person
from tests.support.samples import sample
from tests.unit.hours.attendances import attendance


@pytest.fixture
def journal(service: HoursService) -> str:
    """Credit the volunteer in the town and return the journal id."""
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("镇", PATH)
    )
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))
    service.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    [row] = service.journals()
    return str(row["_id"])


@pytest.mark.usefixtures("check_openapi")
@pytest.mark.parametrize("route", sample(list(ROUTES), "access"))
def test_route_returns_the_expected_status_to_each_caller(
    route: str,
    journal: str,
    service: HoursService,
    api: FlaskClient,
    bearer: Callable[..., dict[str, str]],
) -> None:
    definition = ROUTES[route]
    prepare = next((feature.prepare for feature in FEATURES if route in feature.ROUTES), None)
    statuses = []
    for who in CALLERS.values():
        if not statuses or statuses[-1] < 400:  # a refusal leaves the records for the next caller
            facts = prepare(service) if prepare else {"journal": journal}
        path, body = definition.filled(facts)
        headers = bearer(*who) if who else {}
        response = api.open(path, method=definition.method, headers=headers, json=body)
        statuses.append(response.status_code)
        if route == "reversal":  # so that the next caller can reverse it
            service.database["journals"].delete_one({"kind": "reversal"})
    assert dict(zip(CALLERS, statuses, strict=True)) == dict(
        zip(CALLERS, definition.expected, strict=True)
    )


def test_route_names_are_unique() -> None:
    assert len(ROUTES) == len(OTHER_ROUTES) + sum(len(feature.ROUTES) for feature in FEATURES)
