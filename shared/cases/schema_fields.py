"""Build the marshmallow fields that read and return the values of case fields.

A case field's ``blank`` is its value when empty, and ``stored_as`` its key in the record if that is
not its name. A "members" field is a list of rows, each with its own fields.
"""

import base64
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import Any

from marshmallow import Schema, ValidationError, fields, missing, post_load, validate

from shared.cases.attachments import File
from shared.cases.fields import CaseField
from shared.cases.policy import Access
from shared.imports.births import parse_birth
from shared.refusal import Invalid
from shared.web.problems import language
from shared.web.schema_fields import Measure, SchemaField, input_field, response_field
from shared.web.schemas import Input, Lines, Prose, Text

_ROW_SCHEMAS: dict[tuple[str, str], Schema] = {}


class Money(Measure):
    """An amount in yuan, stored as a whole number of fen. Validators see the yuan."""

    def deserialize(self, value: Any, *args: Any, **kwargs: Any) -> Any:
        yuan = super().deserialize(value, *args, **kwargs)
        if value is missing or yuan is None:
            return yuan
        fen = Decimal(str(yuan)) * 100
        if fen % 1:
            raise ValidationError("Use at most two decimal places.")
        return int(fen)

    def _serialize(self, value: Any, *args: Any, **kwargs: Any) -> Any:
        return None if value is None else value / 100


class _Amount(fields.Float):
    """An amount in a response, which has no decimal point if it is whole."""

    def _serialize(self, value: Any, *args: Any, **kwargs: Any) -> Any:
        return value


class _Period(fields.String):
    """A day, month or year, such as 1970-05-03, 1970年5月 or 1970."""

    def _deserialize(self, *args: Any, **kwargs: Any) -> Any:
        text = super()._deserialize(*args, **kwargs)
        with suppress(Invalid):
            if len(readings := parse_birth(text[:100]).readings) == 1:
                return readings[0]
        raise ValidationError(
            "请按 1970-05-03、1970-05 或 1970 的形式填写。"
            if language() == "zh"
            else "Enter a date such as 1970-05-03, 1970-05 or 1970."
        )


class _Choices(fields.List[str]):
    def _deserialize(self, *args: Any, **kwargs: Any) -> Any:
        choices = list(dict.fromkeys(super()._deserialize(*args, **kwargs)))
        if self.required and not choices:
            raise ValidationError(
                "请至少选择一项。" if language() == "zh" else "Choose at least one option."
            )
        return choices


class _FileContent(fields.String):
    """Base64 text from the API, or the bytes of a form's upload."""

    def _deserialize(self, value: Any, *args: Any, **kwargs: Any) -> Any:
        try:
            return value if isinstance(value, bytes) else base64.b64decode(value, validate=True)
        except (TypeError, ValueError):
            raise ValidationError("Not valid Base64.") from None


class AccessName(fields.String):
    def _serialize(self, value: Any, *args: Any, **kwargs: Any) -> str:
        return Access(value).name.lower()


class CaseUpload(Input):
    name = Prose(required=True, max=255)
    content = _FileContent(required=True, metadata={"description": "The file in Base64."})

    @post_load
    def _to_file(self, values: dict[str, Any], **_: Any) -> File:
        return File(**values)


class CaseAttachment(Schema):
    attachment_id = fields.String()
    name = fields.String()
    size = fields.Integer()


def input_fields(
    case_fields: Iterable[CaseField], *, for_form: bool, verb: str = "new"
) -> dict[str, SchemaField]:
    schema_fields = {}
    for field in case_fields:
        schema_fields[field.name] = _build_input(field, verb, for_form=for_form)
        schema_fields[field.name].attribute = field.stored_as or None
    return schema_fields


def _build_input(field: CaseField, verb: str, *, for_form: bool) -> SchemaField:
    default = _get_load_default(field)
    options: dict[str, Any] = {"required": True} if field.required else {"load_default": default}
    length = validate.Length(min=max(field.minimum, int(field.required)), max=field.maximum)
    match field.kind:
        case "person" if for_form:  # a name or volunteer number
            return Text(max=40, **options)
        case "phone":  # the repository parses it
            return Text(max=40, **options)
        case "date" if field.approximate:
            return _Period(metadata={"description": "YYYY-MM-DD, YYYY-MM or YYYY."}, **options)
        case "money":
            return Money(
                unit="元", validate=validate.Range(field.minimum, field.maximum), **options
            )
        case "choice" if field.has_own_choices:
            either = [{"enum": [*field.choices]}, {"type": "string"}]
            metadata = {"description": field.about, "anyOf": either}
            return Text(max=field.maximum, metadata=metadata, **options)
        case "choices":
            return _Choices(one_of(field.choices), validate=length, **options)
        case "members":
            row = body_schema(
                f"{verb}_{field.name}_row", input_fields(field.members, for_form=for_form)
            )
            row = row if for_form else _shared_row(field, row)
            return fields.List(fields.Nested(row), validate=length, **options)
        case "file":
            return fields.Nested(CaseUpload, **options)
        case "texts" if for_form:
            return Lines(Text(max=field.longest), validate=length, **options)
        case _:
            return input_field(field)


def _get_load_default(field: CaseField) -> Any:
    """Return marshmallow's ``load_default``: the value of an optional field that is left out."""
    if field.blank == []:
        return list  # called for each request, so that requests share no list
    if field.blank == "":
        return None
    return field.blank


def _shared_row(field: CaseField, row: Schema) -> Schema:
    """Reuse the row schema of a field that several types have, so that it is published once."""
    return _ROW_SCHEMAS.setdefault((type(row).__name__, repr(field.members)), row)


def response_fields(
    case_fields: Iterable[CaseField], *, is_partial: bool
) -> dict[str, SchemaField]:
    schema_fields = {}
    for field in case_fields:
        schema_fields[field.name] = output = _build_output(field)
        output.attribute = field.stored_as or None
        if is_partial:
            output.required = False
            output.dump_default = missing
            output.allow_none = True
    return schema_fields


def _build_output(field: CaseField) -> SchemaField:
    match field.kind:
        case "money":
            return Money(allow_none=True)
        case "measure" if field.amount:
            is_optional = field.blank is None and not field.has_default
            return _Amount(required=True, dump_default=field.blank, allow_none=is_optional)
        case "choices":
            return fields.List(fields.String())
        case "members":
            members = response_fields(field.members, is_partial=True)
            row = Schema.from_dict(members, name=class_name(f"{field.name}_row"))
            return fields.List(fields.Nested(_shared_row(field, row())))
        case "file":
            return fields.Nested(CaseAttachment, allow_none=True)
        case _:
            # With ``has_default``, a hook fills in an empty input, so its ``blank`` is not
            # returned.
            return response_field(replace(field, blank="") if field.has_default else field)


def one_of(values: Iterable[str]) -> SchemaField:
    return fields.String(required=True, validate=validate.OneOf([*values]))


def body_schema(name: str, schema_fields: Mapping[str, SchemaField]) -> Schema:
    return Input.from_dict(dict(schema_fields), name=class_name(name))()


def class_name(words: str) -> str:
    return "".join(part.capitalize() for part in words.replace("-", "_").split("_"))
