"""Build marshmallow request and response fields from field definitions (shared/fields.py)."""

import re
from collections.abc import Callable
from typing import Any

from marshmallow import ValidationError, fields, validate

from shared.fields import Field
from shared.parsing.numbers import COUNT, MINUTES, YUAN
from shared.web.schemas import Id, Instant, Prose, Text, WholeNumber, YesNo

SchemaField = fields.Field[Any]


class Day(fields.Date):
    """A date that loads as a YYYY-MM-DD string."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        return super()._deserialize(value, attr, data, **kwargs).isoformat()


class Measure(fields.Float):
    """A JSON number. Whole values load as integers: 60.0 becomes 60."""

    def __init__(self, *, unit: str = COUNT, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.unit = unit

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        # A form passes on the text of an amount such as 1.200, which may mean 1,200 or 1.20.
        if self.unit == YUAN and isinstance(value, str) and re.search(r"\d\.\d{3}", value):
            raise ValidationError("Use at most two decimal places.")
        if not isinstance(value, int | float) or isinstance(value, bool):
            raise self.make_error("invalid", input=value)
        number = super()._deserialize(value, attr, data, **kwargs)
        return int(number) if number % 1 == 0 else number


def input_field(field: Field) -> SchemaField:
    """Build an input field that is either required or defaults to the blank value."""
    blank = list if field.blank == [] else field.blank  # a new list per request
    if field.kind == "choice" and blank == "":
        # ``str()`` gives "" too, but OpenAPI omits a callable default. A client may not send "".
        blank = str
    options = _common_options(field) | (
        {"required": True} if field.required else {"load_default": blank}
    )
    return _INPUT_FIELDS.get(field.kind, _id)(field, options)


def patch_field(field: Field) -> SchemaField:
    """Build an input field for partial updates: optional and without a default."""
    return _INPUT_FIELDS.get(field.kind, _id)(field, _common_options(field))


def response_field(field: Field) -> SchemaField:
    """Build a response field that uses the blank value if the record lacks the field."""
    factory = _RESPONSE_FIELDS.get(field.kind, fields.String)
    return factory(required=True, dump_default=field.blank, **_common_options(field))


def _common_options(field: Field) -> dict[str, Any]:
    options: dict[str, Any] = {"metadata": {"description": field.about}} if field.about else {}
    return {"allow_none": True, **options} if field.blank is None else options


def _id(_: Field, options: dict[str, Any]) -> SchemaField:
    return Id(**options)


def _number(field: Field, options: dict[str, Any]) -> SchemaField:
    return WholeNumber(min=field.minimum, max=field.maximum, unit=_unit(field), **options)


def _unit(field: Field) -> str:
    if field.kind == "minutes":
        return MINUTES
    # A label may end with its unit in brackets: 金额（元）.
    in_label = re.search("[(（]([^()（）]+)[)）]$", field.zh)
    return field.unit or (in_label[1] if in_label else COUNT)


_INPUT_FIELDS: dict[str, Callable[[Field, dict[str, Any]], SchemaField]] = {
    "text": lambda field, options: Text(min=field.minimum, max=field.maximum, **options),
    "prose": lambda field, options: Prose(min=field.minimum, max=field.maximum, **options),
    "number": _number,
    "minutes": _number,
    "measure": lambda field, options: Measure(
        validate=validate.Range(field.minimum, field.maximum), unit=_unit(field), **options
    ),
    "key": lambda field, options: Text(max=field.maximum, **options),
    "date": lambda _, options: Day(**options),
    "ids": lambda field, options: fields.List(
        Id(), validate=validate.Length(max=field.maximum), **options
    ),
    "moment": lambda _, options: Instant(**options),
    "yes": lambda _, options: YesNo(**options),
    "texts": lambda field, options: fields.List(
        Text(max=field.longest), validate=validate.Length(max=field.maximum), **options
    ),
    "choice": lambda field, options: fields.String(
        validate=validate.OneOf([*field.choices]), **options
    ),
}
"""Input field factories by kind. Other kinds are ids."""
_RESPONSE_FIELDS: dict[str, Callable[..., SchemaField]] = {
    "number": fields.Integer,
    "minutes": fields.Integer,
    "measure": fields.Float,
    "yes": fields.Boolean,
    "moment": Instant,
    "ids": lambda **options: fields.List(fields.String(), **options),
    "texts": lambda **options: fields.List(fields.String(), **options),
}
"""Response field factories by kind. Other kinds are strings."""
