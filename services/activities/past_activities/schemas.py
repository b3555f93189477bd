"""The input that both the pages and the API accept."""

from typing import ClassVar

from marshmallow import fields

from services.activities.closing.schemas import ResultsInput
from services.activities.programme.schemas import CoHostNames
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.web.schema_fields import input_field
from shared.web.schemas import Input, Instant, Prose, YesNo

ACTIVITY_FIELDS = ("title", "kind", "organisation_id", "address", "place_id", "belongs_to")


class HeldInput(Input):
    """The details and results of an activity that has already been held."""

    class Meta(Input.Meta):
        include: ClassVar = {name: input_field(FIELDS_BY_NAME[name]) for name in ACTIVITY_FIELDS}

    co_hosts = CoHostNames(load_default=list)
    start = Instant(required=True)
    end = Instant(required=True)
    results = fields.Nested(ResultsInput(), load_default=lambda: ResultsInput().load({}))
    summary = Prose(load_default="", min=0, max=5000)
    closed = YesNo(
        load_default=True,
        metadata={
            "description": ("False leaves it open for photos; it closes automatically later.")
        },
    )
