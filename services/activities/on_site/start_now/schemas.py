"""The input that both the pages and the API accept."""

from typing import ClassVar

from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.web.schema_fields import input_field, patch_field
from shared.web.schemas import Input, Instant, WholeNumber

ACTIVITY_FIELDS = ("title", "kind", "organisation_id", "address", "belongs_to")
_MAX_PLACES = 10_000


class StartNowInput(Input):
    """An activity with one shift until `end`, from now or a `start` up to 4 hours earlier today.

    If `nature` is sent as `class`, the people who are added are learners, and earn no hours.
    """

    class Meta(Input.Meta):
        include: ClassVar = {name: input_field(FIELDS_BY_NAME[name]) for name in ACTIVITY_FIELDS}

    nature = patch_field(FIELDS_BY_NAME["nature"])
    start = Instant()
    end = Instant(required=True)
    places = WholeNumber(required=True, min=1, max=_MAX_PLACES)
