"""Browse the volunteer pages, and credit the hours that they show."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from flask import Flask

from services.hours.oversight.public_notices.operations import open_new_notices
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import attendance

COORDINATOR = [("coordinator", PATH)]


@dataclass
class VolunteerSite:
    """``open()`` returns a browser signed in as VOLUNTEER, or as ``who``."""

    service: HoursService
    app: Flask
    visitor: Callable[..., Any]

    def open(
        self,
        who: str | None = VOLUNTEER,
        grants: Sequence[tuple[str, str]] = (),
        language: str = "zh",
    ) -> Any:
        return self.visitor(self.app, who, list(grants), language)

    def credit_attendance(
        self, check_in: str = "09:02", check_out: str = "11:47", **more: Any
    ) -> str:
        """Credit an attendance at the 09:00 to 11:30 shift and return the journal id."""
        data: Any = {
            "volunteer_id": VOLUNTEER,
            "organisation_id": TOWN,
            "organisation_path": PATH,
            **more,
        }
        attendance_data = attendance(check_in, check_out, **data)
        self.service.credit(attendance_data)
        self.publish()
        chain = self.service.journals(attendance_id=attendance_data["attendance_id"])
        return str(chain[-1]["_id"])

    def credit_days(self, days: int) -> None:
        """Credit one attendance a day, ending on 3 May 2026."""
        place: Any = {"organisation_id": TOWN, "organisation_path": PATH}
        history = (
            attendance(name=str(day), day=-day, volunteer_id=VOLUNTEER, **place)
            for day in range(days)
        )
        self.service.credit(*history)
        self.publish()

    def publish(self) -> None:
        """Put the new credits on public notice."""
        open_new_notices(context=self.service.context)
