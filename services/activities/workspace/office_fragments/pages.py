"""HTML fragments for the office's organisation, volunteer and team pages."""

from flask import Response, request

from services.activities.context import Context
from services.activities.core.attendance import views as attendance_views
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.enrolment import valid_passes
from services.activities.core.sign_ups.domain.roster_rows import get_unrecorded
from services.activities.core.sign_ups.pages.labels import state
from services.activities.workspace.office_fragments.operations import (
    measure_closure,
    measure_dissolution,
)
from services.activities.workspace.office_fragments.views import get_team_overview, list_not_here
from shared.impacts.pages import describe_impact
from shared.pages import Pages, fragment
from shared.security.auth import OutOfScope
from shared.storage.mongo import Document
from shared.web import allow, current

_MAX_ROWS = 8


def overview_pages(context: Context) -> Pages:
    routes = Pages("office_part", __name__, url_prefix="/activities/parts")

    @routes.get("/closure")
    @allow("administrator")
    def show_closure_effects() -> Response:
        """Render the activities that closing ``?organisation_id=`` would cancel."""
        rows, impact = measure_closure(request.args.get("organisation_id", ""), current(), context)
        return fragment(
            "office_fragments/closure.html",
            rows=rows[:_MAX_ROWS],
            total=len(rows),
            summary=describe_impact(impact, context.today),
        )

    @routes.get("/not-here")
    @allow("organiser")
    def show_not_here() -> Response:
        """Warn whoever decides on the hours of ``?sign_up_id=`` or ``?batch_id=``."""
        sign_up_id = request.args.get("sign_up_id", "")
        rows = list_not_here(sign_up_id, request.args.get("batch_id", ""), current(), context)
        return fragment("office_fragments/not_here.html", rows=rows)

    @routes.get("/team-dissolution/<string:team_id>")
    @allow("coordinator")
    def show_dissolution_effects(team_id: str) -> Response:
        impact = measure_dissolution(team_id, current(), context)
        return fragment("impacts/summary.html", summary=describe_impact(impact, context.today))

    return routes


def _earned_qualifications(person: VolunteerReplica) -> list[Document]:
    """Return the volunteer's valid course passes that grant a qualification."""
    return [course_pass for course_pass in valid_passes(person) if course_pass["qualification"]]


def person_pages(context: Context) -> Pages:
    """Build the fragment, which the volunteers service embeds in the profile page."""
    routes = Pages("person_part", __name__, url_prefix="/activities/parts")
    store = context.store

    @routes.get("/people/<string:volunteer_id>")
    @allow("coordinator")
    def show_volunteer_sign_ups(volunteer_id: str) -> Response:
        volunteer = store.people.get(volunteer_id)
        if volunteer is None or not current().reaches(
            "coordinator", volunteer["organisation_path"]
        ):
            raise OutOfScope()  # renders as an empty fragment
        rows = attendance_views.list_attendance_history(volunteer_id, store=store)
        return fragment(
            "office_fragments/person.html",
            rows=rows,
            totals=store.organiser_queries.count_shifts(volunteer_id, context.clock()),
            state=state,
            get_unrecorded=get_unrecorded,
            earned=_earned_qualifications(volunteer),
            volunteer_id=volunteer_id,
            is_active=volunteer["status"] == "active",
        )

    return routes


def team_pages(context: Context) -> Pages:
    """Build the fragment, which the volunteers service embeds in the team page."""
    routes = Pages("team_part", __name__, url_prefix="/activities/parts")

    @routes.get("/teams/<string:team_id>")
    @allow("coordinator")
    def show_team_activities(team_id: str) -> Response:
        record = context.store.replicas.teams([team_id]).get(team_id)
        if record is None or not current().reaches("coordinator", record["organisation_path"]):
            raise OutOfScope()  # renders as an empty fragment
        overview = get_team_overview(team_id, context=context, now=context.clock())
        return fragment("office_fragments/team.html", overview=overview)

    return routes
