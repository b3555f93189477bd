"""The input that both the pages and the API accept."""

from datetime import date

from marshmallow import fields, validate

from shared.web.schemas import Input, Prose

_DATE_RANGE = validate.Range(min=date(2017, 1, 1), max=date(2100, 12, 31))


class DayArgs(Input):
    """The date of a calendar exception."""

    day = fields.Date(required=True, validate=_DATE_RANGE)


class DayBody(DayArgs):
    """Whether a date is a working day, and the source (a State Council or local notice)."""

    working = fields.Boolean(required=True, truthy={True}, falsy={False})
    reason = Prose(required=True, min=2, max=200)
