"""The event with which the hours service publishes which of its optional areas have records."""

from shared.contracts.activities_usage import UsageChanged


class HoursUsageChanged(UsageChanged):
    """An organisation began or ceased to use an area of the hours service."""

    type = "hours.hours_usage_changed"
