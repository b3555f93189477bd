"""The routes by which a service offers its search: to the search page, and as JSON."""

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from shared.office.search import KINDS, MAX_WORD_LENGTH, Finder, Group, Query, parse_query
from shared.office.search_page import TOPIC
from shared.pages import Pages
from shared.pages.gathering import contribute
from shared.web import allow, current
from shared.web.schemas import Input, Text


class OfficeSearchArgs(Input):
    word = Text(required=True, max=MAX_WORD_LENGTH)
    kind = fields.String(
        load_default="",
        validate=validate.OneOf(("", *KINDS)),
        metadata={"description": "Search one kind only, for up to 50 hits instead of 5."},
    )


class SearchHit(Schema):
    """A record that the caller may open. Texts are in the caller's language."""

    title = fields.String(required=True)
    detail = fields.String(required=True)
    status = fields.String(required=True)
    href = fields.String(required=True, metadata={"description": "The record's page."})
    is_exact = fields.Boolean(required=True, metadata={"description": "Found by its number."})


class SearchGroup(Schema):
    kind = fields.String(required=True, validate=validate.OneOf(KINDS))
    hits = fields.List(fields.Nested(SearchHit()), required=True)
    has_more = fields.Boolean(
        required=True,
        metadata={"description": "A search of this kind may find more."},
    )


class SearchGroups(Schema):
    items = fields.List(fields.Nested(SearchGroup()), required=True)


def blueprint(service: str, find: Finder) -> Blueprint:
    """Build the route /api/v1/search/<service>."""
    routes = Blueprint("search", __name__, url_prefix="/api/v1/search", description="Search")

    @routes.get(f"/{service}")
    @allow("organiser")
    @routes.arguments(OfficeSearchArgs(), location="query")
    @routes.response(200, SearchGroups())
    def search_records(args: dict[str, str]) -> dict[str, list[Group]]:
        """Search this service's records that the caller may open, grouped by kind."""
        return {"items": _search(find, parse_query(args["word"], args["kind"]))}

    return routes


def pages(service: str, find: Finder) -> Pages:
    """Build the service's part of the search page."""
    routes = Pages("search_part", __name__, url_prefix=f"/{service}/parts")

    @routes.get(f"/{TOPIC}")
    @allow("organiser")
    def contribute_hits() -> Response:
        query = parse_query(request.args.get("word", ""), request.args.get("kind", ""))
        return contribute(_search(find, query))

    return routes


def _search(find: Finder, query: Query) -> list[Group]:
    return find(query, current()) if query.is_searchable else []
