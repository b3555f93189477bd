"""Cells in which Move out writes a small structure as JSON, for Move in to read back."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from marshmallow import ValidationError, fields

from shared.imports.columns import CellUnreadable, Parse


def format_json(value: Mapping[str, object] | None) -> str | None:
    return json.dumps(value, ensure_ascii=False) if value else None


def json_as(field: "fields.Field[Any]") -> Parse:
    """Build the parser of a cell whose JSON this field must accept."""

    def parse(text: str, _formats: Sequence[str] = ()) -> Any:
        try:
            return field.deserialize(json.loads(text))
        except (ValueError, RecursionError, ValidationError):
            raise CellUnreadable(zh="“数据迁出”填写的内容", en="what Move out wrote") from None

    return parse
