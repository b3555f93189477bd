"""Run the jobs that open and finalise public notices."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from services.hours.core.time_credits.domain.journals import volunteer_wallet
from services.hours.oversight.public_notices.operations import finalise_notices, open_new_notices
from services.hours.store import Store
from tests.integration.hours.service import HoursService
from tests.support.contexts import make_context
from tests.unit.hours.attendances import VOLUNTEER, ZONE

WALLET = volunteer_wallet(VOLUNTEER)


@dataclass
class NoticeJobs:
    """Runs the notice jobs and reads their results."""

    service: HoursService
    store: Store

    def open_notices(self) -> None:
        while open_new_notices(
            context=make_context(store=self.store, clock=self.service.clock, zone=ZONE)
        ):
            pass

    def finalise(self) -> None:
        while finalise_notices(
            context=make_context(store=self.store, clock=self.service.clock, zone=ZONE)
        ):
            pass

    def balance(self, name: str = WALLET) -> int:
        return int(self.store.wallets.find(name)["minutes"])

    def pending_notices(self) -> list[dict[str, Any]]:
        return list(self.service.database["notices"].find())

    def set_time(self, year: int, month: int, day: int, hour: int = 0) -> None:
        self.service.clock.now = datetime(year, month, day, hour, tzinfo=ZONE)
