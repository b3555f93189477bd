"""The events with which a service publishes which of its optional areas have records."""

from marshmallow import fields

from shared.contracts.envelope import Contract, integer


def _areas(description: str) -> fields.List[str]:
    return fields.List(fields.String(), required=True, metadata={"description": description})


class UsageChanged(Contract):
    """The areas of one service that an organisation uses. The highest ``revision`` is current."""

    organisation_id = fields.String(
        required=True, metadata={"description": "Empty for the whole site."}
    )
    own = _areas("The areas with a record of the organisation itself.")
    within = _areas("The areas with a record of the organisation or of one below it.")
    tracked = _areas("For the whole site, all areas that the service reports on.")
    revision = integer()


class ActivitiesUsageChanged(UsageChanged):
    """An organisation began or ceased to use an area of the activities service."""

    type = "activities.activities_usage_changed"
