"""Every API route returns the expected status to every role, and to anonymous callers.

A Route is (method, path, expected statuses, body). The statuses follow the order of CALLERS:
anonymous, owner of the record, another volunteer, organiser of the town, organiser elsewhere,
coordinator of the county, coordinator elsewhere, administrator, owner as coordinator. Each
module in FEATURES adds its ROUTES, and a ``prepare`` function that creates their records.
"""

from collections.abc import Callable
from types import ModuleType

import pytest
from flask.testing import FlaskClient

from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix import anomalies as findings
from tests.integration.hours.access_matrix import certificates, handovers, rewards, rules
from tests.integration.hours.access_matrix import corrections as late
from tests.integration.hours.access_matrix import notices as notice
from tests.integration.hours.access_matrix import time_credits as ledger
from tests.integration.hours.access_matrix.callers import (
    CALLERS,
    COUNTY,
    PATH,
    TOWN,
    VOLUNTEER,
    Route,
)
from tests.integration.hours.service import HoursService, organisation, person
from tests.support.suites import sample
from tests.unit.hours.attendances import attendance

FEATURES: tuple[ModuleType, ...] = (
    certificates,
    findings,
    late,
    ledger,
    rewards,
    rules,
    notice,
    handovers,
)
MONTHS = "from=2026-05&to=2026-05"
SECRETS = "/api/v1/health/secrets-confirmation"
OTHER_ROUTES = {
    "tasks": Route("GET", "/api/v1/today/hours", [401, 403, 403, 200, 200, 200, 200, 200, 200]),
    "sole decisions": Route(
        "GET", "/api/v1/sole-decisions/hours", [401, 403, 403, 403, 403, 200, 200, 200, 200]
    ),
    "search": Route(
        "GET", "/api/v1/search/hours?word=1", [401, 403, 403, 200, 200, 200, 200, 200, 200]
    ),
    "system status": Route("GET", "/api/v1/health", [401, 403, 403, 403, 403, 200, 200, 200, 200]),
    "secrets status": Route("GET", SECRETS, [401, 403, 403, 403, 403, 403, 403, 200, 403]),
    "confirming unchecked secrets": Route(
        "POST", SECRETS, [401, 403, 403, 403, 403, 403, 403, 409, 403]
    ),
    "my hours": Route("GET", "/api/v1/hours/me", [401, 200, 200, 200, 200, 200, 200, 200, 200]),
    "my year": Route("GET", "/api/v1/hours/me/year", [401, *[200] * 8]),
    "my card of an empty year": Route(
        "GET", "/api/v1/hours/me/year/card.jpg?year=2000", [401, *[404] * 8]
    ),
    "my statement": Route(
        "GET",
        "/api/v1/hours/me/statement",
        [401, 200, 200, 200, 200, 200, 200, 200, 200],
    ),
    "a volunteer's hours": Route(
        "GET",
        f"/api/v1/hours/volunteers/{VOLUNTEER}",
        [401, 200, 403, 403, 403, 200, 403, 200, 200],
    ),
    "a volunteer's statement": Route(
        "GET",
        f"/api/v1/hours/volunteers/{VOLUNTEER}/statement",
        [401, 200, 403, 403, 403, 200, 403, 200, 200],
    ),
    "the town's totals": Route(
        "GET",
        f"/api/v1/hours/totals?organisation_id={TOWN}&{MONTHS}",
        [401, 403, 403, 200, 403, 200, 403, 200, 200],
    ),
    "one's own totals": Route(
        "GET",
        f"/api/v1/hours/totals?{MONTHS}&by=organisation",
        [401, 403, 403, 200, 200, 200, 200, 200, 200],
    ),
    "reversal": Route(
        "POST",
        "/api/v1/journals/{journal}/reverse",
        [401, 403, 403, 403, 403, 201, 403, 201, 403],
        {"reason": "不在现场"},
    ),
}
ROUTES: dict[str, Route] = OTHER_ROUTES | {
    name: route for feature in FEATURES for name, route in feature.ROUTES.items()
}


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
@pytest.mark.sampled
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
