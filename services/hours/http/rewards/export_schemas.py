"""Request and response schemas for the records export and annual statistics.

Order 67 is China's regulation on volunteer service records and certificates.
"""

from marshmallow import Schema, fields, validate

from services.hours.http.schemas import Sums
from shared.web.schemas import Id, Input, QueryNumber


class ExportArgs(Input):
    """Export parameters. The period is inclusive and at most one year."""

    organisation_id = Id(required=True)
    first = fields.Date(required=True, data_key="from")
    last = fields.Date(required=True, data_key="to")
    format = fields.String(load_default="xlsx", validate=validate.OneOf(("csv", "xlsx")))


class YearArgs(Input):
    """The organisation and year to report on."""

    organisation_id = Id(required=True)
    year = QueryNumber(required=True, min=2000, max=2200)


class TrainedSums(Schema):
    """The year's training totals."""

    count = fields.Integer()
    participants = fields.Integer()
    minutes = fields.Integer(metadata={"description": "The total for all participants."})


class Scores(Schema):
    """The number of evaluations and their average score."""

    count = fields.Integer()
    average = fields.Float(allow_none=True)


class MonthLine(Sums):
    """The totals for one month."""

    month = fields.String()


class KindLine(Schema):
    """The totals for one kind of activity."""

    kind = fields.String()
    activities = fields.Integer()
    minutes = fields.Integer()
    back_minutes = fields.Integer()


class YearOfRecords(Sums):
    """Annual statistics (Order 67, article 18). ``back_minutes`` is the part from back-entries."""

    organisation_id = fields.String()
    name = fields.String()
    year = fields.Integer()
    registered = fields.Integer(metadata={"description": "Volunteers currently registered."})
    new = fields.Integer(metadata={"description": "Current volunteers who registered that year."})
    active = fields.Integer(metadata={"description": "Volunteers with hours that year."})
    activities = fields.Integer(metadata={"description": "Activities with hours that year."})
    trainings = fields.Nested(TrainedSums())
    honours = fields.Integer()
    evaluations = fields.Nested(Scores())
    by_month = fields.List(fields.Nested(MonthLine()))
    by_kind = fields.List(fields.Nested(KindLine()))
