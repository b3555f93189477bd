"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from shared.contracts.hours_people import MAX_PRINTED_PEOPLE
from shared.contracts.hours_rewards import LEVELS
from shared.web.schema_fields import Day
from shared.web.schemas import Id, Input, Prose, WholeNumber


class ChosenVolunteers(Input):
    """Up to 100 volunteers of your organisations."""

    volunteer_ids = fields.List(
        Id(), required=True, validate=validate.Length(min=1, max=MAX_PRINTED_PEOPLE)
    )


class CommendationBody(ChosenVolunteers):
    """One honour for all these volunteers. It counts in `for_year`, whatever its `date`."""

    title = Prose(required=True, max=100)
    for_year = WholeNumber(required=True, min=1950, max=2199)
    date = Day(load_default=None, allow_none=True, metadata={"description": "By default today."})
    unit = Prose(
        load_default=None,
        allow_none=True,
        max=100,
        metadata={"description": "The giver, by default your own office."},
    )
    level = fields.String(
        load_default=None,
        allow_none=True,
        validate=validate.OneOf(LEVELS),
        metadata={"description": "By default your office's level, if it is the giver."},
    )


class CommendationRevocation(Input):
    """The reason, which each volunteer will see."""

    reason = Prose(required=True, min=2, max=500)
