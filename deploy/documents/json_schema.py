"""Convert marshmallow schemas to JSON Schema draft 7, as used by AsyncAPI 3."""

from typing import Any

from marshmallow import Schema, fields, validate

from shared.contracts.envelope import Instant

JsonSchema = dict[str, Any]

_SCALARS: dict[type[fields.Field[Any]], JsonSchema] = {
    Instant: {"type": "string", "format": "date-time"},
    fields.Integer: {"type": "integer"},
    fields.Boolean: {"type": "boolean"},
    fields.Float: {"type": "number"},
    fields.String: {"type": "string"},
}


def schema_of(schema: Schema) -> JsonSchema:
    """Convert a schema. Unknown properties are allowed, as in the contracts."""
    return {
        "type": "object",
        "properties": {name: field_schema(field) for name, field in schema.fields.items()},
        "required": [name for name, field in schema.fields.items() if field.required],
    }


def field_schema(field: fields.Field[Any]) -> JsonSchema:
    """Convert a field. Raises TypeError for an unsupported field type or validator."""
    schema = _type_schema(field)
    for rule in field.validators:
        schema |= _validator_schema(rule)
    if field.allow_none:
        schema["type"] = [schema["type"], "null"]
        if "enum" in schema:
            schema["enum"] = [*schema["enum"], None]
    if description := field.metadata.get("description"):
        schema["description"] = description
    return schema


def _type_schema(field: fields.Field[Any]) -> JsonSchema:
    if isinstance(field, fields.Nested):
        return schema_of(field.schema)
    if isinstance(field, fields.List):
        return {"type": "array", "items": field_schema(field.inner)}
    if isinstance(field, fields.Dict) and field.value_field:
        return {"type": "object", "additionalProperties": field_schema(field.value_field)}
    for kind, shape in _SCALARS.items():
        if isinstance(field, kind):
            return dict(shape)
    raise TypeError(f"no JSON Schema for {type(field).__name__}")


def _validator_schema(rule: object) -> JsonSchema:
    if isinstance(rule, validate.OneOf):
        return {"enum": list(rule.choices)}
    raise TypeError(f"no JSON Schema for the rule {type(rule).__name__}")
