"""Convert between flat HTML form data and the nested values that schemas load.

Browsers send nothing for an unticked checkbox. A form therefore repeats the hidden field ``boxes``
with each checkbox's or list's name, so that "cleared" differs from "not on this form".
"""

import re
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from flask import request
from marshmallow import Schema, ValidationError, fields
from werkzeug.datastructures import MultiDict

from shared.pages.words import zone
from shared.parsing.cells import split_list
from shared.parsing.numbers import COUNT, number_in
from shared.parsing.text import clean_text
from shared.refusal import Invalid
from shared.web.schemas import FieldGroup, Instant, Lines, Text

FormData = MultiDict[str, str]
# Both limits are above any real form. Rows are limited because each scans all submitted fields.
MAX_ROWS = 500
_MAX_INDEX_DIGITS = 6


class TooManyFormRows(Invalid):
    zh = "表单一次最多提交{limit}行。"
    en = "A form holds up to {limit} rows."


def load_query(schema: Schema) -> dict[str, Any]:
    """Load the page's query string, ignoring invalid parameters."""
    values = form_to_json(schema, request.args)
    try:
        query: dict[str, Any] = schema.load(values)
    except ValidationError as error:
        valid = {key: value for key, value in values.items() if key not in error.messages}
        query = schema.load(valid)
    return query


def form_to_json(schema: Schema, form_data: FormData, prefix: str = "") -> dict[str, Any]:
    """Convert form data to the JSON body that ``schema`` expects.

    Unknown fields are dropped. An empty field becomes "" or null where allowed and is otherwise
    omitted. An unticked checkbox becomes False if the form lists it in ``boxes``.
    """
    body: dict[str, Any] = {}
    for attribute, field in schema.fields.items():
        name = field.data_key or attribute
        value = _parse_field(field, form_data, f"{prefix}{name}")
        if value is not None:
            body[name] = value
        elif field.allow_none and f"{prefix}{name}" in form_data:
            body[name] = None
    return body


def _parse_field(field: fields.Field[Any], form_data: FormData, name: str) -> Any:
    if isinstance(field, FieldGroup):  # empty only if the form has none of its fields
        return form_to_json(field.schema, form_data, f"{name}.") or None
    if isinstance(field, fields.Nested):
        return _nested(field, form_data, name)
    if isinstance(field, fields.List):
        return _parse_list(field, form_data, name)
    if isinstance(field, fields.Boolean):
        return _parse_checkbox(form_data, name)
    text = form_data.get(name)
    if text is not None and text.strip() == "":
        return "" if isinstance(field, Text) and field.may_be_empty else None
    return None if text is None else _parse_scalar(field, text)


def _nested(field: fields.Nested, form_data: FormData, name: str) -> Any:
    if not any(key.startswith(f"{name}.") for key in form_data):
        return None
    if field.many:
        return _rows(field.schema, form_data, name)
    inner = form_to_json(field.schema, form_data, f"{name}.")
    # A group with only None and False counts as not filled in. As 0 == False, so does one of zeros.
    # A schema uses ``FieldGroup`` where such values must be saved.
    return inner if any(value not in (None, False) for value in inner.values()) else None


def _rows(schema: Schema, form_data: FormData, name: str) -> list[dict[str, Any]]:
    """Parse numbered rows in order: shifts.0.start, shifts.1.start. Raises TooManyFormRows."""
    numbers = {
        key[len(name) + 1 :].partition(".")[0] for key in form_data if key.startswith(f"{name}.")
    }
    indexes = (
        index
        for index in numbers
        if index.isascii() and index.isdigit() and len(index) < _MAX_INDEX_DIGITS
    )
    ordered = sorted(indexes, key=int)
    if len(ordered) > MAX_ROWS:
        raise TooManyFormRows(limit=MAX_ROWS)
    return [form_to_json(schema, form_data, f"{name}.{number}.") for number in ordered]


def _parse_list(field: fields.List[Any], form_data: FormData, name: str) -> Any:
    """Parse a list from checkboxes, a multi-select, or text separated by lines or commas."""
    inner = field.inner
    if isinstance(inner, fields.Nested):
        schema = inner.schema
        has_rows = any(key.startswith(f"{name}.") for key in form_data)
        return _rows(schema, form_data, name) if has_rows else None
    if name not in form_data:
        return [] if name in form_data.getlist("boxes") else None
    texts = form_data.getlist(name)
    if len(texts) == 1 and isinstance(field, Lines):
        texts = clean_text(texts[0]).split("\n")
    elif len(texts) == 1:
        texts = split_list(texts[0])
    return [_parse_scalar(inner, text.strip()) for text in texts if text.strip()]


def _parse_checkbox(form_data: FormData, name: str) -> bool | None:
    if name in form_data:
        return form_data[name].lower() in ("on", "true", "yes", "1")
    return False if name in form_data.getlist("boxes") else None


def _parse_scalar(field: fields.Field[Any], text: str) -> Any:
    if isinstance(field, fields.Integer | fields.Float):
        return _number(field, text)
    return _instant(text) if isinstance(field, Instant) else text


def _number(field: fields.Field[Any], text: str) -> int | float | str:
    """Return the amount in the field's unit, or the unchanged text for the schema to refuse."""
    unsigned = text.strip()
    sign = -1 if unsigned.startswith(("-", "－", "−")) else 1
    if sign < 0 or unsigned.startswith("+"):
        unsigned = unsigned[1:]
    amount = number_in(unsigned, getattr(field, "unit", COUNT))
    if amount is None:
        return text
    if isinstance(field, fields.Float):
        return sign * float(amount)
    return text if amount % 1 else sign * int(amount)


def _instant(text: str) -> str:
    """Add the office's UTC offset to the value of a datetime-local input."""
    try:
        moment = datetime.fromisoformat(text.strip())
    except ValueError:
        return text
    if re.search(r"[ T]\d\d(:\d\d)? ?-\d", text):
        return ""  # 09:00-11:00 is a period, not a time with an offset; the schema refuses this
    return moment.isoformat() if moment.tzinfo else moment.replace(tzinfo=zone()).isoformat()


def flatten_record(values: Mapping[str, Any], prefix: str = "") -> dict[str, Any]:
    """Flatten a record into initial form values, with dotted names and local times."""
    flattened: dict[str, Any] = {}
    for key, value in values.items():
        name = f"{prefix}{key}"
        if isinstance(value, Mapping):
            flattened.update(flatten_record(value, f"{name}."))
        elif isinstance(value, list) and value and isinstance(value[0], Mapping):
            for number, row in enumerate(value):
                flattened.update(flatten_record(row, f"{name}.{number}."))
        elif isinstance(value, datetime):
            flattened[name] = f"{value.astimezone(zone()):%Y-%m-%dT%H:%M}"
        elif value is not None:
            flattened[name] = value
    return flattened
