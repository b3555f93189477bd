"""What an office asks of a kind: without the fields it does not need, and with its own.

A record keeps what its own ones say in ``own``, by their names.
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
    """``without``: names of fields that are not asked for; what they say stays."""

    without: Collection[str] = ()
    own: Sequence[Field] = ()

    def asked(self, fields: Iterable[Field]) -> list[Field]:
        """Those of the fields that are asked for, and its own as a form names them."""
        own = (replace(one, name=f"own.{_input(one)}") for one in self.own)
        return [*(one for one in fields if (one.qualifies or one.name) not in self.without), *own]

    def said(self, record: Record) -> list[tuple[Field, Any]]:
        """What a record says of its own fields, also of those that are no longer asked for."""
        known = {one.name: one for one in self.own}
        return [
            (known.get(name) or Field(name=name, zh=name, en=name, kind=_kind(value)), value)
            for name, value in (record.get("own") or {}).items()
        ]

    def typed(self, record: Record) -> dict[str, Any]:
        """What a form shows of its own fields at first."""
        said = record.get("own") or {}
        return {_input(one): said.get(one.name) for one in self.own}


def form_at(kind: Kind, path: str, context: Any) -> OfficeForm:
    """What the organisation at a path asks."""
    return kind.form(kind.collection, path, context) if kind.form else OfficeForm()


def form_of(kind: Kind, paths: Iterable[str], context: Any) -> OfficeForm:
    """What all the organisations at these paths ask."""
    first, *others = [form_at(kind, path, context) for path in paths] or [OfficeForm()]
    without = [name for name in first.without if all(name in one.without for one in others)]
    return OfficeForm(without, [one for one in first.own if all(one in two.own for two in others)])


def schema_of(own: Iterable[Field], *, typed: bool = False) -> Schema:
    """``typed``: in a form."""
    made: dict[str, SchemaField] = {}
    for number, one in enumerate(own):
        made[f"own{number}"] = field = input_field(one)
        field.data_key = _input(one) if typed else one.name
        field.metadata = {"name": one.name}
    return _Own.from_dict(made)()


def kept(
    kind: Kind, typed: Mapping[str, Any], path: str, context: Any, before: Record | None = None
) -> dict[str, Any]:
    """What a record keeps of an office's own fields; ``before``: the record. That stays where
    nothing is said anew, and of fields that are no longer asked for. Raises ValidationError."""
    if kind.form is None:
        return {}
    there, own = (before or {}).get("own") or {}, typed.get("own")
    if own is None:
        return {"own": there}
    try:
        said = schema_of(form_at(kind, path, context).own).load(own)
    except ValidationError as wrong:
        raise ValidationError({"own": wrong.messages}) from None
    stays = {name: value for name, value in there.items() if name not in said}
    new = {name: value for name, value in said.items() if value not in (None, "")}
    return {"own": stays | new}


def valid(kind: Kind, own: Mapping[str, Any], path: str, context: Any) -> dict[str, Any]:
    """What of it can still be said."""
    wrong = schema_of(form_at(kind, path, context).own).validate(own)
    return {name: value for name, value in own.items() if name not in wrong}


class _Own(Input):
    """By the names people gave: there may be dots in them, which marshmallow takes for paths."""

    @post_load
    def _name(self, said: dict[str, Any], **_: Any) -> dict[str, Any]:
        return {self.fields[key].metadata["name"]: value for key, value in said.items()}


def _input(one: Field) -> str:
    """What a form calls it: names may have blanks."""
    return id_from(one.name)


def _kind(value: Any) -> Any:
    return {bool: "yes", int: "measure", float: "measure"}.get(type(value), "prose")
