"""The fragment for a team's page."""

from flask import Response

from services.registers.context import Context
from services.registers.documents.domain import format_exact
from services.registers.figures.domain.figures import period_of
from services.registers.figures.views.figures import FigureScope
from services.registers.projects.domain.rules import FIGURES
from shared.pages import Bilingual, Pages, fragment
from shared.replicas.records import OrganisationReplica
from shared.security.auth import OutOfScope
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.problems import language

_LABELS = (
    Bilingual("仅限本队参加的活动场次", "Sessions limited to this team"),
    Bilingual("这些活动的受益人次", "People reached by those sessions"),
    Bilingual("参加过服务的队员（含其他活动）", "Members who served, in any activity"),
    Bilingual("队员服务时长（含其他活动）", "Members' hours, in any activity"),
)
_TEAM_FIGURES = dict(zip(FIGURES, _LABELS, strict=False))


def team_fragment(context: Context) -> Pages:
    """Build the route of the fragment, which the volunteers service embeds in the team page."""
    routes = Pages("team_part", __name__, url_prefix="/registers/parts")

    @routes.get("/teams/<string:team_id>")
    @allow("coordinator")
    def show_team_statistics(team_id: str) -> Response:
        by = current()
        record = context.store.copies.teams([team_id]).get(team_id)
        if record is None or not by.reaches("coordinator", record["organisation_path"]):
            raise OutOfScope  # the fragment then renders empty
        # Include other organisations' activities.
        everywhere: OrganisationReplica = {"path": "/", "level": ""}
        year = year_in_review(context.today)
        period = period_of(year).until(context.today.isoformat())
        scope = FigureScope(everywhere, period, by, context)
        numbers = scope.compute_many({target: target.figure(team_id) for target in _TEAM_FIGURES})
        rows = [
            (str(_TEAM_FIGURES[target]), format_exact(number or 0, "", language()))
            for target, number in numbers.items()
        ]
        return fragment("team_figures/team_part.html", numbers=rows, year=year)

    return routes
