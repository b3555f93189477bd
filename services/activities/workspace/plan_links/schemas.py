"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.activities.core.publishing.schemas import NatureInput
from shared.web.schemas import Id, Input, QueryNumber, WholeNumber, YesNo

_MAX_LINKS = 100


class PlanLinksArgs(Input):
    """`year` defaults to this year.

    `decided` lists what is linked or outside the plan instead, and `all` every activity.
    """

    year = QueryNumber(load_default=None, min=2000, max=2099)
    decided = fields.Boolean(load_default=False)
    all = fields.Boolean(load_default=False)
    page = QueryNumber(load_default=1, min=1, max=10_000)


class PlanLinkInput(Input):
    """With neither `item_id` nor `outside_plan`, the activity waits to be linked again."""

    activity_id = Id(required=True)
    item_id = Id(load_default=None, allow_none=True)
    outside_plan = YesNo(load_default=False)


class NatureCorrectionInput(NatureInput):
    """What one activity counts as."""

    activity_id = Id(required=True)


class PlanLinksInput(Input):
    """The decisions for one year's plan. A duty's day stands for all its days in that year."""

    year = WholeNumber(required=True, min=2000, max=2099)
    links = fields.List(
        fields.Nested(PlanLinkInput()), required=True, validate=validate.Length(max=_MAX_LINKS)
    )
    natures = fields.List(
        fields.Nested(NatureCorrectionInput()),
        load_default=list,
        validate=validate.Length(max=_MAX_LINKS),
    )
