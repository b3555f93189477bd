"""The events of the hours service about the use of imported records."""

from shared.contracts.volunteers_uses import UseReply


class HoursUseReported(UseReply):
    """The hours service reported which of an import's records it uses."""

    type = "hours.hours_use_reported"
