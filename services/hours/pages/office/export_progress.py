"""The progress endpoint of the records export, /office/reports/export/now."""

from flask import Response

from services.hours.pages.office.common import Desk
from shared.pages import Pages, answer
from shared.web import allow, current


def pages(desk: Desk) -> Pages:
    """Build the endpoint that the export page polls once a second."""
    routes = Pages("export_progress", __name__, url_prefix="/office/reports/export")

    @routes.get("/now")
    @allow("coordinator")
    def now() -> Response:
        """Return {rows, made} for the caller's latest export; ``made`` means it has finished."""
        export = desk.store.people.last_export(current().volunteer_id) or {}
        return answer({"rows": export.get("rows", 0), "made": export.get("made", True)})

    return routes
