"""Generate the API routes that create, list, edit and decide a type of case.

A case is a record that one person files and another decides by taking a step (a state transition).
"""

from collections.abc import Callable
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema

from shared.cases import reading, schemas
from shared.cases.kind import HERSELF, Kind
from shared.cases.steps import chosen
from shared.cases.taking import change, file, take
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match

View = Callable[..., dict[str, Any] | Tagged]


def routes(
    kind: Kind,
    context: Any,
    path: str,
    *,
    answer: Schema | None = None,
    lines: int = 50,
    key: str = "key",
) -> Blueprint:
    """Build the blueprint of the routes at ``/api/v1/<path>``.

    ``answer`` overrides the generated response schema, ``lines`` is the default page size, and
    ``key`` names the id parameter in URLs.
    """
    response_schema = answer or schemas.answer(kind)
    blueprint = Blueprint(
        kind.collection, __name__, url_prefix=f"/api/v1/{path}", description=kind.title[1]
    )
    _add_lists(blueprint, kind, context, schemas.page(response_schema), lines)
    add_filing(blueprint, kind, context, response_schema)
    if kind.lasts:
        _add_changing(blueprint, kind, context, response_schema, key)
    for address in kind.addresses():
        add_step(blueprint, kind, context, address, response_schema, key)
    return blueprint


def add_filing(blueprint: Blueprint, kind: Kind, context: Any, answer: Schema) -> None:
    """Register the route that creates a case."""

    def post_case(body: dict[str, Any]) -> dict[str, Any]:
        """Create a record."""
        return file(kind, body, by=current(), context=context)

    view = blueprint.response(201, answer)(_taking(blueprint, schemas.filing(kind), post_case))
    blueprint.post("")(allow(kind.files)(view))


def _add_changing(blueprint: Blueprint, kind: Kind, context: Any, answer: Schema, key: str) -> None:
    def load(case_id: str) -> dict[str, Any]:
        return reading.one(kind, case_id, by=current(), context=context)

    @blueprint.get(f"/<string:{key}>")
    @allow(kind.reads)
    @blueprint.response(200, answer)
    def get_case(**path: str) -> Tagged:
        """Get one record, with the ETag for editing it."""
        record = load(path[key])
        return record, etag(record)

    @if_match(load)
    def put_case(body: dict[str, Any], **path: str) -> Tagged:
        """Replace the record's editable fields."""
        record = change(kind, path[key], body, by=current(), context=context)
        return record, etag(record)

    view = blueprint.response(200, answer)(_taking(blueprint, schemas.changing(kind), put_case))
    blueprint.put(f"/<string:{key}>")(allow(kind.files)(view))


def add_step(
    blueprint: Blueprint, kind: Kind, context: Any, address: str, answer: Schema, key: str = "key"
) -> None:
    """Register the route for the steps that share the URL segment ``address``."""
    steps = kind.at(address)

    def post_step(body: dict[str, Any], **path: str) -> dict[str, Any]:
        step = chosen(steps, body)
        return take(step, path[key], body, kind=kind, by=current(), context=context)

    post_step.__doc__ = " / ".join(step.en for step in steps) + "."
    view = blueprint.response(200, answer)(
        _taking(blueprint, schemas.taking(kind, steps), post_step)
    )
    blueprint.post(f"/<string:{key}>/{address}", endpoint=address)(allow(steps[0].role)(view))


def _taking(blueprint: Blueprint, schema: Schema, view: View) -> View:
    """Wrap a view to parse its request body. A schema without fields needs no body."""
    if schema.fields:
        with_body: View = blueprint.arguments(schema)(view)
        return with_body

    def bare(**path: str) -> dict[str, Any] | Tagged:
        return view({}, **path)

    bare.__doc__ = view.__doc__
    return bare


def _add_lists(blueprint: Blueprint, kind: Kind, context: Any, page: Schema, lines: int) -> None:
    @blueprint.get("/mine")
    @allow(HERSELF)
    @blueprint.arguments(schemas.paging(lines), location="query")
    @blueprint.response(200, page)
    def get_mine(args: dict[str, Any]) -> dict[str, Any]:
        """List your own records, newest first."""
        return reading.hers(kind, **args, by=current(), context=context)

    @blueprint.get("")
    @allow(kind.reads)
    @blueprint.arguments(schemas.listing(kind, lines), location="query")
    @blueprint.response(200, page)
    def get_cases(args: dict[str, Any]) -> dict[str, Any]:
        """List records in the organisations you manage, newest first."""
        return reading.within(kind, args.pop("status"), **args, by=current(), context=context)
