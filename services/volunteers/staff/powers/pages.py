"""The page that lists a person's powers, with links to where each is handed over."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.core.people.domain import roles
from services.volunteers.core.roles.pages import get_filter_query
from services.volunteers.core.roles.views import visible_name
from services.volunteers.staff.powers.operations import authorise_power_list
from services.volunteers.staff.powers.views import list_power_views
from shared.pages import Pages, show, t
from shared.web import allow, current
from shared.web.problems import language


def pages(context: Context) -> Pages:
    routes = Pages("power_pages", __name__, url_prefix="/office/grants")

    @routes.get("/<string:volunteer_id>/powers")
    @allow("coordinator")
    def show_powers(volunteer_id: str) -> Response:
        person = authorise_power_list(volunteer_id, actor=current(), context=context)
        powers = list_power_views(person, language(), current(), context)
        name = visible_name(person, current())
        return show(
            "powers/powers.html",
            title=t(f"{name}持有的权限", f"Powers held by {name}"),
            back=(f"/office/grants{get_filter_query()}", t("权限管理", "Roles and permissions")),
            powers=powers,
            volunteer_id=volunteer_id,
            has_had_role=bool(roles.history(person)),
        )

    return routes
