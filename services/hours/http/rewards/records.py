"""Routes of honours, trainings and evaluations."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.hours.cases import RECORDS
from services.hours.cases.records import TRAININGS, record_training, records_of
from services.hours.context import Context
from shared.cases import Kind, schemas
from shared.cases.routes import add_filing, add_step
from shared.numbers import MINUTES
from shared.web import allow, current
from shared.web.described import Day
from shared.web.schemas import CursorArgs, Id, Input, Prose, WholeNumber

_MOST_MINUTES, _MOST_PEOPLE = 1_000 * 60, 500


class OfArgs(CursorArgs):
    volunteer_id = Id(required=True)


class TrainingBody(Input):
    """``minutes``: how long it took; all participants at once, 500 at most."""

    organisation_id = Id(required=True)
    title = Prose(required=True, max=100)
    content = Prose(required=True, max=2000)
    minutes = WholeNumber(unit=MINUTES, required=True, min=1, max=_MOST_MINUTES)
    date = Day(required=True)
    unit = Prose(load_default=None, allow_none=True, max=100)
    volunteer_ids = fields.List(Id(), required=True, validate=validate.Length(1, _MOST_PEOPLE))


def blueprints(context: Context) -> list[Blueprint]:
    """Those of each kind."""
    return [_routes(kind, context) for kind in RECORDS.values()]


def _routes(kind: Kind, context: Context) -> Blueprint:
    name, one = kind.collection, schemas.answer(kind)
    made = Blueprint(name, __name__, url_prefix=f"/api/v1/{name}", description=kind.title[1])
    _read(made, kind, context, schemas.page(one))
    if kind is TRAININGS:
        _train(made, context, one)
    else:
        add_filing(made, kind, context, one)
    for address in kind.addresses():
        add_step(made, kind, context, address, one)
    return made


def _read(made: Blueprint, kind: Kind, context: Context, page: Schema) -> None:
    @made.get("/me")
    @allow("volunteer")
    @made.arguments(CursorArgs(), location="query")
    @made.response(200, page)
    def get_mine(args: dict[str, Any]) -> dict[str, Any]:
        """Mine, the latest first."""
        by = current()
        return records_of(kind, by.volunteer_id, **args, by=by, context=context)

    @made.get("")
    @allow("volunteer")
    @made.arguments(OfArgs(), location="query")
    @made.response(200, page)
    def get_hers(args: dict[str, Any]) -> dict[str, Any]:
        """A volunteer's: for herself and the coordinators of her organisation."""
        return records_of(kind, args.pop("volunteer_id"), **args, by=current(), context=context)


def _train(made: Blueprint, context: Context, one: Schema) -> None:
    trained = Schema.from_dict({"items": fields.List(fields.Nested(one))}, name="Trained")

    @made.post("")
    @allow("organiser")
    @made.arguments(TrainingBody())
    @made.response(201, trained())
    def post_training(body: dict[str, Any]) -> dict[str, Any]:
        """Record a training for all who took part in it."""
        people = body.pop("volunteer_ids")
        return {"items": record_training(body, people, by=current(), context=context)}
