"""HTML fragments that other services embed in their pages."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.directory.pages import parse_search_term
from services.volunteers.earlier_hours.views import list_imports
from services.volunteers.office.views import count_pending
from services.volunteers.organisations import views as organisations_views
from services.volunteers.people import views as people_views
from services.volunteers.people.domain.documents import UNVERIFIED
from services.volunteers.people.domain.roles import is_second_factor_overdue
from services.volunteers.people.operations import log_list_access
from services.volunteers.people.store.search import Search
from services.volunteers.records.pages.queries import parse_query
from services.volunteers.teams import views as teams_views
from services.volunteers.teams.api import VolunteersArgs
from shared.pages import Pages, fragment
from shared.pages.rendering import empty_fragment
from shared.web import allow, current

_MAX_RESULTS = 8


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

    @routes.get("/search")
    @allow("coordinator")
    def search() -> Response:
        """Render matching volunteers, teams and organisations, and log the access."""
        term, paths = request.args.get("q", "").strip()[:50], current().paths("coordinator")
        if not term:
            return empty_fragment()
        args = parse_query(VolunteersArgs(), limit=str(_MAX_RESULTS), **parse_search_term(term))
        del args["organisation_id"]
        results = people_views.search(Search(paths=paths, **args), context.store)
        volunteer_ids = [person["volunteer_id"] for person in results["items"]]
        log_list_access(volunteer_ids, actor=current(), context=context)
        nodes = organisations_views.get_by_ids(
            context.store, [person["organisation_id"] for person in results["items"]]
        )
        return fragment(
            "office/search.html",
            query=term,
            people=results["items"],
            more=results["total"] if results["total"] > len(volunteer_ids) else 0,
            offices={key: node["name"] for key, node in nodes.items()},
            teams=teams_views.search_teams(context.store, term, paths, limit=_MAX_RESULTS),
            units=organisations_views.search_organisations(
                context.store, term, paths, limit=_MAX_RESULTS
            ),
        )

    return routes
