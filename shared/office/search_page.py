"""The page /office/search: the services' hits, together with pages and sections of the guide."""

from collections.abc import Iterable
from typing import NamedTuple
from urllib.parse import urlencode

from flask import Response, request
from markupsafe import Markup

from shared.office.guide_search import find_sections
from shared.office.menu_search import find_pages
from shared.office.search import KINDS, Group, Hit, Query, parse_query
from shared.office.services import SERVICE_NAMES
from shared.pages import Pages, fragment, show, t
from shared.pages.gathering import gather, gathered
from shared.web import allow, current

TOPIC = "hits"
_SERVICES = ("volunteers", "activities", "hours", "registers")


class GroupView(NamedTuple):
    kind: str
    label: str
    icon: str
    hits: list[Hit]
    all_href: str
    """The address of more hits, if there are any and they can be listed."""
    is_cut: bool
    """There are more hits, which only a longer word can reach."""


def pages() -> Pages:
    routes = Pages("office_search", __name__)

    @routes.get("/office/search")
    @allow("organiser")
    def show_search() -> Response:
        query = _requested_query()
        title = t("搜索", "Search")
        return show(
            "search/page.html",
            title=title,
            back=(_search_href(query.word), t("全部结果", "All results")) if query.kind else None,
            word=query.word,
            results=_gather(query),
        )

    @routes.get("/office/search/parts/results")
    @allow("organiser")
    def show_suggestions() -> Response:
        """Render only the results, which search.js shows under the search box."""
        return Response(_gather(_requested_query()), mimetype="text/html")

    @routes.get(f"/parts/gathered/{TOPIC}")
    @allow("organiser")
    def show_results() -> Response:
        contributions, missing, arguments = gathered()
        query = Query(**arguments)
        groups: list[Group] = [group for part in contributions.values() for group in part]
        if query.includes("pages"):
            groups += query.group("pages", find_pages(query.word, current()))
        if query.includes("guide"):
            groups += query.group("guide", find_sections(query.word))
        return fragment(
            "search/results.html",
            groups=group_views(groups, query),
            offers_families=current().has("coordinator"),
            gaps=[SERVICE_NAMES[service] for service in missing],
        )

    return routes


def group_views(groups: Iterable[Group], query: Query) -> list[GroupView]:
    """Return the groups in the order of ``KINDS``, those with an exact hit first."""

    def rank(group: Group) -> tuple[bool, int]:
        return not any(hit["is_exact"] for hit in group["hits"]), [*KINDS].index(group["kind"])

    return [
        GroupView(
            kind=group["kind"],
            label=str(KINDS[group["kind"]].label),
            icon=KINDS[group["kind"]].icon,
            hits=group["hits"],
            all_href=_all_href(group["kind"], query) if group["has_more"] else "",
            is_cut=group["has_more"] and not _all_href(group["kind"], query),
        )
        for group in sorted(groups, key=rank)
    ]


def _requested_query() -> Query:
    return parse_query(request.args.get("word", ""), request.args.get("kind", ""))


def _gather(query: Query) -> Markup:
    return gather(TOPIC, _SERVICES, word=query.word, kind=query.kind) if query.word else Markup()


def _all_href(kind: str, query: Query) -> str:
    if kind == "people":
        return f"/office/people?{urlencode({'q': query.word})}"
    return "" if query.kind else _search_href(query.word, kind=kind)


def _search_href(word: str, **arguments: str) -> str:
    return f"/office/search?{urlencode({'word': word, **arguments})}"
