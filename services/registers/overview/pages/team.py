"""A team's figures for the year, as a fragment of its page."""

from collections.abc import Collection

from flask import Response

from services.registers.context import Context
from services.registers.documents.domain import format_exact
from services.registers.figures.domain.figures import period_of
from services.registers.figures.domain.histories import History, sum_minutes
from services.registers.figures.views.figures import FigureScope
from services.registers.projects.domain.rules import FIGURES
from shared.pages import Bilingual, Pages, fragment, t
from shared.pages.words import minutes
from shared.replicas.records import OrganisationReplica
from shared.security.auth import OutOfScope
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.problems import language

_LABELS = (
    Bilingual("仅限本队参加的活动场次", "Sessions limited to this team"),
    Bilingual("这些活动的受益人次", "People reached by those sessions"),
)
_SESSION_FIGURES = dict(zip(FIGURES, _LABELS, strict=False))


def team_fragment(context: Context) -> Pages:
    """Build the route of the fragment, which the volunteers service embeds in the team page."""
    routes = Pages("team_part", __name__, url_prefix="/registers/parts")

    @routes.get("/teams/<string:team_id>")
    @allow("coordinator")
    def show_team_statistics(team_id: str) -> Response:
        by = current()
        store = context.store
        record = store.copies.teams([team_id]).get(team_id)
        if record is None or not by.reaches("coordinator", record["organisation_path"]):
            raise OutOfScope  # the fragment then renders empty
        # Today's members, as in the list of teams and the table of hours by person.
        histories = store.histories.of_people(
            member["_id"]
            for member in store.copies.team_members([team_id])
            if by.reaches("coordinator", member["organisation_path"])
        )

        def has_hours(year: int) -> bool:
            return any(sum_minutes(history, year) for history in histories.values())

        # Early in a year, show the last one, and the new one only once it has hours.
        shown_years = {year_in_review(context.today, has_hours)}
        if has_hours(context.today.year):
            shown_years.add(context.today.year)
        years = {
            year: [
                *_describe_members(histories.values(), year),
                *_describe_sessions(team_id, year, context),
            ]
            for year in sorted(shown_years)
        }
        return fragment("overview/team_part.html", years=years)

    return routes


def _describe_members(histories: Collection[History], year: int) -> list[tuple[str, str]]:
    served = [total for history in histories if (total := sum_minutes(history, year))]
    return [
        (t("队员服务时长", "Members' hours"), minutes(sum(served))),
        (t("参加过服务的队员", "Members who served"), str(len(served))),
    ]


def _describe_sessions(team_id: str, year: int, context: Context) -> list[tuple[str, str]]:
    # Include other organisations' activities.
    everywhere: OrganisationReplica = {"path": "/", "level": ""}
    period = period_of(year).until(context.today.isoformat())
    scope = FigureScope(everywhere, period, current(), context)
    numbers = scope.compute_many({target: target.figure(team_id) for target in _SESSION_FIGURES})
    return [
        (str(_SESSION_FIGURES[target]), format_exact(number or 0, "", language()))
        for target, number in numbers.items()
    ]
