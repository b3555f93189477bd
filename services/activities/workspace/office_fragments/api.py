"""Previews of what other services' changes would do to sign-ups. They name nobody."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.staffing.duties.operations.impacts import measure_calendar
from services.activities.staffing.duties.schemas import CalendarChangeArgs
from services.activities.workspace.office_fragments.operations import (
    measure_closure,
    measure_dissolution,
)
from shared.impacts.schemas import ImpactResponse, serialise_impact
from shared.json_types import JsonDict
from shared.web import allow, current


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("impacts", __name__, url_prefix="/api/v1/activities/impacts")

    @routes.get("/organisation-closure/<string:organisation_id>")
    @allow("administrator")
    @routes.response(200, ImpactResponse())
    def preview_organisation_closure(organisation_id: str) -> JsonDict:
        """Count the sign-ups that closing an organisation would cancel."""
        _, impact = measure_closure(organisation_id, current(), context)
        return serialise_impact(impact)

    @routes.get("/team-dissolution/<string:team_id>")
    @allow("coordinator")
    @routes.response(200, ImpactResponse())
    def preview_team_dissolution(team_id: str) -> JsonDict:
        """Count the sign-ups that dissolving a team would mark as ineligible."""
        return serialise_impact(measure_dissolution(team_id, current(), context))

    @routes.get("/calendar-change")
    @allow("administrator")
    @routes.arguments(CalendarChangeArgs(), location="query")
    @routes.response(200, ImpactResponse())
    def preview_calendar_change(query: JsonDict) -> JsonDict:
        """Count the duty shifts that an exception in the calendar would cancel or restore."""
        impact = measure_calendar(query["day"], query["working"], current(), context)
        return serialise_impact(impact)

    return routes
