"""The fragment that shows a team's upcoming and recent activities and missing qualifications."""

from flask import Response

from services.activities.context import Context
from services.activities.views.teams import get_team_overview
from shared.auth import OutOfScope
from shared.pages import Pages, fragment
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the fragment, which the volunteers service embeds in the team page."""
    routes = Pages("team_part", __name__, url_prefix="/activities/parts")

    @routes.get("/teams/<string:team_id>")
    @allow("coordinator")
    def show_team_activities(team_id: str) -> Response:
        record = context.store.copies.teams([team_id]).get(team_id)
        if record is None or not current().reaches("coordinator", record["organisation_path"]):
            raise OutOfScope()  # renders as an empty fragment
        overview = get_team_overview(team_id, context=context, now=context.clock())
        return fragment("activities/parts/team.html", overview=overview)

    return routes
