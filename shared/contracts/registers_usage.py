"""The event with which the registers service publishes which of its optional areas have records."""

from shared.contracts.activities_usage import UsageChanged


class RegistersUsageChanged(UsageChanged):
    """An organisation began or ceased to use an area of the registers service."""

    type = "registers.registers_usage_changed"
