"""Form settings: an organisation can hide standard fields and add custom ones.

A record stores the custom values in ``own``, by field name.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from marshmallow import Schema, ValidationError, post_load

from shared.cases.context import Record
from shared.cases.fields import CaseField
from shared.fields import Kind
from shared.ids import id_from
from shared.web.schema_fields import SchemaField, input_field
from shared.web.schemas import Input

CUSTOM_VALUES = "own"
_KIND_BY_TYPE: dict[type, Kind] = {bool: "yes", int: "measure", float: "measure"}


class FormSettings(NamedTuple):
    """The names of the ``hidden`` standard fields, whose values remain, and the custom fields."""

    hidden: Collection[str] = ()
    custom: Sequence[CaseField] = ()

    def intersection(self, other: "FormSettings") -> "FormSettings":
        return FormSettings(
            [name for name in self.hidden if name in other.hidden],
            [field for field in self.custom if field in other.custom],
        )

    def form_fields(self, standard: Iterable[CaseField]) -> list[CaseField]:
        """Return the standard fields that are not hidden, then the custom ones."""
        visible = [
            field for field in standard if (field.qualifies or field.name) not in self.hidden
        ]
        return visible + [
            replace(field, name=f"{CUSTOM_VALUES}.{_input_name(field)}") for field in self.custom
        ]

    def values_of(self, record: Record) -> list[tuple[CaseField, Any]]:
        """Return a record's custom (field, value) pairs, including fields since removed."""
        known = {field.name: field for field in self.custom}
        return [
            (known.get(name) or _removed_field(name, value), value)
            for name, value in (record.get(CUSTOM_VALUES) or {}).items()
        ]

    def initial_values(self, record: Record) -> dict[str, Any]:
        """Return a record's custom values by HTML input name."""
        values = record.get(CUSTOM_VALUES) or {}
        return {_input_name(field): values.get(field.name) for field in self.custom}

    def schema(self, *, for_form: bool = False) -> Schema:
        schema_fields: dict[str, SchemaField] = {}
        for index, field in enumerate(self.custom):
            schema_fields[f"custom{index}"] = schema_field = input_field(field)
            schema_field.data_key = _input_name(field) if for_form else field.name
            schema_field.metadata = {"name": field.name}
        return _CustomValues.from_dict(schema_fields)()

    def merge(self, submitted: Record | None, stored: Record) -> dict[str, Any]:
        """Return the values to store. Those of removed fields remain. Raises ValidationError."""
        if submitted is None:
            return dict(stored)
        try:
            values = self.schema().load(submitted)
        except ValidationError as error:
            raise ValidationError({CUSTOM_VALUES: error.messages}) from None
        retained = {name: value for name, value in stored.items() if name not in values}
        return retained | {name: value for name, value in values.items() if value not in (None, "")}

    def valid_values(self, values: Record) -> dict[str, Any]:
        """Return the custom values that these settings still accept."""
        errors = self.schema().validate(values)
        return {name: value for name, value in values.items() if name not in errors}


class _CustomValues(Input):
    """A schema that restores the fields' names, whose dots marshmallow would treat as paths."""

    @post_load
    def _restore_names(self, values: dict[str, Any], **_: Any) -> dict[str, Any]:
        return {self.fields[key].metadata["name"]: value for key, value in values.items()}


def _input_name(field: CaseField) -> str:
    """Return a safe HTML input name for a field whose name may contain spaces."""
    return id_from(field.name)


def _removed_field(name: str, value: object) -> CaseField:
    return CaseField(name=name, zh=name, en=name, kind=_KIND_BY_TYPE.get(type(value), "prose"))
