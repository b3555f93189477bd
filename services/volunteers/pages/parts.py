"""Pieces of other services' pages."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.domain.roles import by_password_alone
from services.volunteers.domain.unverified import UNVERIFIED
from services.volunteers.http.inputs import VolunteersArgs
from services.volunteers.operations.people.look_at_volunteer import look_through_list
from services.volunteers.pages.people import word
from services.volunteers.pages.queries import query
from services.volunteers.views import organisations, people, teams
from services.volunteers.views.waiting import waiting
from shared.pages import Pages, fragment
from shared.pages.showing import nothing
from shared.web import allow, current

_A_FEW = 8


def pages(context: Context) -> Pages:
    """/volunteers/parts/…"""
    routes = Pages("parts", __name__, url_prefix="/volunteers/parts")

    @routes.get("/office")
    @allow("coordinator")
    def office() -> Response:
        """What waits for a coordinator: lists to decide upon, people who are suspended."""
        who, at = current(), context.clock()
        counts = waiting(context.store, who.paths("coordinator"), at)
        person, root = (
            context.store.people.get(who.volunteer_id),
            context.store.organisations.root(),
        )
        lacks_code = root["code"] is None and root["level"] != "unit"
        lacks_document = person["identity"]["kind"] == UNVERIFIED
        is_top = root["path"] in who.paths("administrator")
        if is_top and lacks_document and person["status"] == "active":
            counts["unverified"] -= 1  # listed in a row of its own
        return fragment(
            "volunteers/parts_office.html",
            counts=counts,
            alone=by_password_alone(person, at),
            add_document_to=is_top and lacks_document and person["_id"],
            add_code_to=is_top and lacks_code and root["_id"],
        )

    @routes.get("/first-day")
    @allow("administrator")
    def first_day() -> Response:
        """Whether anybody beside the first has a role, or is there to get one."""
        people = context.store.people.collection
        holders = people.count_documents({"grants.0": {"$exists": True}}, limit=2)
        alone = people.count_documents({}, limit=2) < 2
        return fragment("volunteers/parts_first_day.html", done=holders > 1, alone=alone)

    _searching(routes, context)
    return routes


def _searching(routes: Pages, context: Context) -> None:
    @routes.get("/search")
    @allow("coordinator")
    def search() -> Response:
        """Whom and what one word finds; that people were seen in a list is noted for them."""
        typed, paths = request.args.get("q", "").strip()[:50], current().paths("coordinator")
        if not typed:
            return nothing()
        args = query(VolunteersArgs(), limit=str(_A_FEW), **word(typed))
        del args["organisation_id"]
        found = people.search(people.Search(paths=paths, **args), context.store)
        seen = [one["volunteer_id"] for one in found["items"]]
        look_through_list(seen, actor=current(), context=context)
        nodes = organisations.named(
            context.store, [one["organisation_id"] for one in found["items"]]
        )
        return fragment(
            "volunteers/parts_search.html",
            typed=typed,
            people=found["items"],
            more=found["total"] if found["total"] > len(seen) else 0,
            offices={key: node["name"] for key, node in nodes.items()},
            teams=teams.found(context.store, typed, paths, most=_A_FEW),
            units=organisations.found(context.store, typed, paths, most=_A_FEW),
        )
