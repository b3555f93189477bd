"""Expected statuses of the routes for templates and hand-overs."""

from tests.integration.hours.access_matrix.callers import Route
from tests.integration.hours.handovers.desk import SETTINGS, prepare

__all__ = ["ROUTES", "prepare"]

TEMPLATE = "/api/v1/records/templates/{template_id}"
HANDOVER = "/api/v1/records/handovers/{handover_id}"
UNKNOWN = {"correction_ids": ["0" * 24]}


def coordinators(status: int) -> list[int]:
    return [401, 403, 403, 403, 403, status, 403, status, status]


ROUTES = {
    "a template": Route("GET", TEMPLATE, coordinators(200)),
    "confirming a template": Route("PUT", TEMPLATE, coordinators(200), SETTINGS),
    "deleting a template": Route("DELETE", TEMPLATE, coordinators(204)),
    "pending hours": Route("GET", f"{TEMPLATE}/pending", coordinators(200)),
    "a template's month": Route("GET", f"{TEMPLATE}/month", coordinators(200)),
    "a month's file": Route(
        "POST", f"{TEMPLATE}/month/file", coordinators(409), {"month": "2020-01"}
    ),
    "handing hours over": Route("POST", f"{TEMPLATE}/handovers", coordinators(201)),
    "a template's hand-overs": Route("GET", f"{TEMPLATE}/handovers", coordinators(200)),
    "a template's corrections": Route("GET", f"{TEMPLATE}/corrections", coordinators(200)),
    "settling": Route("POST", f"{TEMPLATE}/corrections/settle", coordinators(409), UNKNOWN),
    "a hand-over": Route("GET", HANDOVER, coordinators(200)),
    "a hand-over's file": Route("POST", f"{HANDOVER}/file", coordinators(200)),
    "undoing a hand-over": Route("POST", f"{HANDOVER}/undo", coordinators(200)),
}
