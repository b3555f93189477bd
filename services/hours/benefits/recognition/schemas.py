"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from shared.parsing.numbers import MINUTES
from shared.web.schema_fields import Day
from shared.web.schemas import Id, Input, Prose, WholeNumber

_MAX_MINUTES = 1_000 * 60
_MAX_PARTICIPANTS = 500


class TrainingBody(Input):
    """A training session for up to 500 participants. ``minutes`` is its duration."""

    organisation_id = Id(required=True)
    title = Prose(required=True, max=100)
    content = Prose(required=True, max=2000)
    minutes = WholeNumber(unit=MINUTES, required=True, min=1, max=_MAX_MINUTES)
    date = Day(required=True)
    unit = Prose(load_default=None, allow_none=True, max=100)
    volunteer_ids = fields.List(Id(), required=True, validate=validate.Length(1, _MAX_PARTICIPANTS))
