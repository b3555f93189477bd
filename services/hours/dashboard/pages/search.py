"""The /office/search page for people, organisations, activities and certificates.

Each service supplies its own results.
"""

from urllib.parse import quote

from flask import Response, request

from services.hours.certificates.domain.certificate import parse_number
from services.hours.page_helpers.pages.office import OfficeContext
from shared.pages import Pages, show, t
from shared.web import allow, current


def pages(context: OfficeContext) -> Pages:
    routes = Pages("office_search", __name__)

    @routes.get("/office/search")
    @allow("organiser")
    def search() -> Response:
        term = request.args.get("word", "").strip()[:50]
        return show(
            "dashboard/search.html",
            title=t("搜索", "Search"),
            search_term=term,
            query=quote(term, safe="").replace("~", "%7E"),
            certificate=_find_certificate(term, context),
        )

    return routes


def _find_certificate(term: str, context: OfficeContext) -> dict[str, str] | None:
    """Return the certificate with this number if its holder is in the coordinator's scope."""
    number = parse_number(term)
    certificate = context.store.certificates.issued.find(number) if number else None
    person = context.store.copies.person(certificate["volunteer_id"]) if certificate else None
    if not certificate or not person:
        return None
    if not current().reaches("coordinator", person["organisation_path"]):
        return None
    return {"number": certificate["_id"], "name": certificate["person"]["name"]}
