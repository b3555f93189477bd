"""Building blocks of the API schemas.

Request schemas check format only; operations apply the business rules. A class ending in Answer
describes a response body or part of one. None exposes an ID number or a secret hash.
"""

from marshmallow import Schema, fields, validate

MAX_LIST_LENGTH = validate.Length(max=50)


def text_field(*, null: bool = False) -> fields.String:
    return fields.String(required=True, allow_none=null)


def texts_field() -> fields.List[str]:
    return fields.List(fields.String(), required=True)


class PageFields(Schema):
    next_cursor = text_field(null=True)
