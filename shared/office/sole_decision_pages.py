"""The office's list of sole decisions, and each service's contribution to it.

shared/pages/gathering.py explains how the services' lists are joined.
"""

from flask import Response

from shared.pages import Pages, fragment, t
from shared.pages.gathering import contribute, gathered
from shared.pages.words import when
from shared.sole_decisions.kinds import KINDS
from shared.sole_decisions.store import SoleDecisions
from shared.storage.mongo import Db
from shared.web import allow, current

SERVICES = ("volunteers", "hours", "registers")
_PAGE_SIZE = 50


def pages(service: str, database: Db) -> Pages:
    """Build the service's contribution to the list."""
    routes = Pages("sole_decisions", __name__, url_prefix=f"/{service}/parts")

    @routes.get("/sole-decisions")
    @allow("coordinator")
    def contribute_sole_decisions() -> Response:
        page = SoleDecisions(database).list_page(current().paths("coordinator"), None, _PAGE_SIZE)
        rows = [
            {
                "title": t(kind.zh, kind.en),
                "href": kind.page.format(row["record_id"]),
                "details": [*filter(None, (row["name"], when(row["at"]), row["reason"]))],
                "at": row["at"].timestamp(),
            }
            for row in page["items"]
            for kind in [KINDS[row["kind"]]]
        ]
        return contribute({"rows": rows, "has_more": bool(page["next_cursor"])})

    return routes


def gathered_pages() -> Pages:
    """Build the list that joins the services' contributions."""
    routes = Pages("gathered_sole_decisions", __name__)

    @routes.get("/parts/gathered/sole-decisions")
    @allow("coordinator")
    def show_gathered_sole_decisions() -> Response:
        contributions, missing, _ = gathered()
        rows = [row for data in contributions.values() for row in data["rows"]]
        return fragment(
            "sole_decisions/list.html",
            rows=sorted(rows, key=lambda row: -row["at"]),
            has_more=any(data["has_more"] for data in contributions.values()),
            is_incomplete=bool(missing),
        )

    return routes
