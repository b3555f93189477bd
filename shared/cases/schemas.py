"""What the routes and forms of a kind take and answer, made of its fields."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from marshmallow import Schema, fields, validate

from shared.cases.kind import Field, Kind, Step
from shared.cases.own import schema_of
from shared.cases.steps import asks_of
from shared.web.schema_fields import SchemaField, input_field, response_field
from shared.web.schemas import CursorArgs, Id, Input, Instant, QueryNumber, Text


def filing(kind: Kind, own: Sequence[Field] | None = None) -> Schema:
    """What is asked when a case is filed. In a form people are named by their numbers, and it asks
    these fields of the office's ``own``; None: a program files it."""
    return _body(f"New_{kind.name}", _said(kind, kind.asked, own))


def changing(kind: Kind, own: Sequence[Field] | None = None) -> Schema:
    """All that is said anew; ``own`` as above."""
    return _body(f"Changed_{kind.name}", _said(kind, kind.changed, own))


def _said(
    kind: Kind, described: Sequence[Field], own: Sequence[Field] | None
) -> dict[str, SchemaField]:
    found = _asked(described) | ({} if own is None else _numbers(described))
    if kind.form:
        more: dict[str, Any] = {"load_default": None, "metadata": {"description": _OWN}}
        inner = fields.Dict if own is None else partial(fields.Nested, schema_of(own, typed=True))
        found["own"] = inner(allow_none=True, **more)
    return found


_OWN = "Custom field values by field name. If omitted, they are left unchanged."


def _numbers(described: Iterable[Field]) -> dict[str, SchemaField]:
    """People as they are named by who types."""
    found: dict[str, SchemaField] = {}
    for one in (one for one in described if one.kind == "person"):
        more = {"required": True} if one.needed else {"load_default": None, "allow_none": True}
        found[one.name] = _kept(Text(max=40, **more), one)
    return found


def taking(kind: Kind, steps: Sequence[Step]) -> Schema:
    """What a step asks; where there are several, ``verdict`` says which."""
    found = _asked(asks_of(steps))
    to = [step.to for step in steps]
    if len(to) > 1:
        found["verdict"] = fields.String(required=True, validate=validate.OneOf(to))
    return _body(f"{steps[0].address}_{kind.name}", found)


def paging(lines: int) -> Schema:
    """How many are asked for, and from where on."""
    found: dict[str, SchemaField] = {"limit": QueryNumber(load_default=lines, min=1, max=200)}
    return CursorArgs.from_dict(found, name=f"Pages{lines}")()


def listing(kind: Kind, lines: int) -> Schema:
    """Which cases are asked for; those in the first state where none is named."""
    states = validate.OneOf(tuple(kind.states))
    found: dict[str, SchemaField] = {
        "organisation_id": Id(load_default=None),
        "status": fields.String(load_default=kind.first, validate=states),
    }
    return type(paging(lines)).from_dict(found, name=_name(f"{kind.name}_args"))()


def answer(kind: Kind) -> Schema:
    """A case as its readers are told it."""
    found: dict[str, Any] = {
        f"{kind.name}_id": fields.String(attribute="_id"),
        "organisation_id": fields.String(attribute=f"{kind.place}_id"),
        **_told(kind.fields),
        **({"own": fields.Dict(dump_default=dict)} if kind.form else {}),
        "status": fields.String(),
        "at": Instant(),
    }
    for mark, steps in kind.marks().items():
        inner: dict[str, SchemaField] = {"at": Instant(), **_told(asks_of(steps))}
        made = Schema.from_dict(inner, name=_name(f"{kind.name}_{mark}"))
        found[mark] = fields.Nested(made(), allow_none=True)
    return Schema.from_dict(found, name=_name(kind.name))()


def page(one: Schema) -> Schema:
    """A page of cases."""
    found: dict[str, Any] = {
        "items": fields.List(fields.Nested(one)),
        "next_cursor": fields.String(allow_none=True),
    }
    return Schema.from_dict(found, name=f"{type(one).__name__}s")()


def _told(described: Iterable[Field]) -> dict[str, SchemaField]:
    several = (replace(one, blank="") if one.filled else one for one in described)
    return {one.name: _kept(response_field(one), one) for one in several}


def _asked(described: Iterable[Field]) -> dict[str, SchemaField]:
    return {one.name: _kept(input_field(one), one) for one in described}


def _kept(made: SchemaField, one: Field) -> SchemaField:
    made.attribute = one.key or None
    return made


def _body(name: str, found: Mapping[str, SchemaField]) -> Schema:
    return Input.from_dict(dict(found), name=_name(name))()


def _name(words: str) -> str:
    return "".join(part.capitalize() for part in words.replace("-", "_").split("_"))
