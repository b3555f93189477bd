"""Generate a case type's request and response schemas. Their names are published.

A field's ``blank`` is its value when empty, and ``stored_as`` its key in the record if that is not
its name. A "members" field is a list of rows. A *summary* holds the latest use of a transition. If
a policy ``conceals_cases``, a reader may get only part of a case, so its response has no defaults:
a withheld value must not look like an empty one.
"""

import base64
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from decimal import Decimal
from typing import Any

from marshmallow import Schema, ValidationError, fields, missing, post_load, validate

from shared.cases.attachments import File
from shared.cases.case_type import CaseType
from shared.cases.custom_fields import CUSTOM_VALUES, FormSettings
from shared.cases.fields import CaseField
from shared.cases.policy import Access
from shared.cases.retention import CHILD_BORN_ON, DECISIONS, STAGES
from shared.cases.transitions import Transition, by_verdict, merged_inputs
from shared.imports.births import parse_birth
from shared.refusal import Invalid
from shared.web.conditions import unmet_conditions_field
from shared.web.problems import language
from shared.web.schema_fields import Measure, SchemaField, input_field, response_field
from shared.web.schemas import (
    CursorArgs,
    FieldGroup,
    Id,
    Input,
    Instant,
    Lines,
    Prose,
    QueryNumber,
    Text,
)

ALL_STATES = "all"
REASON = CaseField(name="reason", zh="理由", en="reason", minimum=2, maximum=500)
CORRECTION = CaseField(name="text", zh="更正内容", en="correction", minimum=1, maximum=5000)
RETENTION_INPUTS = (
    CaseField(
        name="decision",
        zh="处理",
        en="decision",
        kind="choice",
        choices={name: decision.label for name, decision in DECISIONS.items()},
    ),
    REASON,
    CHILD_BORN_ON,
)
_CUSTOM_DESCRIPTION = "Custom field values by field name. If omitted, they are left unchanged."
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


class _AccessName(fields.String):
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


class CaseDeadline(Schema):
    started_at = Instant()
    due = Instant()
    met_at = Instant(allow_none=True)
    extended_days = fields.Integer()


class CaseChange(Schema):
    """An entry of a record's history."""

    sequence = fields.Integer()
    action = fields.String()
    transition = fields.String(allow_none=True)
    by = fields.String(allow_none=True)
    at = Instant()
    status = fields.String(attribute="state")
    values = fields.Dict()
    previous = fields.Dict()
    corrects = fields.Integer(allow_none=True)


class CaseDisclosure(Schema):
    """An entry of a record's access log."""

    by = fields.String()
    at = Instant()
    action = fields.String()
    field = fields.String()
    reason = fields.String()


class CaseRetention(Schema):
    """A record's retention. ``actions`` are the decisions that you can make now."""

    case_id = fields.String()
    number = fields.String()
    stage = fields.String(validate=validate.OneOf([*STAGES]))
    closed_on = fields.Date(allow_none=True)
    keep_until = fields.Date(allow_none=True)
    expires = fields.Boolean(metadata={"description": "It is destroyed without approval."})
    held_by = fields.String(allow_none=True)
    proposed_by = fields.String(allow_none=True)
    approved_by = fields.String(allow_none=True)
    destroy_at = Instant(allow_none=True)
    actions = fields.List(fields.String())


class RetentionArgs(CursorArgs):
    stage = fields.String(load_default="due", validate=validate.OneOf([*STAGES]))


class RevealedValue(Schema):
    value = fields.Raw(allow_none=True)


def create_schema(case_type: CaseType, form: FormSettings | None = None) -> Schema:
    """Build the body that creates a case: for the API, or for an HTML form with these settings."""
    schema_fields = input_fields(case_type.input_fields, for_form=form is not None)
    return body_schema(f"New_{case_type.name}", schema_fields | _custom_input(case_type, form))


def edit_schema(case_type: CaseType, form: FormSettings | None = None) -> Schema:
    """Build the body that edits a case. An API client may omit the masked fields."""
    schema_fields = input_fields(
        case_type.editable_fields, for_form=form is not None, verb="changed"
    )
    if form is None:
        for field in case_type.masked_fields:
            if schema_field := schema_fields.get(field.name):
                schema_field.required = False
                schema_field.load_default = missing
                schema_field.allow_none |= field.kind not in ("text", "prose", "phone")
    return body_schema(f"Changed_{case_type.name}", schema_fields | _custom_input(case_type, form))


def transition_schema(
    case_type: CaseType, transitions: Sequence[Transition], *, for_form: bool = False
) -> Schema:
    """Build the body of a transition, or of alternatives among which ``verdict`` selects."""
    schema_fields = input_fields(merged_inputs(transitions), for_form=for_form)
    if len(transitions) > 1:
        schema_fields["verdict"] = one_of(by_verdict(transitions))
    return body_schema(f"{transitions[0].route_name}_{case_type.name}", schema_fields)


