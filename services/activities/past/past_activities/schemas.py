"""The input that both the pages and the API accept."""

from typing import ClassVar

from marshmallow import fields, validate

from services.activities.core.closing.schemas import ResultsInput
from services.activities.core.programme.schemas import CoHostNames
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.people.lists import MAX_PEOPLE
from shared.web.schema_fields import input_field, patch_field
from shared.web.schemas import Id, Input, Instant, Prose, YesNo

ACTIVITY_FIELDS = ("title", "kind", "organisation_id", "address", "place_id", "belongs_to")


class HeldInput(Input):
    """The details and results of an activity that has already been held."""

    class Meta(Input.Meta):
        include: ClassVar = {name: input_field(FIELDS_BY_NAME[name]) for name in ACTIVITY_FIELDS}

    nature = patch_field(FIELDS_BY_NAME["nature"])
    co_hosts = CoHostNames(load_default=list)
    start = Instant(required=True)
    end = Instant(
        required=True,
        metadata={
            "description": "A class may end on a later day. It then has a lesson on each day, from "
            "the time of `start` to that of `end`."
        },
    )
    results = fields.Nested(ResultsInput(), load_default=lambda: ResultsInput().load({}))
    summary = Prose(load_default="", min=0, max=5000)
    closed = YesNo(
        load_default=True,
        metadata={
            "description": ("False leaves it open for photos; it closes automatically later.")
        },
    )
    trainee_ids = fields.List(
        Id(),
        load_default=None,
        validate=validate.Length(max=MAX_PEOPLE),
        metadata={
            "description": (
                "Makes it a class, even if empty. These volunteers get a training "
                "record and no hours, and `results.guests` counts the other learners."
            )
        },
    )
