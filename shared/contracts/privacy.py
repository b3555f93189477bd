"""Events with which the services carry out a data download or an erasure together."""

from shared.contracts.activities import ActivitiesDataProcessed
from shared.contracts.envelope import Contract
from shared.contracts.hours import HoursDataProcessed
from shared.contracts.notifications import NotificationsDataProcessed
from shared.contracts.registers import RegistersDataProcessed
from shared.contracts.volunteers_privacy import DownloadRequested, ErasureRequested

REQUESTS: tuple[type[Contract], ...] = (DownloadRequested, ErasureRequested)
REPLIES: dict[str, type[Contract]] = {
    "activities": ActivitiesDataProcessed,
    "hours": HoursDataProcessed,
    "notifications": NotificationsDataProcessed,
    "registers": RegistersDataProcessed,
}
