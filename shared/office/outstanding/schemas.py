"""The query for what is outstanding, and the API's response."""

from datetime import date
from typing import Any

from marshmallow import Schema, ValidationError, fields, validate, validates_schema

from shared.web.schemas import Id, Input

_PLAUSIBLE_DAY = validate.Range(min=date(1900, 1, 1), max=date(2200, 12, 31))


class OutstandingArgs(Input):
    """An organisation and an inclusive period. A shift belongs to the day on which it began."""

    organisation_id = Id(required=True)
    first = fields.Date(required=True, data_key="from", validate=_PLAUSIBLE_DAY)
    last = fields.Date(required=True, data_key="to", validate=_PLAUSIBLE_DAY)

    @validates_schema
    def _check_order(self, data: dict[str, Any], **_: Any) -> None:
        if data["last"] < data["first"]:
            raise ValidationError("The last day is before the first day.", "to")


class BacklogArgs(OutstandingArgs):
    """The `scope` "members" counts the shifts of the organisation's volunteers, anywhere."""

    scope = fields.String(load_default="hosted", validate=validate.OneOf(("hosted", "members")))


class OutstandingBacklog(Schema):
    """The backlog in the organisation itself, or in a child and all below that."""

    organisation_id = fields.String()
    name = fields.String()
    total = fields.Integer(metadata={"description": "The number of shifts or of batches."})
    minutes = fields.Integer(metadata={"description": "Planned or submitted, before hour rules."})
    href = fields.String(metadata={"description": "The page of the first one to settle."})


class OutstandingBacklogs(Schema):
    """The organisations that have something outstanding, with the most minutes first."""

    items = fields.List(fields.Nested(OutstandingBacklog()))
