"""The query that both the pages and the API accept."""

from marshmallow import fields, validate

from shared.office.overview.schemas import OverviewArgs

BY_HOST = "host"
BY_HOME = "home"


class VolunteeringArgs(OverviewArgs):
    """The organisation and year to compare with the year before, and where service counts."""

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
