"""The volunteer search page: by name, pinyin, volunteer number or last digits of a phone."""

import unicodedata
from datetime import date, timedelta
from typing import Any
from urllib.parse import urlencode

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.domain.numbers import is_volunteer_number
from services.volunteers.http.inputs import VolunteersArgs
from services.volunteers.operations.people.view_volunteer import log_list_access
from services.volunteers.pages import labels, organisation_picker
from services.volunteers.pages.queries import parse_query
from services.volunteers.store import Store
from services.volunteers.store.people import Search
from services.volunteers.views import organisations, people
from services.volunteers.views.people import SearchResults, VolunteerSummary
from shared.pages import Both, Form, Pages, show, t
from shared.web import allow, current

_FILTERS = ("status", "organisation_id", "team_id", "unverified", "provisional", "sort")
_MIN_PHONE_DIGITS = 3
_MAX_PHONE_DIGITS = 15
_SORTS = {"name": Both("按姓名", "By name"), "newest": Both("最新注册在前", "Newest first")}


def pages(context: Context) -> Pages:
    """Build the /office/people blueprint."""
    routes = Pages("people", __name__, url_prefix="/office/people")

    @routes.get("")
    @allow("coordinator")
    def search() -> Response:
        """Show search results. Listing is logged as data access, so nobody is listed by default."""
        actor = current()
        has_query = any(request.args.get(name) for name in ("q", "all", *_FILTERS))
        results: SearchResults = {"items": [], "next_cursor": None, "total": 0}
        if has_query:
            results = _run_search(context.store)
            volunteer_ids = [person["volunteer_id"] for person in results["items"]]
            log_list_access(volunteer_ids, actor=actor, context=context)
        form = Form(request.args.to_dict())
        return show(
            "volunteers/people.html",
            title=t("志愿者", "Volunteers"),
            form=form,
            has_query=has_query,
            units=[]
            if has_query
            else organisations.list_with_volunteer_counts(
                context.store, actor.paths("coordinator")
            ),
            month=_last_month_query(context.today),
            results=results,
            next_url=_page_url(cursor=results["next_cursor"]) if results["next_cursor"] else "",
            first=_page_url() if request.args.get("cursor") else "",
            choice=organisation_picker.build_picker(
                context.store, form, actor.paths("coordinator")
            ),
            sorts=[(key, str(label)) for key, label in _SORTS.items()],
            status_choices=labels.options(labels.STATUSES),
            statuses=labels.STATUSES,
            **_load_names(results["items"], context.store),
        )

    return routes


def _last_month_query(today: date) -> str:
    """Return the roster query string for attendance in the previous calendar month."""
    last = today.replace(day=1) - timedelta(days=1)
    return f"from={last.replace(day=1)}&to={last}&presence=came"


def _run_search(store: Store) -> SearchResults:
    args = parse_query(
        VolunteersArgs(), *_FILTERS, "cursor", **parse_search_term(request.args.get("q", ""))
    )
    organisation_id = args.pop("organisation_id")
    path = store.organisations.get(organisation_id)["path"] if organisation_id else None
    paths = current().paths("coordinator")
    return people.search(Search(paths=paths, organisation_path=path, **args), store)


def parse_search_term(text: str) -> dict[str, str]:
    """Interpret search text as a volunteer number, a phone suffix, or a name or pinyin."""
    normalised = unicodedata.normalize("NFKC", text).strip()
    digits = "".join(normalised.split()).replace("-", "")
    if is_volunteer_number(digits):
        return {"number": digits}
    if (
        digits.isascii()
        and digits.isdigit()
        and _MIN_PHONE_DIGITS <= len(digits) <= _MAX_PHONE_DIGITS
    ):
        return {"phone_tail": digits}
    return {"q": normalised}


def _page_url(**overrides: str) -> str:
    """Return the current query string without its cursor, plus ``overrides``."""
    params = {key: value for key, value in request.args.items() if value and key != "cursor"}
    return "?" + urlencode({**params, **overrides})


def _load_names(items: list[VolunteerSummary], store: Store) -> dict[str, Any]:
    """Load organisation and team names for the results and the team filter."""
    team_ids = {team_id for item in items for team_id in item["team_ids"]}
    if selected_team_id := request.args.get("team_id"):
        team_ids.add(selected_team_id)
    nodes = organisations.get_by_ids(store, [item["organisation_id"] for item in items])
    return {
        "offices": {key: node["name"] for key, node in nodes.items()},
        "teams": store.teams.names(team_ids),
    }
