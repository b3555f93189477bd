"""Expected statuses of the rule, simulation and extra-hours routes."""

from services.hours.core.rules.operations import set_rules
from services.hours.oversight.rule_simulations.operations.recount import recount_by_rules
from services.hours.oversight.rule_simulations.operations.requests import simulate_rules
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER, Route
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import at, attendance

ROOT = Identity("root", "V0", (Grant("administrator", "/"),))

ROUTES = {
    "rules in force": Route(
        "GET",
        f"/api/v1/rules?organisation_id={TOWN}&date=2026-05-03",
        [401, 200, 200, 200, 200, 200, 200, 200, 200],
    ),
    "history of the rules": Route(
        "GET",
        f"/api/v1/rules/history?organisation_id={TOWN}",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "setting rules": Route(
        "POST",
        "/api/v1/rules",
        [401, 403, 403, 403, 403, 201, 403, 201, 201],
        {"organisation_id": TOWN, "from": "{tomorrow}", "values": {"step": 30}},
    ),
    "keeping the ID rule": Route(
        "POST",
        "/api/v1/rules/keep-identity-rule",
        [401, 403, 403, 403, 403, 204, 403, 204, 204],
        {"organisation_id": TOWN},
    ),
    "pending approvals": Route(
        "GET", "/api/v1/approvals", [401, 403, 403, 403, 403, 200, 200, 200, 200]
    ),
    "my long days": Route(
        "GET", "/api/v1/approvals/me", [401, 200, 200, 200, 200, 200, 200, 200, 200]
    ),
    "deciding about a long day": Route(
        "POST",
        f"/api/v1/approvals/{VOLUNTEER}/2026-05-03",
        [401, 403, 403, 403, 403, 200, 403, 200, 403],
        {"decision": "decline", "reason": "未经安排"},
    ),
    "simulations": Route(
        "GET",
        f"/api/v1/rules/trials?organisation_id={TOWN}",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "a simulation": Route(
        "GET", "/api/v1/rules/trials/{trial}", [401, 403, 403, 403, 403, 200, 403, 200, 200]
    ),
    "rows of a simulation": Route(
        "GET", "/api/v1/rules/trials/{trial}/lines", [401, 403, 403, 403, 403, 200, 403, 200, 200]
    ),
    "table of a simulation": Route(
        "GET", "/api/v1/rules/trials/{trial}/table", [401, 403, 403, 403, 403, 200, 403, 200, 200]
    ),
    "simulating rules": Route(
        "POST",
        "/api/v1/rules/trials",
        [401, 403, 403, 403, 403, 202, 403, 202, 202],
        {
            "organisation_id": TOWN,
            "from": "2026-05-01",
            "to": "2026-05-03",
            "values": {"step": 30},
        },
    ),
    "applying rules": Route(
        "POST",
        "/api/v1/rules/trials/{trial}/apply",
        [401, 403, 403, 403, 403, 202, 403, 202, 202],
        {"reason": "按新办法重新计算"},
    ),
    "confirming rules": Route(
        "POST",
        "/api/v1/rules/{row}/confirm",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
    "withdrawing rules": Route(
        "DELETE",
        "/api/v1/rules/{row}",
        [401, 403, 403, 403, 403, 200, 403, 200, 200],
    ),
}


def prepare(service: HoursService) -> dict[str, str]:
    """Create a rule change for tomorrow, a day over the limit and a finished simulation."""
    tomorrow = at("12:00", day=1).date()
    service.clock.now = at("12:00")
    row = set_rules(TOWN, tomorrow, {"step": 5}, by=ROOT, context=service.context)
    long = attendance("08:00", "18:00", ("08:00", "18:00"), name="long")
    service.credit(
        {**long, "volunteer_id": VOLUNTEER, "organisation_id": TOWN, "organisation_path": PATH}
    )
    may = (at("12:00", day=-2).date(), at("12:00").date())
    trial = simulate_rules(TOWN, *may, {"step": 10}, by=ROOT, context=service.context)
    recount_by_rules(context=service.context)
    return {"row": row["_id"], "tomorrow": tomorrow.isoformat(), "trial": trial["_id"]}
