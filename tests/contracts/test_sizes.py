"""Whatever a request may hold fits the event that carries it.

Input is limited where it enters, so that the user is told. An event that refused it afterwards
would fail her request with a 500, or become a dead letter. No schema accepts more than a request's
body holds, so each field of each contract is tried with that much.
"""

from collections.abc import Iterator
from typing import Any

import pytest
from marshmallow import Schema, ValidationError, fields, validate

from shared.contracts.catalogue import CONTRACTS
from shared.web.middleware import MAX_BODY_BYTES

LONGEST_TEXT = "x" * MAX_BODY_BYTES


def walk(field: fields.Field[Any], path: str) -> Iterator[tuple[str, fields.Field[Any]]]:
    """Yield the field and all those within it, except the keys of a mapping, which are names."""
    yield path, field
    if isinstance(field, fields.Nested):
        for name, inner in field.schema.fields.items():
            yield from walk(inner, f"{path}.{name}")
    elif isinstance(field, fields.List):
        yield from walk(field.inner, f"{path}[]")
    elif isinstance(field, fields.Dict) and field.value_field:
        yield from walk(field.value_field, f"{path}[]")


def takes_the_largest_input(field: fields.Field[Any]) -> bool:
    largest = LONGEST_TEXT if isinstance(field, fields.String) else range(MAX_BODY_BYTES)
    rules = [rule for rule in field.validators if not isinstance(rule, validate.OneOf)]
    try:
        for rule in rules:
            rule(largest)
    except ValidationError:
        return False
    return True


def list_narrow_fields(schema: Schema, name: str) -> list[str]:
    return [
        path
        for path, field in walk(fields.Nested(schema), name)
        if isinstance(field, fields.String | fields.List | fields.Dict)
        if not takes_the_largest_input(field)
    ]


def test_every_field_of_every_event_takes_the_largest_input() -> None:
    narrow = [path for name, each in CONTRACTS.items() for path in list_narrow_fields(each, name)]
    assert narrow == [], "Limit the input that feeds the field, and not the event."


SHORT = fields.String(validate=validate.Length(max=2000))


@pytest.mark.parametrize(
    ("field", "path"),
    [
        (SHORT, "event.note"),
        (fields.List(fields.String(), validate=validate.Length(max=500)), "event.note"),
        (fields.List(fields.Nested({"text": SHORT})), "event.note[].text"),
        (fields.Dict(values=SHORT), "event.note[]"),
    ],
)
def test_a_new_limit_is_found_at_any_depth(field: fields.Field[Any], path: str) -> None:
    assert list_narrow_fields(Schema.from_dict({"note": field})(), "event") == [path]
