"""API for the overview's fill rate and no-shows."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.workspace.turnout.views import TurnoutFigures
from shared.json_types import JsonDict
from shared.office.overview.measures import Overview
from shared.office.overview.schemas import OverviewAnswer, OverviewArgs
from shared.web import allow, current


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("turnout", __name__, url_prefix="/api/v1/overview")
    figures = TurnoutFigures(context)

    @routes.get("/turnout")
    @allow("organiser")
    @routes.arguments(OverviewArgs(), location="query")
    @routes.response(200, OverviewAnswer())
    def get_turnout(args: JsonDict) -> Overview:
        """Compare a year's fill rate and no-shows with the year before."""
        return figures.overview(args["organisation_id"], args["year"], current())

    return routes
