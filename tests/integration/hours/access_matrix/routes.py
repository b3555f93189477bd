"""Every route of the hours service, with the status that each caller gets."""

from types import ModuleType

from tests.integration.hours.access_matrix import anomalies as findings
from tests.integration.hours.access_matrix import certificates, handovers, rewards, rules
from tests.integration.hours.access_matrix import corrections as late
from tests.integration.hours.access_matrix import notices as notice
from tests.integration.hours.access_matrix import time_credits as ledger
from tests.integration.hours.access_matrix.callers import (
    TOWN,
    VOLUNTEER,
    Route,
)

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
    "the town's waiting batches": Route(
        "GET",
        f"/api/v1/outstanding/hours?organisation_id={TOWN}&from=2026-05-01&to=2026-05-31",
        [401, 403, 403, 200, 403, 200, 403, 200, 200],
    ),
    "reminding the town": Route(
        "POST",
        "/api/v1/hours/reminders",
        [401, 403, 403, 403, 403, 409, 403, 409, 409],
        {"organisation_id": TOWN, "from": "2026-05-01", "to": "2026-05-31"},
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
