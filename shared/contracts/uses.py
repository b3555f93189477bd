"""Events with which the services check together what the undo of an import must keep."""

from shared.contracts.activities_uses import ActivitiesUseQueried, ActivitiesUseReported
from shared.contracts.envelope import Contract
from shared.contracts.hours_uses import HoursUseReported
from shared.contracts.notifications_uses import NotificationsUseReported
from shared.contracts.registers_uses import RegistersUseQueried, RegistersUseReported
from shared.contracts.volunteers_uses import VolunteersUseQueried

QUESTIONS: dict[str, type[Contract]] = {
    "activities": ActivitiesUseQueried,
    "registers": RegistersUseQueried,
    "volunteers": VolunteersUseQueried,
}
REPLIES: dict[str, type[Contract]] = {
    "activities": ActivitiesUseReported,
    "hours": HoursUseReported,
    "notifications": NotificationsUseReported,
    "registers": RegistersUseReported,
}
