"""The page on which a volunteer sees her teams and leaves them."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.records.domain.types import Volunteer
from services.volunteers.teams import views as teams_views
from services.volunteers.teams.operations import (
    step_down_and_leave,
)
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.schemas import Id, Input


class TeamPage(Input):
    """The form with which a volunteer leaves a team."""

    team_id = Id(required=True)


def own_team_pages(context: Context) -> Pages:
    """Build the /me/teams blueprint, where a volunteer sees her teams and leaves them."""
    routes = Pages("own_teams", __name__, url_prefix="/me/teams")

    @routes.route("", methods=["GET", "POST"])
    @allow("volunteer")
    def show_own_teams() -> Response:
        caller = current()
        form = Form()

        def leave() -> Volunteer:
            team_id = form.load(TeamPage())["team_id"]
            return step_down_and_leave(team_id, caller.volunteer_id, actor=caller, context=context)

        if form.sent and form.attempt(leave):
            return done("/me/teams", "您已退出服务队。", "You have left the team.")
        return show(
            "teams/own_teams.html",
            title=t("我的服务队", "My teams"),
            status=form.status,
            back=("/me", t("我的资料", "My profile")),
            form=form,
            teams=teams_views.list_own_teams(caller.volunteer_id, context.store),
        )

    return routes
