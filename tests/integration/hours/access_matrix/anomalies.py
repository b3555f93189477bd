"""Expected statuses of the routes that list, dismiss and act on findings."""

from typing import Any

from services.hours.oversight.anomalies.domain.detectors import Thresholds
from services.hours.oversight.anomalies.operations import detect
from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER, Route
from tests.integration.hours.service import HoursService, person
from tests.unit.hours.attendances import at, attendance

ROUTES = {
    "findings": Route(
        "GET",
        f"/api/v1/findings?organisation_id={TOWN}",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "a finding": Route(
        "GET",
        "/api/v1/findings/{finding}",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
    ),
    "requesting a scan": Route(
        "POST", "/api/v1/findings/look", [401, 403, 403, 403, 403, 403, 403, 202, 403]
    ),
    "dismissing a finding": Route(
        "POST",
        "/api/v1/findings/{finding}/dismiss",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"reason": "夜间巡逻，情况属实"},
    ),
    "freezing for a finding": Route(
        "POST",
        "/api/v1/findings/{finding}/freeze",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"reason": "正在核实"},
    ),
    "rejecting self-approved hours": Route(
        "POST",
        "/api/v1/findings/{own_approval}/decline",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"reason": "查无此事"},
    ),
}


def prepare(service: HoursService) -> dict[str, str]:
    """Reset the data and create findings about a night shift and about self-approved hours."""
    for name in ("findings", "looks", "freezes", "journals", "accounts", "purses"):
        service.database[name].delete_many({})
    service.clock.now = at("30:00")
    service.replicate(VolunteerRegistered, person(VOLUNTEER, PATH))
    own: dict[str, Any] = {
        "volunteer_id": VOLUNTEER,
        "organisation_id": TOWN,
        "organisation_path": PATH,
    }
    service.credit(attendance("21:00", "25:00", ("21:00", "25:00"), name="late", **own))
    assert detect(context=service.context, limits=Thresholds()) == 1
    [finding] = service.database["findings"].find()
    facts = {"source": "import", "title": "台账", "minutes": 120, "balance": 0}
    own_approval = finding | {"_id": "f" * 24, "kind": "own_approval", "facts": facts}
    service.database["findings"].insert_one(own_approval)
    return {"finding": finding["_id"], "own_approval": own_approval["_id"]}
