"""A suspended or departed volunteer's hours cannot be spent, moved or certified.

GIVING and OFFICE name routes of the access matrix (ROUTES); each feature's ``prepare`` creates
the records for a valid request. The request is refused while VOLUNTEER is inactive, and succeeds
once VOLUNTEER is active again. OTHER is an administrator.
"""

from collections.abc import Callable

import pytest
from flask.testing import FlaskClient

from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from tests.integration.hours.access_matrix.callers import COUNTY, OTHER, PATH, TOWN, VOLUNTEER
from tests.integration.hours.access_matrix.routes import FEATURES, ROUTES
from tests.integration.hours.service import HoursService, organisation, person
from tests.support.samples import sample
from tests.unit.hours.attendances import attendance

GIVING = (
    "issuing certificates",
    "donation",
    "team's donation",
    "transfer",
    "reserving",
    "asking for a transfer",
)
"""The volunteer's own commands that spend, move or certify hours."""
OFFICE = ("handing over", "deciding a transfer", "printing certificates")
"""Staff commands that complete those."""


@pytest.mark.parametrize("status", ["suspended", "left"])
@pytest.mark.parametrize("route", sample(GIVING + OFFICE, "inactive"))
def test_inactive_volunteers_hours_cannot_be_spent_moved_or_certified(
    route: str,
    status: str,
    service: HoursService,
    api: FlaskClient,
    bearer: Callable[..., dict[str, str]],
) -> None:
    service.replicate(
        OrganisationChanged, organisation("县", f"/{COUNTY}/"), organisation("镇", PATH)
    )
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))
    service.credit(attendance(volunteer_id=VOLUNTEER, organisation_id=TOWN, organisation_path=PATH))
    facts = next(feature.prepare for feature in FEATURES if route in feature.ROUTES)(service)
    path, body = ROUTES[route].filled(facts)
    service.database["people"].update_one({"_id": VOLUNTEER}, {"$set": {"status": status}})
    who = (OTHER, [("administrator", "/")]) if route in OFFICE else (VOLUNTEER,)
    refused = api.open(path, method="POST", headers=bearer(*who, language="en"), json=body)
    assert (refused.status_code, refused.get_json()["type"]) == (403, "/problems/not-active")
    service.database["people"].update_one({"_id": VOLUNTEER}, {"$set": {"status": "active"}})
    assert api.open(path, method="POST", headers=bearer(*who), json=body).status_code < 300
