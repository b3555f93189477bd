"""Custom form fields: an organisation can hide standard fields of a form and add its own.

A record stores the custom values in ``own``, keyed by field name.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from marshmallow import Schema, ValidationError, post_load

from shared.cases.kind import Field, Kind, Record
from shared.ids import id_from
from shared.web.schema_fields import SchemaField, input_field
from shared.web.schemas import Input


class OfficeForm(NamedTuple):
    """An organisation's form customisation.

    ``without`` names the hidden standard fields, whose stored values remain. ``own`` lists the
    custom fields.
    """

    without: Collection[str] = ()
    own: Sequence[Field] = ()

    def asked(self, fields: Iterable[Field]) -> list[Field]:
        """Return the fields to show: the standard ones not hidden, then the custom ones."""
        own = (replace(definition, name=f"own.{_input(definition)}") for definition in self.own)
        return [
            *(
                definition
                for definition in fields
                if (definition.qualifies or definition.name) not in self.without
            ),
            *own,
        ]

    def said(self, record: Record) -> list[tuple[Field, Any]]:
        """Return a record's custom (field, value) pairs, including fields since removed."""
        known = {definition.name: definition for definition in self.own}
        return [
            (known.get(name) or Field(name=name, zh=name, en=name, kind=_kind(value)), value)
            for name, value in (record.get("own") or {}).items()
        ]

    def typed(self, record: Record) -> dict[str, Any]:
        """Return the initial form values of the custom fields."""
        values = record.get("own") or {}
        return {_input(definition): values.get(definition.name) for definition in self.own}


def form_at(kind: Kind, path: str, context: Any) -> OfficeForm:
    """Return the form customisation of the organisation at a path."""
    return kind.form(kind.collection, path, context) if kind.form else OfficeForm()


def form_of(kind: Kind, paths: Iterable[str], context: Any) -> OfficeForm:
    """Return the form customisation common to all the organisations at these paths."""
    first, *others = [form_at(kind, path, context) for path in paths] or [OfficeForm()]
    without = [name for name in first.without if all(name in other.without for other in others)]
    return OfficeForm(
        without,
        [
            definition
            for definition in first.own
            if all(definition in other.own for other in others)
        ],
    )


def schema_of(own: Iterable[Field], *, typed: bool = False) -> Schema:
    """Build the custom fields' schema. With ``typed``, its keys are HTML input names."""
    schema_fields: dict[str, SchemaField] = {}
    for number, definition in enumerate(own):
        schema_fields[f"own{number}"] = field = input_field(definition)
        field.data_key = _input(definition) if typed else definition.name
        field.metadata = {"name": definition.name}
    return _Own.from_dict(schema_fields)()


def kept(
    kind: Kind, submitted: Mapping[str, Any], path: str, context: Any, before: Record | None = None
) -> dict[str, Any]:
    """Validate the submitted custom values and return the ``own`` field to store.

    The existing record, ``before``, keeps its values if none are submitted, and always keeps those
    of removed fields. Raises ValidationError.
    """
    if kind.form is None:
        return {}
    stored, own = (before or {}).get("own") or {}, submitted.get("own")
    if own is None:
        return {"own": stored}
    try:
        values = schema_of(form_at(kind, path, context).own).load(own)
    except ValidationError as error:
        raise ValidationError({"own": error.messages}) from None
    retained = {name: value for name, value in stored.items() if name not in values}
    new = {name: value for name, value in values.items() if value not in (None, "")}
    return {"own": retained | new}


def valid(kind: Kind, own: Mapping[str, Any], path: str, context: Any) -> dict[str, Any]:
    """Return the custom values that the organisation's current form still accepts."""
    errors = schema_of(form_at(kind, path, context).own).validate(own)
    return {name: value for name, value in own.items() if name not in errors}


class _Own(Input):
    """A schema that restores user-defined names after loading.

    The names may contain dots, which marshmallow would treat as paths.
    """

    @post_load
    def _name(self, values: dict[str, Any], **_: Any) -> dict[str, Any]:
        return {self.fields[key].metadata["name"]: value for key, value in values.items()}


def _input(definition: Field) -> str:
    """Return a safe HTML input name for a custom field, whose name may contain spaces."""
    return id_from(definition.name)


def _kind(value: Any) -> Any:
    return {bool: "yes", int: "measure", float: "measure"}.get(type(value), "prose")
