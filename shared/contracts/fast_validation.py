"""Fast validation of event data, which skips marshmallow for data that is clearly valid.

A check may return True only for data that marshmallow also accepts (a test compares the two). False
means that marshmallow must decide. Without this, a credit takes nearly twice the CPU time: to
measure, make ``compile_validator`` return ``lambda _: False`` and run ``python -m
tests.benchmarks.profile credit``.
"""

from collections.abc import Callable
from datetime import datetime
from math import isfinite
from typing import Any

from marshmallow import Schema, fields, validate

Validator = Callable[[Any], bool]


def compile_validator(schema: Schema, instant: type[fields.Field[Any]]) -> Callable[[Any], bool]:
    """Build a function that returns True if data certainly conforms to ``schema``.

    ``instant`` is the field class for ISO times with a time zone. Unknown keys are ignored. A field
    of an unsupported type always gives False. Schema-level validators, and those on a time,
    boolean, list or nested field itself, are not run: extend this module before a contract uses
    one.
    """
    required: list[tuple[str, Validator, bool]] = []
    optional: list[tuple[str, Validator, bool]] = []
    for name, field in _fields(schema):
        group = required if field.required else optional
        group.append((name, _field_validator(field, instant), field.allow_none))

    def is_valid(data: Any) -> bool:
        try:
            if type(data) is not dict:
                return False
            present = [entry for entry in optional if entry[0] in data]
            to_check = [*required, *present] if present else required
            for name, check, allow_none in to_check:
                value = data[name]
                if value is None:
                    if not allow_none:
                        return False
                elif not check(value):
                    return False
        except (KeyError, TypeError, ValueError):
            return False
        return True

    return is_valid


def _fields(schema: Schema) -> list[tuple[str, fields.Field[Any]]]:
    return list(schema.fields.items())


def _field_validator(field: fields.Field[Any], instant: type[fields.Field[Any]]) -> Validator:
    if isinstance(field, instant):
        return lambda value: datetime.fromisoformat(value).tzinfo is not None
    if isinstance(field, fields.Integer) and not field.validators:
        return lambda value: type(value) is int
    if isinstance(field, fields.Float) and not field.validators:
        return lambda value: type(value) is float and isfinite(value)
    if isinstance(field, fields.Boolean):
        return lambda value: value is True or value is False
    if isinstance(field, fields.String):
        return _string_validator(field)
    if isinstance(field, fields.List):
        inner = _field_validator(field.inner, instant)
        return lambda value: type(value) is list and all(map(inner, value))
    if isinstance(field, fields.Nested):
        return compile_validator(field.schema, instant)
    if isinstance(field, fields.Dict) and not field.validators:
        return _dict_validator(field, instant)
    return lambda _: False


def _dict_validator(field: fields.Dict, instant: type[fields.Field[Any]]) -> Validator:
    is_key, is_value = (
        _field_validator(part, instant) if part else lambda _: True
        for part in (field.key_field, field.value_field)
    )
    return lambda value: (
        type(value) is dict and all(map(is_key, value)) and all(map(is_value, value.values()))
    )


def _string_validator(field: fields.String) -> Validator:
    rules = field.validators
    if not rules:
        return lambda value: type(value) is str
    if len(rules) == 1 and isinstance(rules[0], validate.OneOf):
        choices = frozenset(rules[0].choices)
        return lambda value: type(value) is str and value in choices
    return lambda _: False
