"""The first-day checklist, which the top organisation's administrator sees until it is complete."""

from flask import Response

from services.hours.context import Context
from shared.pages import Pages, fragment
from shared.pages.rendering import empty_fragment
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("first_day", __name__, url_prefix="/hours/parts")

    @routes.get("/first-day")
    @allow("administrator")
    def show_checklist() -> Response:
        store, root = context.store, context.store.copies.root()
        if root is None or not current().reaches("administrator", root["path"]):
            return empty_fragment()
        steps = {
            "has_organisations": store.copies.has_several_organisations(),
            "has_signatory": store.certificates.issuers.any(),
            "has_activity": store.copies.has_activities(),
        }
        if all(steps.values()):
            return empty_fragment()
        return fragment("today/first_day.html", root_id=root["_id"], **steps)

    return routes
