"""The API route that lists a service's share of what is outstanding."""

from typing import Any

from flask_smorest import Blueprint

from shared.json_types import JsonDict
from shared.office.outstanding.backlogs import BacklogReader
from shared.office.outstanding.schemas import BacklogArgs, OutstandingBacklogs
from shared.web import allow, current


def blueprint(service: str, reader: BacklogReader) -> Blueprint:
    """Build the route ``/api/v1/outstanding/<service>``."""
    routes = Blueprint(
        "outstanding",
        __name__,
        url_prefix=f"/api/v1/outstanding/{service}",
        description="What a period's figures still lack",
    )

    @routes.get("")
    @allow("organiser")
    @routes.arguments(BacklogArgs(), location="query")
    @routes.response(200, OutstandingBacklogs())
    def list_outstanding(args: dict[str, Any]) -> JsonDict:
        """Count a period's unconfirmed shifts (activities) or waiting batches (hours)."""
        return {"items": [backlog._asdict() for backlog in reader.read(**args, by=current())]}

    return routes
