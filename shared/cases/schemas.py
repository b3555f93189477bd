"""Generate a case type's request and response schemas. Their names are published.

If a policy ``conceals_cases``, a reader may get only part of a case, so its response has no
defaults: a withheld value must not look like an empty one.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from marshmallow import Schema, fields, missing, validate

from shared.cases.case_type import CaseType
from shared.cases.custom_fields import CUSTOM_VALUES, FormSettings
from shared.cases.fields import CaseField
from shared.cases.retention import CHILD_BORN_ON, DECISIONS, STAGES
from shared.cases.schema_fields import (
    AccessName,
    body_schema,
    class_name,
    input_fields,
    one_of,
    response_fields,
)
from shared.cases.transitions import Transition, by_verdict, merged_inputs
from shared.web.conditions import unmet_conditions_field
from shared.web.schema_fields import SchemaField
from shared.web.schemas import CursorArgs, FieldGroup, Id, Instant, Prose, QueryNumber, Text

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
        [*case_type.editable_fields, *case_type.edit_inputs],
        for_form=form is not None,
        verb="changed",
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
    names_children = any(children.named_before for children in case_type.children)
    if names_children or any(transition.conditions for transition in case_type.transitions):
        schema_fields["unmet_conditions"] = unmet_conditions_field()
    if case_type.number_prefix:
        schema_fields["number"] = fields.String()
    if case_type.deadlines:
        schema_fields["deadlines"] = fields.Dict(fields.String(), fields.Nested(CaseDeadline))
        schema_fields["next_due"] = Instant(allow_none=True)
    if is_partial:
        schema_fields |= {"access": AccessName(), "masked": fields.List(fields.String())}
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


def _custom_input(case_type: CaseType, form: FormSettings | None) -> dict[str, SchemaField]:
    if not case_type.load_form_settings:
        return {}
    if form is not None:
        return {CUSTOM_VALUES: FieldGroup(form.schema(for_form=True), load_default=None)}
    metadata = {"description": _CUSTOM_DESCRIPTION}
    return {CUSTOM_VALUES: fields.Dict(load_default=None, metadata=metadata)}
