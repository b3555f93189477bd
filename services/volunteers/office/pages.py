"""HTML fragments that other services embed in their pages."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.earlier_hours.views import list_imports
from services.volunteers.office.views import count_pending
from services.volunteers.people.domain.documents import UNVERIFIED
from services.volunteers.people.domain.roles import is_second_factor_overdue
from services.volunteers.people.store.search import Search
from shared.pages import Pages, fragment
from shared.web import allow, current


def pages(context: Context) -> Pages:
    """Build the /volunteers/parts blueprint."""
    routes = Pages("parts", __name__, url_prefix="/volunteers/parts")

    @routes.get("/office")
    @allow("coordinator")
    def show_to_do() -> Response:
        """Render the coordinator's to-do items, such as pending imports and identity checks."""
        actor, at = current(), context.clock()
        counts = count_pending(context.store, actor.paths("coordinator"), at)
        pending = list_imports(context.store, actor.paths("coordinator"), "pending")
        counts["hours"] = sum(actor.volunteer_id not in record["submitters"] for record in pending)
        person, root = (
            context.store.people.get(actor.volunteer_id),
            context.store.organisations.root(),
        )
        lacks_code = root["code"] is None and root["level"] != "unit"
        lacks_document = person["identity"]["kind"] == UNVERIFIED
        is_top = root["path"] in actor.paths("administrator")
        if is_top and lacks_document and person["status"] == "active":
            counts["unverified"] -= 1  # listed in a row of its own
        return fragment(
            "office/to_do.html",
            counts=counts,
            alone=is_second_factor_overdue(person, at),
            add_document_to=is_top and lacks_document and person["_id"],
            add_code_to=is_top and lacks_code and root["_id"],
        )

    @routes.get("/first-day")
    @allow("administrator")
    def show_getting_started() -> Response:
        """Render the Getting started step for giving a second person a role."""
        holders = context.store.people.count_role_holders(limit=2)
        alone = context.store.people.count(Search(paths=["/"]), limit=2) < 2
        return fragment("office/first_day.html", done=holders > 1, alone=alone)

    return routes
