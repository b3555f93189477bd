"""The event about the days on which a volunteer is not free."""

from marshmallow import EXCLUDE, Schema, fields, validate

from shared.contracts.envelope import Contract, integer, text
from shared.contracts.volunteer_fields import DAY_PARTS


class BusyDays(Schema):
    """Local days on which a volunteer has a shift or leave. It names no activity and no place."""

    class Meta:
        unknown = EXCLUDE

    first_day = text()
    last_day = text()
    parts = fields.List(fields.String(validate=validate.OneOf(list(DAY_PARTS))), required=True)


class BusyDaysChanged(Contract):
    """A volunteer's coming shifts or leave changed. The highest ``revision`` is current."""

    type = "activities.busy_days_changed"
    volunteer_id = text()
    spans = fields.List(fields.Nested(BusyDays()), required=True)
    revision = integer()
