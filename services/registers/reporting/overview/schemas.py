"""The query that both the pages and the API accept."""

from marshmallow import fields, validate

from services.registers.reporting.overview.domain import (
    TABLE_FIGURES,
    UNCOUNTED,
    UNDATED,
    WITHOUT_AMOUNT,
)
from shared.office.overview.schemas import OverviewArgs
from shared.web.schemas import CursorArgs, Id, Input

BY_HOST = "host"
BY_HOME = "home"


class _Counting(Input):
    by = fields.String(
        load_default=None,
        validate=validate.OneOf((BY_HOST, BY_HOME)),
        metadata={
            "description": (
                "`host` (the default) counts service under the activity's organisation. `home` "
                "counts it under the volunteer's village; above a town it has no effect."
            )
        },
    )


class VolunteeringArgs(OverviewArgs, _Counting):
    """The organisation and year to compare with the year before, and where service counts."""


class WorkArgs(_Counting):
    """The organisation and an inclusive period of up to ten years, and where service counts."""

    organisation_id = Id(
        load_default=None, metadata={"description": "Defaults to your highest organisation."}
    )
    first = fields.Date(required=True, data_key="from")
    last = fields.Date(required=True, data_key="to")


class RecordsArgs(CursorArgs):
    """A figure of the table of the work, in the row of ``unit_id`` or else in the total."""

    unit_id = Id(load_default=None)
    figure = fields.String(
        load_default="activities",
        validate=validate.OneOf((*TABLE_FIGURES, UNCOUNTED, WITHOUT_AMOUNT, UNDATED)),
    )
