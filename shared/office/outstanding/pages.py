"""Each service's contribution to the warning about incomplete figures, and the warning itself."""

from datetime import date

from flask import Response, request

from shared.office.outstanding.backlogs import Backlog, BacklogReader
from shared.office.outstanding.schemas import OutstandingArgs
from shared.office.outstanding.warning import build_headline, list_clauses
from shared.pages import Pages, fragment
from shared.pages.form_data import form_to_json
from shared.pages.gathering import contribute, gathered
from shared.refusal import NotFound
from shared.security.auth import OutOfScope
from shared.web import allow, current


def pages(service: str, reader: BacklogReader) -> Pages:
    """Build the service's contribution."""
    routes = Pages("outstanding_part", __name__, url_prefix=f"/{service}/parts")

    @routes.get("/outstanding")
    @allow("organiser")
    def contribute_backlogs() -> Response:
        schema = OutstandingArgs()
        query = form_to_json(schema, request.args)
        if schema.validate(query):
            return contribute([])
        try:
            return contribute(reader.read(**schema.load(query), by=current()))
        except (NotFound, OutOfScope):
            # A refusal would be shown as a service that has not responded.
            return contribute([])

    return routes


def gathered_pages() -> Pages:
    """Build the warning that joins the services' contributions."""
    routes = Pages("gathered_outstanding", __name__)

    @routes.get("/parts/gathered/outstanding")
    @allow("organiser")
    def show_warning() -> Response:
        contributions, missing, query = gathered()
        shifts = [Backlog(*row) for row in contributions.get("activities", ())]
        batches = [Backlog(*row) for row in contributions.get("hours", ())]
        first = date.fromisoformat(query["from"])
        last = date.fromisoformat(query["to"])
        return fragment(
            "outstanding/warning.html",
            headline=build_headline(first, last),
            clauses=[*list_clauses(query["organisation_id"], shifts, batches)],
            is_unchecked=bool(missing),
        )

    return routes
