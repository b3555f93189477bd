"""API for the overview's hours, active volunteers and retention."""

from flask_smorest import Blueprint

from services.registers.context import Context
from services.registers.reporting.overview.schemas import BY_HOME, VolunteeringArgs
from services.registers.reporting.overview.views import OverviewFigures
from shared.json_types import JsonDict
from shared.office.overview.measures import Overview
from shared.office.overview.schemas import OverviewAnswer
from shared.web import allow, current


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("overview", __name__, url_prefix="/api/v1/overview")
    figures = OverviewFigures(context)

    @routes.get("/volunteering")
    @allow("organiser")
    @routes.arguments(VolunteeringArgs(), location="query")
    @routes.response(200, OverviewAnswer())
    def get_volunteering(args: JsonDict) -> Overview:
        """Compare a year's hours, active volunteers and retention with the year before."""
        by_home = args["by"] == BY_HOME
        return figures.overview(args["organisation_id"], args["year"], current(), by_home=by_home)

    return routes
