"""The overview's query, which its pages and its API share, and the API's response."""

from marshmallow import Schema, fields, validate

from shared.office.overview.measures import MEASURES
from shared.web.schemas import Id, Input, QueryNumber


class OverviewArgs(Input):
    """The organisation and year to compare with the year before."""

    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your highest organisation."}
    )
    year = QueryNumber(
        load_default=None,
        min=2000,
        max=2200,
        metadata={"description": "Defaults to this year, or last year until the end of February."},
    )


class OverviewReading(Schema):
    """A value, or null for no figure. A rate is the percentage ``count`` of ``out_of``."""

    value = fields.Float(required=True, allow_none=True)
    count = fields.Integer(required=True, allow_none=True)
    out_of = fields.Integer(required=True, allow_none=True)
    too_early = fields.Boolean(
        required=True, metadata={"description": "The newcomers still have time to return."}
    )


class OverviewComparison(Schema):
    """A reading and that of the year before."""

    current = fields.Nested(OverviewReading(), required=True)
    previous = fields.Nested(OverviewReading(), required=True)


class OverviewMonth(OverviewComparison):
    """A whole month in both years."""

    month = fields.Integer(required=True)


class OverviewUnit(OverviewComparison):
    """The organisation's own records, or all those under one of its children."""

    organisation_id = fields.String(required=True)
    name = fields.String(required=True)


class OverviewMeasure(Schema):
    """One figure. ``total`` and ``organisations`` cover the same part of both years."""

    name = fields.String(required=True, validate=validate.OneOf(MEASURES))
    last_day = fields.String(
        required=True, allow_none=True, metadata={"description": "The end of that part."}
    )
    total = fields.Nested(OverviewComparison(), required=True)
    months = fields.List(fields.Nested(OverviewMonth()), required=True)
    organisations = fields.List(fields.Nested(OverviewUnit()), required=True)


class OverviewAnswer(Schema):
    """A service's part of the overview."""

    organisation_id = fields.String(required=True)
    year = fields.Integer(required=True)
    measures = fields.List(fields.Nested(OverviewMeasure()), required=True)
