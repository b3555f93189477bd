"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.activities.core.programme.domain.weekly_series import MAX_WEEKS
from shared.contracts.activity_fields import NATURES
from shared.web.schemas import Id, Input, WholeNumber, YesNo


class BelongsTo(Input):
    """The ids of the plan items and projects that an activity counts towards."""

    belongs_to = fields.List(Id(), required=True, validate=validate.Length(max=10))


class VenueInput(Input):
    """The venue for which an activity counts, or null for none."""

    place_id = Id(required=True, allow_none=True)


class NatureInput(Input):
    """What an activity counts as."""

    nature = fields.String(required=True, validate=validate.OneOf([*NATURES]))


class RepeatInput(Input):
    """A weekly repeat for the next ``times`` weeks. ``weeks`` selects a subset, e.g. 1, 2, 4."""

    times = WholeNumber(required=True, min=1, max=MAX_WEEKS)
    publish = YesNo(load_default=False)
    weeks = fields.List(
        WholeNumber(min=1, max=MAX_WEEKS),
        load_default=None,
        allow_none=True,
        validate=validate.Length(min=1, max=MAX_WEEKS),
    )
