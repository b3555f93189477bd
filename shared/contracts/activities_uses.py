"""The events of the activities service about the use of imported records."""

from shared.contracts.volunteers_uses import UseQuestion, UseReply


class ActivitiesUseQueried(UseQuestion):
    """The undo of an import asked who uses its past activities."""

    type = "activities.activities_use_queried"


class ActivitiesUseReported(UseReply):
    """The activities service reported which of an import's records it uses."""

    type = "activities.activities_use_reported"
