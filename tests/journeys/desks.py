"""A city whose rights desks are staffed and used only over HTTP."""

from datetime import datetime, timedelta
from typing import Any

from deploy.county.client import Response
from deploy.demo.temporary_stack import DemoStack
from shared.json_types import JsonDict
from tests.browser.sample_office import ZONE, Person, SampleOffice
from tests.browser.sample_rights_desk import set_up_desk

STORY = "he-broke-the-door"
REQUEST = {"channel": "visit", "category": "property", "story": STORY}


class Desks(SampleOffice):
    """The county's and the city's desk, each with one member. ``units`` has the ids by level."""

    def __init__(self, live_system: DemoStack) -> None:
        super().__init__(live_system)
        set_up_desk(self)
        self.head, self.administrator = self.coordinator, self.people["administrator"]
        self.colleague, self.city_member = self.people["colleague"], self.organiser
        rows = self.get("organisations?limit=100", self.administrator)["items"]
        self.units = {row["level"]: row["organisation_id"] for row in rows}
        for person in (self.colleague, self.city_member):
            self.make_coordinator(person, "city")
        self.appoint(self.city_member, "city", self.administrator)
        seat = f"desk-members/{self.known['desk_member_id']}"
        self.post(f"{seat}/set_contact", {"hours": "8:30-17:00"}, self.head)

    def sign_in(self, *people: Person) -> None:
        for person in people:
            login = {"phone": person.phone, "password": person.password}
            person.token = self.client.send_ok("POST", "/api/v1/sessions", login)["access_token"]

    def make_coordinator(self, person: Person, level: str) -> Person:
        self.post("grants", self._at(level, person) | {"role": "coordinator"}, self.administrator)
        self.sign_in(person)
        self.settle()
        return person

    def propose(self, person: Person, level: str) -> str:
        """Have a coordinator who sits on no desk propose a member; return the seat's path."""
        seat = self.post("desk-members", self._at(level, person), self.colleague)
        return f"desk-members/{seat['desk_member_id']}"

    def appoint(self, person: Person, level: str, confirmed_by: Person) -> str:
        seat = self.propose(person, level)
        self.post(f"{seat}/confirm", None, confirmed_by)
        return seat

    def record(self, by: Person, **values: Any) -> str:
        """Record a help request and return its path."""
        case = self.post("help-requests", REQUEST | values, by)
        return f"help-requests/{case['help_request_id']}"

    def accepted(self, by: Person, **values: Any) -> str:
        case = self.record(by, **values)
        self.post(f"{case}/accept", {}, by)
        return case

    def call(self, path: str, by: Person, body: JsonDict | None = None) -> Response:
        """GET the path, or POST ``body`` to it, and return the response even if it is an error."""
        method = "GET" if body is None else "POST"
        return self.client.send(method, f"/api/v1/{path}", body, token=by.token)

    def access(self, case: str, by: Person) -> str | None:
        response = self.call(case, by)
        return None if response.status == 404 else response.data["access"]

    def figures(self, level: str, by: Person, year: int | None = None) -> list[float]:
        """Return the figures of an organisation's work report, by default this year's."""
        query = f"{year or self.today().year}?organisation_id={self.units[level]}"
        sentences = self.get(f"reports/{query}", by)["sentences"]
        return [figure["value"] for sentence in sentences for figure in sentence["figures"]]

    def today(self) -> datetime:
        return self.clock.now().astimezone(ZONE)

    def move_to_next(self, month: int, day: int, hour: int) -> None:
        moment = datetime(self.today().year, month, day, hour, tzinfo=ZONE)
        self.clock.move_to(moment.replace(year=moment.year + (moment <= self.today())))

    def pass_years(self, years: int, *people: Person) -> None:
        """Let a little more than ``years`` pass, and sign these people in again."""
        self.clock.move_to(self.clock.now() + timedelta(days=years * 365.25 + 2))
        self.sign_in(*people)

    def run_job(self, name: str) -> None:
        self.live_system.stack.run_module("registers", "tests.journeys.run_job", JOB=name)

    def _at(self, level: str, person: Person) -> JsonDict:
        return {"organisation_id": self.units[level], "volunteer_id": person.volunteer_id}
