"""The case kinds of this service (plan items, projects, venues and others), by URL segment.

A case is an office record with a form and a status workflow, such as a plan item, project or venue;
its ``CaseType`` declares the fields and transitions.
"""

from services.registers.cases.applications import APPLICATIONS
from services.registers.cases.awards.objections import OBJECTIONS
from services.registers.cases.calls import CALLS
from services.registers.cases.care.catalogue import CARE_TYPES
from services.registers.cases.expenses import EXPENSES
from services.registers.cases.help_requests import HELP_REQUESTS
from services.registers.cases.incidents import INCIDENTS
from services.registers.cases.places import PLACES
from services.registers.cases.projects import PROJECTS
from services.registers.cases.reported import REPORTED
from services.registers.cases.tasks import TASKS
from services.registers.views.confidential_types import register

KINDS = {
    "tasks": TASKS,
    "projects": PROJECTS,
    "calls": CALLS,
    "applications": APPLICATIONS,
    "places": PLACES,
    "reported": REPORTED,
    "expenses": EXPENSES,
}
"""Each kind is served under /api/v1/<key> and /desk/<key>."""

register(OBJECTIONS, url="/desk/award-objections", api="/api/v1/award-objections")
register(HELP_REQUESTS, url="/desk/requests", api="/api/v1/help-requests", statistics=True)
register(INCIDENTS, url="/desk/incidents", api="/api/v1/incidents", statistics=True)
for _path, _case_type in CARE_TYPES.items():
    register(_case_type, url=f"/desk/{_path}", api=f"/api/v1/{_path}")
