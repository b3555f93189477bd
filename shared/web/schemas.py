"""Strict marshmallow fields and base schemas for request validation."""

import unicodedata
from datetime import UTC, datetime
from math import inf
from typing import Any, Literal

from marshmallow import RAISE, Schema, ValidationError, fields, pre_load, validate

from shared.parsing.numbers import COUNT
from shared.parsing.text import clean_code, clean_text, has_control_characters
from shared.security.auth import ALONE_REASON

_MAX_INTEGER = 2**53 - 1


class Input(Schema):
    """Base of all request bodies and queries: unknown fields are refused."""

    class Meta:
        unknown = RAISE

    @pre_load
    def _drop_alone_reason(self, data: Any, **_: Any) -> Any:
        """Accept the field that any command may have. ``allow`` has read it."""
        if isinstance(data, dict) and ALONE_REASON in data:
            return {key: value for key, value in data.items() if key != ALONE_REASON}
        return data

    @pre_load
    def _check_list_lengths(self, data: Any, **_: Any) -> Any:
        """Reject an overlong list before validating its items, which could number 100,000."""
        if not isinstance(data, dict):
            return data
        for name, field in self.load_fields.items():
            key = field.data_key or name
            value = data.get(key)
            if not isinstance(value, list):
                continue
            for check in field.validators:
                if isinstance(check, validate.Length) and len(value) > (check.max or inf):
                    raise ValidationError({key: [f"Longer than maximum length {check.max}."]})
        return data


class Text(fields.String):
    """A trimmed string normalised to NFKC, which converts full-width digits.

    ``max`` and ``min`` count characters.
    """

    form: Literal["NFC", "NFKC"] = "NFKC"
    keeps_indent = False

    def __init__(self, *, max: int = 200, min: int = 1, **kwargs: Any) -> None:  # noqa: A002
        checks = kwargs.pop("validate", None)
        length = validate.Length(min=min, max=max)
        if checks is None:
            checks = []
        elif not isinstance(checks, list):
            checks = [checks]
        super().__init__(validate=[length, *checks], **kwargs)
        self.may_be_empty = min == 0

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        parsed = super()._deserialize(value, attr, data, **kwargs)
        if has_control_characters(parsed):
            raise ValidationError("Contains characters that cannot be saved.")
        text = unicodedata.normalize(self.form, clean_text(parsed))
        return text.rstrip() if self.keeps_indent else text.strip()


class TypedCode(Text):
    """A code that a person types. Case, width, spaces and dashes are ignored."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        return clean_code(super()._deserialize(value, attr, data, **kwargs))


class Prose(Text):
    """Free text, normalised only to NFC so that Chinese punctuation is preserved."""

    form = "NFC"


class PastedText(Prose):
    """A pasted table or outline, whose leading blanks and empty cells have a meaning."""

    keeps_indent = True

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        lines = value.split("\n") if isinstance(value, str) else []
        for number, line in enumerate(lines, 1):
            if has_control_characters(line):
                raise ValidationError(f"Line {number} contains characters that cannot be saved.")
        return super()._deserialize(value, attr, data, **kwargs)


class YesNo(fields.Boolean):
    """A strict boolean: only JSON true or false."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> bool:
        if not isinstance(value, bool):
            raise self.make_error("invalid", input=value)
        return value


class DutyListing(fields.String):
    """Whether a register or an archive lists a duty by day or by month."""

    def __init__(self, load_default: str = "daily") -> None:
        super().__init__(
            load_default=load_default,
            validate=validate.OneOf(("daily", "monthly")),
            metadata={"description": "List each duty and weekly series by day, or once a month."},
        )


class Id(fields.String):
    """A record id: 24 hex digits."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> str:
        parsed = str(super()._deserialize(value, attr, data, **kwargs))
        if len(parsed) != 24 or any(char not in "0123456789abcdef" for char in parsed):
            raise ValidationError("Not a valid id.")
        return parsed


class Instant(fields.Field[datetime]):
    """An RFC 3339 timestamp with an offset, loaded as a UTC datetime."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> datetime:
        message = "Not a valid date and time with an offset, such as 2026-05-04T09:00:00+08:00."
        if not isinstance(value, str) or not 20 <= len(value) <= 40:
            raise ValidationError(message)
        try:
            moment = datetime.fromisoformat(value)
            if moment.tzinfo is None or not 1900 <= moment.year <= 2200:
                raise ValidationError(message)
            parsed = moment.astimezone(UTC)
        except (ValueError, OverflowError):
            raise ValidationError(message) from None
        return parsed.replace(microsecond=parsed.microsecond // 1000 * 1000)

    def _serialize(self, value: Any, attr: Any, obj: Any, **kwargs: Any) -> Any:
        return None if value is None else value.astimezone(UTC).isoformat(timespec="milliseconds")


class WholeNumber(fields.Integer):
    """A whole number in JSON; 2.5, true and "3" are refused.

    ``min`` and ``max`` are inclusive. Forms convert what is typed into ``unit``.
    """

    def __init__(
        self,
        *,
        min: int = -_MAX_INTEGER,  # noqa: A002
        max: int = _MAX_INTEGER,  # noqa: A002
        unit: str = COUNT,
        **kwargs: Any,
    ) -> None:
        super().__init__(strict=True, validate=validate.Range(min=min, max=max), **kwargs)
        self.unit = unit

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        if isinstance(value, bool) or (isinstance(value, str) and len(value) > 16):
            raise self.make_error("invalid")
        return super()._deserialize(value, attr, data, **kwargs)


class QueryNumber(WholeNumber):
    """An integer query parameter: "3", but not "3.0" or "+3"."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **kwargs: Any) -> Any:
        digits = isinstance(value, str) and value.isascii() and value.removeprefix("-").isdigit()
        parsed = int(value) if digits and len(value) <= 16 else value
        return super()._deserialize(parsed, attr, data, **kwargs)


class CursorArgs(Input):
    """Pagination parameters: ``cursor`` from the previous response, and ``limit`` from 1 to 200."""

    cursor = fields.String(load_default=None, validate=validate.Length(max=1000))
    limit = QueryNumber(load_default=50, min=1, max=200)


class FieldGroup(fields.Nested):
    """Independent optional fields, which a form submits even if all are empty, 0 or unticked."""


class Lines(fields.List[Any]):
    """A list that a form takes one item to a line, so that an item may contain commas."""
