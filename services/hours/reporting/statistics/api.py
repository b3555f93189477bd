"""Request and response schemas for totals, in whole minutes."""

from marshmallow import Schema, fields, validate

from shared.web.schemas import Id, Input

_MONTH = validate.Regexp(
    r"(19|20|21)[0-9]{2}-(0[1-9]|1[0-2])\Z", error="Enter a month like 2026-05."
)


class TotalsArgs(Input):
    """A totals query. The period is inclusive and at most 120 months."""

    organisation_id = Id(load_default=None)
    first = fields.String(required=True, data_key="from", validate=_MONTH)
    last = fields.String(required=True, data_key="to", validate=_MONTH)
    by = fields.String(load_default="month", validate=validate.OneOf(("month", "organisation")))


class Sums(Schema):
    """Total minutes and attendances."""

    minutes = fields.Integer()
    back_minutes = fields.Integer(metadata={"description": "Minutes that are back-entries."})
    imported_minutes = fields.Integer(metadata={"description": "The imported part, if any."})
    attendances = fields.Integer()


class TotalLine(Sums):
    """The totals for one month or one organisation."""

    month = fields.String(metadata={"description": "2026-05; 2026 for hours imported by year."})
    organisation_id = fields.String()
    name = fields.String(allow_none=True)
    level = fields.String(allow_none=True)
    path = fields.String()


class Totals(Schema):
    """Totals by month or organisation, and their grand total."""

    items = fields.List(fields.Nested(TotalLine()))
    total = fields.Nested(Sums())
