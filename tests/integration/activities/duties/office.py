"""A duty on Mondays, Wednesdays and Fridays, driven through the API."""

from datetime import datetime
from typing import Any

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, TOWN
from tests.support.moments import START

DUTY = {
    "title": "妇女之家值班",
    "address": "东风村妇女之家",
    "risks": "无特殊风险。",
    "organisation_id": TOWN,
    "weekdays": ["mon", "wed", "fri"],
    "times": [{"start": "09:00", "end": "11:30"}],
    "places": 2,
}
DECEMBER, JANUARY = "2026-12", "2027-01"


def times(*spans: str) -> list[dict[str, str]]:
    """Return spans such as "09:00-11:30" as the API takes them."""
    return [{"start": span[:5], "end": span[6:]} for span in spans]


def local_span(shift: Any) -> str:
    """Return a shift of a response as "09:00-11:30"."""
    moments = (datetime.fromisoformat(shift[name]) for name in ("start", "end"))
    return "-".join(f"{moment.astimezone(START.tzinfo):%H:%M}" for moment in moments)


class DutyOffice:
    """The organiser of one duty. Days are numbers in December 2026, which starts on a Tuesday."""

    def __init__(self, service: ActivitiesService, **fields: Any) -> None:
        self.service, self.path = service, "/schedule/duties"
        self.id = self.ok("POST", "", DUTY | fields)["duty_id"]
        self.path += f"/{self.id}"
        self.url = f"/office{self.path}?month={DECEMBER}"

    def call(self, method: str, path: str, body: Any = None, **headers: str) -> Any:
        by = self.service.organiser_headers()
        return self.service.request(method, self.path + path, body, by=by, **headers)

    def ok(self, method: str, path: str, body: Any = None) -> Any:
        response = self.call(method, path, body)
        assert response.status_code < 300, response.json
        return response.json if response.data else None

    def act(self, action: str, body: Any = None, month: str = DECEMBER) -> Any:
        return self.ok("POST", f"/months/{month}/{action}", body)

    def name_again(self, volunteer_id: str) -> None:
        path = f"{self.path}/months/{DECEMBER}/sheet-names"
        body = {"volunteer_id": volunteer_id, "is_named": True}
        by = self.service.bearer(ORGANISER, [("coordinator", PATHS[COUNTY])])
        assert self.service.request("POST", path, body, by=by).status_code == 204

    def rows(self, month: str = DECEMBER) -> list[Any]:
        return self.ok("GET", f"/months/{month}")["shifts"]

    def shifts(self, month: str = DECEMBER) -> dict[int, Any]:
        return {int(row["start"][8:10]): row for row in self.rows(month)}

    def staff(self, day: int, repeat: str = "weekly", **person: Any) -> str:
        """Confirm a new volunteer from this day on, and return her id."""
        volunteer_id = self.service.put_volunteer(**person)
        self.assign(day, volunteer_id, repeat)
        self.act("confirm", {})
        self.messages()
        return volunteer_id

    def seat(self, day: int, volunteer_id: str, **more: Any) -> dict[str, Any]:
        return {"shift_id": self.shifts()[day]["shift_id"], "volunteer_id": volunteer_id, **more}

    def assign(self, day: int, volunteer_id: str, repeat: str = "once") -> None:
        self.act("assignments", self.seat(day, volunteer_id, repeat=repeat))

    def days_of(self, volunteer_id: str, state: str, month: str = DECEMBER) -> list[int]:
        return [
            day
            for day, shift in self.shifts(month).items()
            for seat in shift["people"]
            if (seat["volunteer_id"], seat["state"]) == (volunteer_id, state)
        ]

    def messages(self) -> list[Any]:
        """Return the data of the new messages. No sign-up's event may cause one of its own."""
        events = self.service.publish_and_consume()
        assert all(
            event["data"].get("summarised") for event in events if "sign_up_id" in event["data"]
        )
        return [event["data"] for event in events if event["type"].endswith("duty_roster_changed")]
