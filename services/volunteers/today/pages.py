"""The steps of the first-day checklist that concern colleagues."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.people.store.search import Search
from shared.pages import Pages, fragment
from shared.web import allow


def pages(context: Context) -> Pages:
    routes = Pages("first_day", __name__, url_prefix="/volunteers/parts")

    @routes.get("/first-day")
    @allow("administrator")
    def show_colleague_steps() -> Response:
        people = context.store.people
        return fragment(
            "today/colleague_steps.html",
            is_done=people.count_role_holders(limit=2) > 1,
            is_alone=people.count(Search(paths=["/"]), limit=2) < 2,
        )

    return routes
