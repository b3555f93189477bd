"""Request and response schemas. A row's ``values`` are checked against its register."""

from contextlib import suppress
from datetime import date
from typing import Any

from marshmallow import Schema, ValidationError, fields, validate

from services.registers.core.figures.domain.figures import Period
from services.registers.core.figures.domain.registers import FIRST_YEAR
from services.registers.records.custom_registers.cases.indicators import indicator_ids
from services.registers.records.custom_registers.cases.row_type import STATES
from services.registers.records.custom_registers.domain.definitions import (
    COUNTINGS,
    KINDS,
    LEVELS,
    MAX_CHOICES,
    MAX_COLUMNS,
)
from shared.cases.dating import CHANGED_ON
from shared.imports.http import File
from shared.web.schemas import CursorArgs, Id, Input, Instant, Prose, Text, YesNo

_LAST_YEAR = 2199
_VALUES = {
    "description": "By column key. A number is returned as exact text, and may be sent with its "
    "unit. A date may be a month or a year. Organisations and volunteers are ids. A file is sent "
    "as {name, content}, in Base64."
}


class _Period(fields.String):
    def _deserialize(self, *args: Any, **kwargs: Any) -> Any:
        with suppress(ValueError):
            first, last = map(date.fromisoformat, super()._deserialize(*args, **kwargs).split("_"))
            if first.year >= FIRST_YEAR and first <= last and last.year <= _LAST_YEAR:
                return Period(str(first), str(last))
        raise ValidationError("Not a valid date.")


class CustomColumn(Input):
    key = Text(min=0, max=10, load_default="", metadata={"description": "Empty for a new column."})
    name = Prose(required=True, max=40)
    kind = fields.String(load_default="text", validate=validate.OneOf([*KINDS]))
    unit = Text(min=0, max=20, load_default="")
    choices = fields.List(
        Prose(max=50), load_default=list, validate=validate.Length(max=MAX_CHOICES)
    )
    required = YesNo(load_default=False)
    is_hidden = YesNo(load_default=False, metadata={"description": "Removed; its values stay."})


class CustomRegisterSettings(Input):
    title = Prose(required=True, min=2, max=40)
    unit = Text(required=True, max=20, metadata={"description": "The unit of its count."})
    counting = fields.String(required=True, validate=validate.OneOf([*COUNTINGS]))
    levels = fields.List(
        fields.String(validate=validate.OneOf([*LEVELS])),
        load_default=list,
        validate=validate.Length(max=len(LEVELS)),
        metadata={"description": "The lower levels whose staff may enter rows."},
    )
    names_people = YesNo(load_default=False)
    columns = fields.List(
        fields.Nested(CustomColumn),
        load_default=list,
        validate=validate.Length(max=MAX_COLUMNS),
        metadata={"description": "Columns that an edit leaves out stay as they are."},
    )


class NewCustomRegister(CustomRegisterSettings):
    organisation_id = Id(required=True)


class CustomColumnWithSource(CustomColumn):
    source = Text(
        min=0, max=3, metadata={"description": "The letter of its column in the uploaded file."}
    )


class CustomRegisterRequest(NewCustomRegister):
    columns = fields.List(
        fields.Nested(CustomColumnWithSource),
        load_default=list,
        validate=validate.Length(max=MAX_COLUMNS),
    )
    upload_id = Id(metadata={"description": "An uploaded file whose rows go on to the import."})


class CustomRegisterUpload(Input):
    file = File(required=True)
    organisation_id = Id(required=True)


class CustomColumnLeftOut(Schema):
    heading = fields.String()
    zh = fields.String()
    en = fields.String()


class CustomRegisterSuggestion(Schema):
    definition = fields.Nested(
        CustomRegisterRequest, metadata={"description": "The body that defines the register."}
    )
    row_count = fields.Integer()
    left_out = fields.List(fields.Nested(CustomColumnLeftOut))


class CustomRegister(NewCustomRegister):
    custom_register_id = fields.String(attribute="_id")
    status = fields.String()
    indicators = fields.Function(
        indicator_ids,
        metadata={"type": "object", "description": "Indicator ids for ``rows`` and by column key."},
    )


class CreatedCustomRegister(CustomRegister):
    import_id = fields.String(metadata={"description": "The preview of an uploaded file's rows."})


class CustomRegisterList(Schema):
    items = fields.List(fields.Nested(CustomRegister))


class CustomRegisterPresets(Schema):
    items = fields.List(fields.Nested(CustomRegisterSettings))


class CustomRowSelection(Input):
    organisation_id = Id(load_default=None, metadata={"description": "Includes those below it."})
    period = _Period(
        load_default=None,
        metadata={"description": "The rows that count in it, such as 2026-01-01_2026-06-30."},
    )
    word = Text(min=0, max=50, load_default="")


class CustomRowArgs(CustomRowSelection, CursorArgs):
    state = fields.String(data_key="status", validate=validate.OneOf([*STATES]))


class CustomRowExport(CustomRowSelection):
    format = fields.String(load_default="xlsx", validate=validate.OneOf(("xlsx", "csv")))


class ChangedCustomRow(Input):
    organisation_id = Id()
    values = fields.Dict(required=True, metadata=_VALUES)
    changed_on = fields.String(
        allow_none=True,
        metadata={"description": f"For a stock: a day, month or year. {CHANGED_ON.about}"},
    )


class NewCustomRow(Input):
    organisation_id = Id(required=True)
    values = fields.Dict(required=True, metadata=_VALUES)


class CustomRowErasure(Input):
    columns = fields.List(Text(max=10), required=True, validate=validate.Length(1, MAX_COLUMNS))


class CustomRow(Schema):
    custom_row_id = fields.String(attribute="_id")
    organisation_id = fields.String()
    status = fields.String()
    at = Instant()
    day = fields.String(metadata={"description": "The day on or from which it counts."})
    until = fields.String(allow_none=True, dump_default=None)
    values = fields.Dict(metadata=_VALUES)


class CustomRows(Schema):
    items = fields.List(fields.Nested(CustomRow))
    next_cursor = fields.String(allow_none=True)
    moved_away = fields.Integer(
        metadata={
            "description": "The period's rows that are not listed because their organisation has "
            "moved away since. The year's figures still count them."
        }
    )


class CustomRegisterRead(Schema):
    by = fields.String()
    at = Instant()
    action = fields.String()
    custom_row_id = fields.String(attribute="row_id", allow_none=True)