def input_schema(name: str, case_fields: Iterable[CaseField], *, for_form: bool = False) -> Schema:
    """Build a body from any fields, for a hand-written route or form."""
    return body_schema(name, input_fields(case_fields, for_form=for_form))


def reveal_schema(case_type: CaseType) -> Schema:
    schema_fields = {
        "field": one_of(field.name for field in case_type.masked_fields),
        "reason": Prose(min=0, max=REASON.maximum, load_default=""),
    }
    return body_schema(f"reveal_{case_type.name}", schema_fields)


def search_schema(case_type: CaseType) -> Schema:
    schema_fields = {
        "index": one_of(["number", *case_type.blind_indexes]),
        "text": Text(required=True),
        "cursor": Text(max=1000, load_default=None),
    }
    return body_schema(f"search_{case_type.name}", schema_fields)


def paging_schema(page_size: int) -> Schema:
    limit = QueryNumber(load_default=page_size, min=1, max=200)
    return CursorArgs.from_dict({"limit": limit}, name=f"Pages{page_size}")()


def list_schema(case_type: CaseType, page_size: int) -> Schema:
    """Build a list's query: by default all states with a timeline, otherwise the initial one."""
    states = (ALL_STATES, *case_type.states) if case_type.has_timeline else (*case_type.states,)
    schema_fields: dict[str, SchemaField] = {
        "organisation_id": Id(load_default=None),
        "status": fields.String(load_default=states[0], validate=validate.OneOf(states)),
    }
    if case_type.deadlines:
        schema_fields["order"] = fields.String(validate=validate.OneOf(("newest", "due")))
    name = class_name(f"{case_type.name}_args")
    return type(paging_schema(page_size)).from_dict(schema_fields, name=name)()


def response_schema(case_type: CaseType) -> Schema:
    """Build a case's response. Values that a policy may withhold are optional."""
    is_partial = case_type.policy.conceals_cases
    schema_fields: dict[str, SchemaField] = {
        f"{case_type.name}_id": fields.String(attribute="_id"),
        "organisation_id": fields.String(attribute=case_type.organisation.id),
        **response_fields(case_type.fields, is_partial=is_partial),
    }
    if case_type.load_form_settings:
        schema_fields[CUSTOM_VALUES] = fields.Dict(dump_default=missing if is_partial else dict)
    schema_fields |= {"status": fields.String(), "at": Instant()}
    for name, transitions in case_type.summaries.items():
        inputs = [
            field for field in merged_inputs(transitions) if not case_type.is_encrypted(field)
        ]
        summary = {"at": Instant(), **response_fields(inputs, is_partial=is_partial)}
        summary_schema = Schema.from_dict(summary, name=class_name(f"{case_type.name}_{name}"))
        schema_fields[name] = fields.Nested(summary_schema(), allow_none=True)
    if any(transition.conditions for transition in case_type.transitions):
        schema_fields["unmet_conditions"] = unmet_conditions_field()
    if case_type.number_prefix:
        schema_fields["number"] = fields.String()
    if case_type.deadlines:
        schema_fields["deadlines"] = fields.Dict(fields.String(), fields.Nested(CaseDeadline))
        schema_fields["next_due"] = Instant(allow_none=True)
    if is_partial:
        schema_fields |= {"access": _AccessName(), "masked": fields.List(fields.String())}
        schema_fields |= {name: Instant(allow_none=True) for name in ("locked_at", "destroyed_at")}
    return Schema.from_dict(schema_fields, name=class_name(case_type.name))()


def page_schema(item: Schema) -> Schema:
    schema_fields: dict[str, SchemaField] = {
        "items": fields.List(fields.Nested(item)),
        "next_cursor": fields.String(allow_none=True),
    }
    return Schema.from_dict(schema_fields, name=f"{type(item).__name__}s")()


def dump_values(case_fields: Iterable[CaseField], values: Mapping[str, Any]) -> dict[str, Any]:
    """Serialise some of a case's values as its response would."""
    outputs = {**response_fields(case_fields, is_partial=True), CUSTOM_VALUES: fields.Dict()}
    dumped = {name: output.serialize(name, values) for name, output in outputs.items()}
    return {name: value for name, value in dumped.items() if value is not missing}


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


def _custom_input(case_type: CaseType, form: FormSettings | None) -> dict[str, SchemaField]:
    if not case_type.load_form_settings:
        return {}
    if form is not None:
        return {CUSTOM_VALUES: FieldGroup(form.schema(for_form=True), load_default=None)}
    metadata = {"description": _CUSTOM_DESCRIPTION}
    return {CUSTOM_VALUES: fields.Dict(load_default=None, metadata=metadata)}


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
