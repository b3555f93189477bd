"""The service's case types by URL segment. Importing this registers the confidential ones."""

from services.registers.casework.families.cases.catalogue import CARE_TYPES
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.incidents import INCIDENTS
from services.registers.context import Context
from services.registers.core.figures.cases.reported import REPORTED
from services.registers.core.figures.views.case_statistics import released_totals
from services.registers.core.figures.views.confidential_types import REGISTERED, register
from services.registers.planning.plans.cases.items import TASKS
from services.registers.records.awards.cases.notices import OBJECTIONS
from services.registers.records.projects.cases.applications import APPLICATIONS
from services.registers.records.projects.cases.calls import CALLS
from services.registers.records.projects.cases.projects import EXPENSES, PROJECTS
from services.registers.records.venues.cases.venues import VENUES
from shared.cases import SYSTEM, CaseRepository

KINDS = {
    "tasks": TASKS,
    "projects": PROJECTS,
    "calls": CALLS,
    "applications": APPLICATIONS,
    "places": VENUES,
    "reported": REPORTED,
    "expenses": EXPENSES,
}
"""Each kind is served under /api/v1/<key> and /desk/<key>."""

register(OBJECTIONS, url="/desk/award-objections", api="/api/v1/award-objections")
register(HELP_REQUESTS, url="/desk/requests", api="/api/v1/help-requests", statistics=True)
register(INCIDENTS, url="/desk/incidents", api="/api/v1/incidents", statistics=True)
for _path, _case_type in CARE_TYPES.items():
    register(_case_type, url=f"/desk/{_path}", api=f"/api/v1/{_path}")

# Only now does REGISTERED hold the confidential types.
TIMED_TYPES = (*KINDS.values(), *(entry.case_type for entry in REGISTERED.values()))


def enforce_retention(*, context: Context) -> int:
    """Lock expired cases, destroy those locked long enough, and return their number."""
    released_totals(context)
    return sum(
        CaseRepository(entry.case_type, context).enforce_retention(by=SYSTEM)
        for entry in REGISTERED.values()
    )
