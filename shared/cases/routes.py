"""The routes of a kind: file one, mine, those that wait, and one for each address of its steps."""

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
    """Those under /api/v1/<path>. ``answer``: how a case is told, where a program knows it in
    another form than its fields make; ``lines``: of a page, where it does not say how many;
    ``key``: what the documents call the id in an address."""
    one = answer or schemas.answer(kind)
    made = Blueprint(
        kind.collection, __name__, url_prefix=f"/api/v1/{path}", description=kind.title[1]
    )
    _add_lists(made, kind, context, schemas.page(one), lines)
    add_filing(made, kind, context, one)
    if kind.lasts:
        _add_changing(made, kind, context, one, key)
    for address in kind.addresses():
        add_step(made, kind, context, address, one, key)
    return made


def add_filing(made: Blueprint, kind: Kind, context: Any, answer: Schema) -> None:
    """The route by which one is filed."""

    def post_case(body: dict[str, Any]) -> dict[str, Any]:
        """Create a record."""
        return file(kind, body, by=current(), context=context)

    view = made.response(201, answer)(_taking(made, schemas.filing(kind), post_case))
    made.post("")(allow(kind.files)(view))


def _add_changing(made: Blueprint, kind: Kind, context: Any, answer: Schema, key: str) -> None:
    def load(case_id: str) -> dict[str, Any]:
        return reading.one(kind, case_id, by=current(), context=context)

    @made.get(f"/<string:{key}>")
    @allow(kind.reads)
    @made.response(200, answer)
    def get_case(**path: str) -> Tagged:
        """Get one record, with the ETag for editing it."""
        record = load(path[key])
        return record, etag(record)

    @if_match(load)
    def put_case(body: dict[str, Any], **path: str) -> Tagged:
        """Replace the record's editable fields."""
        record = change(kind, path[key], body, by=current(), context=context)
        return record, etag(record)

    view = made.response(200, answer)(_taking(made, schemas.changing(kind), put_case))
    made.put(f"/<string:{key}>")(allow(kind.files)(view))


def add_step(
    made: Blueprint, kind: Kind, context: Any, address: str, answer: Schema, key: str = "key"
) -> None:
    """The route of the steps at one address."""
    steps = kind.at(address)

    def post_step(body: dict[str, Any], **path: str) -> dict[str, Any]:
        step = chosen(steps, body)
        return take(step, path[key], body, kind=kind, by=current(), context=context)

    post_step.__doc__ = " / ".join(one.en for one in steps) + "."
    view = made.response(200, answer)(_taking(made, schemas.taking(kind, steps), post_step))
    made.post(f"/<string:{key}>/{address}", endpoint=address)(allow(steps[0].role)(view))


def _taking(made: Blueprint, schema: Schema, view: View) -> View:
    """The view with the body it asks for; of one that asks nothing none is taken."""
    if schema.fields:
        taking: View = made.arguments(schema)(view)
        return taking

    def bare(**path: str) -> dict[str, Any] | Tagged:
        return view({}, **path)

    bare.__doc__ = view.__doc__
    return bare


def _add_lists(made: Blueprint, kind: Kind, context: Any, page: Schema, lines: int) -> None:
    @made.get("/mine")
    @allow(HERSELF)
    @made.arguments(schemas.paging(lines), location="query")
    @made.response(200, page)
    def get_mine(args: dict[str, Any]) -> dict[str, Any]:
        """List your own records, newest first."""
        return reading.hers(kind, **args, by=current(), context=context)

    @made.get("")
    @allow(kind.reads)
    @made.arguments(schemas.listing(kind, lines), location="query")
    @made.response(200, page)
    def get_cases(args: dict[str, Any]) -> dict[str, Any]:
        """List records in the organisations you manage, newest first."""
        return reading.within(kind, args.pop("status"), **args, by=current(), context=context)
