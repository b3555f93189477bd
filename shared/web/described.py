"""Schemas of described fields: what a route takes of one, and what it answers."""

import re
from collections.abc import Callable
from typing import Any

from marshmallow import fields, validate

from shared.fields import Field
from shared.numbers import COUNT, MINUTES
from shared.web.schemas import Id, Instant, Prose, Text, WholeNumber, YesNo

Made = fields.Field[Any]


class Day(fields.Date):
    """A day, as text from here on: "2026-11-21"."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        return super()._deserialize(value, attr, data, **kwargs).isoformat()


class Measure(fields.Float):
    """A number in JSON: 62.5, and 60 for 60.0."""

    def __init__(self, *, unit: str = COUNT, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.unit = unit

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        if not isinstance(value, int | float) or isinstance(value, bool):
            raise self.make_error("invalid", input=value)
        found = super()._deserialize(value, attr, data, **kwargs)
        return int(found) if found % 1 == 0 else found


def taken(one: Field) -> Made:
    """What is left out is blank, unless it is needed."""
    blank = list if one.blank == [] else one.blank  # one of its own for each
    more = _said(one) | ({"required": True} if one.needed else {"load_default": blank})
    return _TAKEN.get(one.kind, _id)(one, more)


def changed(one: Field) -> Made:
    """What is left out stays as it is."""
    return _TAKEN.get(one.kind, _id)(one, _said(one))


def answered(one: Field) -> Made:
    """A record that is older than the field says that it is blank."""
    make = _ANSWERED.get(one.kind, fields.String)
    return make(required=True, dump_default=one.blank, **_said(one))


def _said(one: Field) -> dict[str, Any]:
    said: dict[str, Any] = {"metadata": {"description": one.about}} if one.about else {}
    return {"allow_none": True, **said} if one.blank is None else said


def _id(_: Field, more: dict[str, Any]) -> Made:
    return Id(**more)


def _number(one: Field, more: dict[str, Any]) -> Made:
    return WholeNumber(min=one.least, max=one.most, unit=_unit(one), **more)


def _unit(field: Field) -> str:
    if field.kind == "minutes":
        return MINUTES
    in_label = re.search("[(（]([^()（）]+)[)）]$", field.zh)
    return field.unit or (in_label[1] if in_label else COUNT)


_TAKEN: dict[str, Callable[[Field, dict[str, Any]], Made]] = {
    "text": lambda one, more: Text(min=one.least, max=one.most, **more),
    "prose": lambda one, more: Prose(min=one.least, max=one.most, **more),
    "number": _number,
    "minutes": _number,
    "measure": lambda one, more: Measure(
        validate=validate.Range(one.least, one.most), unit=_unit(one), **more
    ),
    "key": lambda one, more: Text(max=one.most, **more),
    "date": lambda _, more: Day(**more),
    "ids": lambda one, more: fields.List(Id(), validate=validate.Length(max=one.most), **more),
    "moment": lambda _, more: Instant(**more),
    "yes": lambda _, more: YesNo(**more),
    "texts": lambda one, more: fields.List(
        Text(max=one.longest), validate=validate.Length(max=one.most), **more
    ),
    "choice": lambda one, more: fields.String(validate=validate.OneOf([*one.choices]), **more),
}
"""By kind; the others are ids."""
_ANSWERED: dict[str, Callable[..., Made]] = {
    "number": fields.Integer,
    "minutes": fields.Integer,
    "measure": fields.Float,
    "yes": fields.Boolean,
    "moment": Instant,
    "ids": lambda **more: fields.List(fields.String(), **more),
    "texts": lambda **more: fields.List(fields.String(), **more),
}
"""By kind; the others are text."""
