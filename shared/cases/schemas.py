"""Generate request and response schemas for a type of case (a record in an approval workflow)."""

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
    """Build the request schema for creating a case.

    For an HTML form, ``own`` lists the organisation's custom fields and people are entered as text.
    For the API, ``own`` is None and people are given by id.
    """
    return _body(f"New_{kind.name}", _said(kind, kind.asked, own))


def changing(kind: Kind, own: Sequence[Field] | None = None) -> Schema:
    """Build the request schema for editing a case. ``own`` is as in ``filing``."""
    return _body(f"Changed_{kind.name}", _said(kind, kind.changed, own))


def _said(
    kind: Kind, definitions: Sequence[Field], own: Sequence[Field] | None
) -> dict[str, SchemaField]:
    schema_fields = _asked(definitions) | ({} if own is None else _numbers(definitions))
    if kind.form:
        options: dict[str, Any] = {"load_default": None, "metadata": {"description": _OWN}}
        inner = fields.Dict if own is None else partial(fields.Nested, schema_of(own, typed=True))
        schema_fields["own"] = inner(allow_none=True, **options)
    return schema_fields


_OWN = "Custom field values by field name. If omitted, they are left unchanged."


def _numbers(definitions: Iterable[Field]) -> dict[str, SchemaField]:
    """Build text inputs for the person fields, which take a name or volunteer number."""
    schema_fields: dict[str, SchemaField] = {}
    for definition in (definition for definition in definitions if definition.kind == "person"):
        options = (
            {"required": True} if definition.needed else {"load_default": None, "allow_none": True}
        )
        schema_fields[definition.name] = _kept(Text(max=40, **options), definition)
    return schema_fields


def taking(kind: Kind, steps: Sequence[Step]) -> Schema:
    """Build the request schema for state transitions. ``verdict`` selects among several."""
    schema_fields = _asked(asks_of(steps))
    target_states = [step.to for step in steps]
    if len(target_states) > 1:
        schema_fields["verdict"] = fields.String(
            required=True, validate=validate.OneOf(target_states)
        )
    return _body(f"{steps[0].address}_{kind.name}", schema_fields)


def paging(lines: int) -> Schema:
    """Build the pagination query schema, with ``lines`` as the default page size."""
    schema_fields: dict[str, SchemaField] = {
        "limit": QueryNumber(load_default=lines, min=1, max=200)
    }
    return CursorArgs.from_dict(schema_fields, name=f"Pages{lines}")()


def listing(kind: Kind, lines: int) -> Schema:
    """Build the list query schema, whose status filter defaults to the initial state."""
    states = validate.OneOf(tuple(kind.states))
    schema_fields: dict[str, SchemaField] = {
        "organisation_id": Id(load_default=None),
        "status": fields.String(load_default=kind.first, validate=states),
    }
    return type(paging(lines)).from_dict(schema_fields, name=_name(f"{kind.name}_args"))()


def answer(kind: Kind) -> Schema:
    """Build the response schema of a case."""
    schema_fields: dict[str, Any] = {
        f"{kind.name}_id": fields.String(attribute="_id"),
        "organisation_id": fields.String(attribute=f"{kind.place}_id"),
        **_told(kind.fields),
        **({"own": fields.Dict(dump_default=dict)} if kind.form else {}),
        "status": fields.String(),
        "at": Instant(),
    }
    for step_field, steps in kind.marks().items():
        inner: dict[str, SchemaField] = {"at": Instant(), **_told(asks_of(steps))}
        step_schema = Schema.from_dict(inner, name=_name(f"{kind.name}_{step_field}"))
        schema_fields[step_field] = fields.Nested(step_schema(), allow_none=True)
    return Schema.from_dict(schema_fields, name=_name(kind.name))()


def page(one: Schema) -> Schema:
    """Build the response schema of a page of cases."""
    schema_fields: dict[str, Any] = {
        "items": fields.List(fields.Nested(one)),
        "next_cursor": fields.String(allow_none=True),
    }
    return Schema.from_dict(schema_fields, name=f"{type(one).__name__}s")()


def _told(definitions: Iterable[Field]) -> dict[str, SchemaField]:
    with_defaults = (
        replace(definition, blank="") if definition.filled else definition
        for definition in definitions
    )
    return {
        definition.name: _kept(response_field(definition), definition)
        for definition in with_defaults
    }


def _asked(definitions: Iterable[Field]) -> dict[str, SchemaField]:
    return {
        definition.name: _kept(input_field(definition), definition) for definition in definitions
    }


def _kept(schema_field: SchemaField, definition: Field) -> SchemaField:
    schema_field.attribute = definition.key or None
    return schema_field


def _body(name: str, schema_fields: Mapping[str, SchemaField]) -> Schema:
    return Input.from_dict(dict(schema_fields), name=_name(name))()


def _name(words: str) -> str:
    return "".join(part.capitalize() for part in words.replace("-", "_").split("_"))
