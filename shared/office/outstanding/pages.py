"""Each service's contribution about what is outstanding, and the fragments that join them."""

from collections.abc import Sequence

from flask import Response, request

from shared.office.outstanding.backlogs import Backlog, BacklogReader
from shared.office.outstanding.schemas import BacklogArgs
from shared.office.outstanding.units import UnitFigures, list_rows
from shared.office.outstanding.warning import build_warning
from shared.pages import Pages, fragment
from shared.pages.form_data import form_to_json
from shared.pages.gathering import contribute, gathered
from shared.refusal import NotFound
from shared.security.auth import OutOfScope
from shared.web import allow, current


def pages(service: str, reader: BacklogReader, topics: Sequence[str] = ("outstanding",)) -> Pages:
    """Build the service's contribution to each of the gathered ``topics``."""
    routes = Pages("outstanding_part", __name__, url_prefix=f"/{service}/parts")

    @allow("organiser")
    def contribute_backlogs() -> Response:
        schema = BacklogArgs()
        query = form_to_json(schema, request.args)
        if schema.validate(query):
            return contribute([])
        try:
            return contribute(reader.read(**schema.load(query), by=current()))
        except (NotFound, OutOfScope):
            # A refusal would be shown as a service that has not responded.
            return contribute([])

    for topic in topics:
        routes.get(f"/{topic}")(contribute_backlogs)
    return routes


def gathered_pages() -> Pages:
    """Build the warning, and the same with the table by organisation below it."""
    routes = Pages("gathered_outstanding", __name__)

    @routes.get("/parts/gathered/outstanding")
    @allow("organiser")
    def show_warning() -> Response:
        contributions, missing, query = gathered()
        shifts = [Backlog(*row) for row in contributions.get("activities", ())]
        batches = [Backlog(*row) for row in contributions.get("hours", ())]
        warning = build_warning(query, shifts, batches, is_unchecked=bool(missing))
        return fragment("outstanding/warning.html", warning=warning)

    @routes.get("/parts/gathered/units")
    @allow("coordinator")
    def show_units() -> Response:
        contributions, missing, query = gathered()
        figures: UnitFigures | None = contributions.get("hours")
        if figures is None:
            return fragment("outstanding/units.html", figures=None)
        shifts = [Backlog(*row) for row in contributions.get("activities", ())]
        batches = [Backlog(*row) for row in figures["batches"]]
        is_unchecked = "activities" in missing
        working_ids = contributions.get("registers")
        return fragment(
            "outstanding/units.html",
            figures=figures,
            warning=build_warning(query, shifts, batches, is_unchecked=is_unchecked),
            rows=list_rows(figures, shifts, batches, working_ids, is_unchecked=is_unchecked),
        )

    return routes
