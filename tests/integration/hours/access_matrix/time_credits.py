"""Expected statuses of the wallet, donation and transfer routes."""

from tests.integration.hours.access_matrix.callers import OTHER, TOWN, VOLUNTEER, Route
from tests.integration.hours.service import HoursService
from tests.integration.hours.time_credits.wallets import NUMBERS, TEAM, THIRD, fill, open_office

ALL = [401, 200, 200, 200, 200, 200, 200, 200, 200]
OWNER_AND_COORDINATORS = [401, 200, 403, 403, 403, 200, 403, 200, 200]
ANY_VOLUNTEER = [401, 201, 201, 201, 201, 201, 201, 201, 201]
ROUTES = {
    "my wallet": Route("GET", "/api/v1/currency/me", ALL),
    "my wallet's statement": Route("GET", "/api/v1/currency/me/statement", ALL),
    "a volunteer's wallet": Route(
        "GET", f"/api/v1/currency/volunteers/{VOLUNTEER}", OWNER_AND_COORDINATORS
    ),
    "a volunteer's wallet statement": Route(
        "GET", f"/api/v1/currency/volunteers/{VOLUNTEER}/statement", OWNER_AND_COORDINATORS
    ),
    "the team's wallet": Route("GET", f"/api/v1/currency/teams/{TEAM}", OWNER_AND_COORDINATORS),
    "the team's statement": Route(
        "GET", f"/api/v1/currency/teams/{TEAM}/statement", OWNER_AND_COORDINATORS
    ),
    "the town's wallets": Route(
        "GET",
        f"/api/v1/currency/organisations/{TOWN}",
        [401, 403, 403, 200, 403, 200, 403, 200, 200],
    ),
    "donation": Route("POST", "/api/v1/currency/donations", ANY_VOLUNTEER, {"minutes": 5}),
    "team's donation": Route(
        "POST",
        f"/api/v1/currency/teams/{TEAM}/donations",
        [401, 201, 403, 403, 403, 403, 403, 403, 201],
        {"minutes": 5},
    ),
    "transfer": Route(
        "POST",
        "/api/v1/currency/transfers",
        ANY_VOLUNTEER,
        {"minutes": 5, "number": NUMBERS[THIRD]},
    ),
}


def prepare(service: HoursService) -> dict[str, str]:
    """Fund the wallets of all callers."""
    open_office(service)
    fill(service, **{f"volunteer__{VOLUNTEER}": 60, f"volunteer__{OTHER}": 60, f"team__{TEAM}": 60})
    return {}
