"""The sentences about certificates and hand-overs, beside the preview of a correction."""

from flask import Response, request

from services.hours.context import Context
from services.hours.reporting.handovers.views import find_consequences
from shared.office.back_entry_links import CONSEQUENCES_PATH, MAX_CONSEQUENCE_IDS
from shared.pages import Pages, fragment
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("correction_consequences", __name__)

    @routes.get(CONSEQUENCES_PATH)
    @allow("organiser")
    def show_consequences() -> Response:
        """Describe the attendances in ``?ids=``, which dots separate."""
        ids = [key for key in request.args.get("ids", "").split(".") if key.isalnum()]
        consequences = find_consequences(ids[:MAX_CONSEQUENCE_IDS], by=current(), context=context)
        return fragment("handovers/consequences.html", consequences=consequences)

    return routes
