"""The list of people that the person picker shows, on the pages of every service."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.workspace.search.views import list_person_options
from shared.office.search import parse_query
from shared.pages import Pages, fragment
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("person_picker", __name__, url_prefix="/volunteers/parts")

    @routes.get("/people")
    @allow("organiser")
    def show_people() -> Response:
        """Render the people whom ``?word=`` may mean, for search.js."""
        query = parse_query(request.args.get("word", ""))
        options = list_person_options(query, current(), context)
        return fragment("search/person_options.html", options=options)

    return routes
