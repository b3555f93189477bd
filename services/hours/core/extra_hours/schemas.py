"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from shared.parsing.numbers import MINUTES
from shared.web.schemas import Input, Prose, WholeNumber


class LongDayBody(Input):
    """A decision on extra hours. ``minutes_up_to`` is the day's total to credit and defaults to the
    maximum allowed. The volunteer sees the reason.
    """

    decision = fields.String(required=True, validate=validate.OneOf(("approve", "decline")))
    minutes_up_to = WholeNumber(unit=MINUTES, load_default=None, min=0, max=24 * 60)
    reason = Prose(required=True, min=2, max=500)
