"""Calls, applications, projects and expenses. No orphan: waiting ones stay listed."""

from services.registers.records.projects.cases import applications, calls, projects
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import organisations_where, pick_office
from tests.simulation.features.workflows import Workflow

feature = Feature()


def _reviewers(county, application, transition):
    """Return the coordinators of the call for a review or signing, and otherwise None."""
    if not transition or transition.name not in ("choose", "refuse", "sign"):
        return None
    (call,) = CALLS.records(county, _id=application["call_id"])
    return county.staff("coordinator", call["organisation_id"])


CALLS = Workflow(calls.CALLS, "calls", noun="call", weights={"finish": 1})
APPLICATIONS = Workflow(
    applications.APPLICATIONS,
    "applications",
    noun="grant application",
    actors=_reviewers,
    weights={"refuse": 1},
    waiting=("applied", "judged"),
)
PROJECTS = Workflow(projects.PROJECTS, "projects", noun="project", weights={"close": 1})
EXPENSES = Workflow(projects.EXPENSES, "expenses", noun="expense")
CALLS.declare(feature, weight=1, edit=0.5)
APPLICATIONS.declare(feature, weight=5)
PROJECTS.declare(feature, weight=2, edit=0.5)
EXPENSES.declare(feature, weight=1)


def _project_fields(county, organisation):
    dates = {"starts": today(county, -1), "ends": today(county, 120)}
    title = f"项目{county.step_number}"
    return {"title": title, "organisation_id": organisation.id, "yuan": 4000, **dates}


@feature.action(weight=1.5)
def issue_call(county, turn):
    organisation = turn.pick("host", organisations_where(county, {"level": {"$ne": "village"}}))
    coordinator = turn.pick("coordinator", county.staff("coordinator", organisation.id))
    body = {"organisation_id": organisation.id, "yuan": 10000, "apply_by": today(county, 60)}
    CALLS.create(county, turn, coordinator, f"of {organisation}", **body)


@feature.action(weight=3)
def apply(county, turn):
    call = CALLS.pick(county, turn, CALLS.records(county, "open"))
    eligible = organisations_where(county, {"path": {"$regex": call["organisation_id"]}})
    organisation = turn.pick("applicant", eligible[::-1])
    actor = turn.pick("actor", county.staff("organiser", organisation.id))
    body = _project_fields(county, organisation) | {"call_id": call["_id"]}
    about = f"for {organisation} in {CALLS.label(county, call)}"
    APPLICATIONS.create(county, turn, actor, about, **body)


@feature.action()
def start_project(county, turn):
    coordinator, organisation = pick_office(county, turn)
    body = _project_fields(county, organisation)
    PROJECTS.create(county, turn, coordinator, f"of {organisation}", **body)


@feature.action(weight=2)
def record_expense(county, turn):
    project = PROJECTS.pick(county, turn, PROJECTS.records(county))
    actor = turn.pick("actor", PROJECTS.people(county, project))
    about = f"of {PROJECTS.label(county, project)}"
    EXPENSES.create(county, turn, actor, about, project_id=project["_id"], yuan=300)
