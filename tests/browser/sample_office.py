"""The sample office that the browser tests share, and API shortcuts to add records to it."""

from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from functools import partial
from random import Random
from typing import Any
from zoneinfo import ZoneInfo

from deploy.county.client import Client
from deploy.county.people import identity_number
from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import DemoStack
from deploy.verify.idle import are_replicas_current

Plain = dict[str, Any]
ZONE = ZoneInfo("Asia/Shanghai")
PASSWORD = "xi-nan-2026-yun"
_ACTIVITIES = "/api/v1/activities"
_WITH_PEOPLE = ("activities", "hours", "registers")
_NAMES = ("王小芳", "李秀兰", "张桂英", "刘玉梅", "陈美华", "杨春燕", "赵红霞", "黄丽娟")


@dataclass(slots=True)
class Person:
    """A user who can sign in with ``phone`` and ``password``."""

    name: str
    phone: str
    password: str
    volunteer_id: str
    token: str = field(repr=False)
    number: str
    organisation_id: str


class SampleOffice:
    """The office as seen through the API. ``known`` holds the ids that pages need, by name."""

    def __init__(self, live_system: DemoStack) -> None:
        self.live_system = live_system
        self.client: Client = live_system.county.client
        self.clock = live_system.county.clock
        self.url = live_system.stack.url
        self.known: dict[str, str] = {}
        self.people = {
            account.role: self._sign_in(account.phone, account.password)
            for account in live_system.people
        }
        self._registered = 0

    @property
    def organiser(self) -> Person:
        return self.people["organiser"]

    @property
    def coordinator(self) -> Person:
        return self.people["coordinator"]

    def post(self, path: str, body: Any, by: Person, *, key: str | None = None) -> Plain:
        """Send a command that must succeed, and return its response."""
        return self.client.send_ok("POST", f"/api/v1/{path}", body, token=by.token, key=key)

    def get(self, path: str, by: Person) -> Plain:
        return self.client.get(f"/api/v1/{path}", by.token)

    def register_volunteer(self, name: str = "") -> Person:
        """Register a volunteer in the organiser's unit, and wait for the replicas."""
        self._registered += 1
        birth_date = date(1961, 3, 8) + timedelta(days=self._registered)
        phone = f"1391575{self._registered:04d}"
        number = identity_number("330603", birth_date, "female", Random(self._registered))
        body = {
            "name": name or _NAMES[self._registered % len(_NAMES)],
            "sex": "female",
            "birth_date": birth_date.isoformat(),
            "identity": {"kind": "resident_card", "number": number},
            "residence_code": "330603",
            "phone": phone,
            "password": PASSWORD,
            "organisation_id": self.organiser.organisation_id,
            "consent_version": self.client.get("/api/v1/volunteers/terms")["consent_version"],
        }
        self.client.send_ok("POST", "/api/v1/volunteers", body, key=f"newcomer {self._registered}")
        person = self._sign_in(phone, PASSWORD)
        for service in _WITH_PEOPLE:  # far cheaper to poll than ``settle``
            replicas = self.live_system.county.databases.of(service)["people"]
            wait_for(partial(replicas.find_one, person.volunteer_id), f"the replica in {service}")
        self.settle()
        return person

    def settle(self) -> None:
        """Wait until every service's replicas of people and organisations are current."""
        wait_for(lambda: are_replicas_current(self.live_system.county.databases), "the replicas")

    def publish(self, title: str, *, begins: timedelta, lasts: timedelta, **more: Any) -> Plain:
        """Publish an activity with one shift as the organiser, and wait for the hours replica."""
        start = self.clock.now() + begins
        activity_id = self.draft(title, start, start + lasts, **more)
        activity = self.post(f"activities/{activity_id}/publish", None, self.organiser)
        replicas = self.live_system.county.databases.hours["activities"]
        wait_for(lambda: replicas.count_documents({"_id": activity_id}) == 1, "the hours replica")
        return activity

    def draft(self, title: str, start: datetime, end: datetime, **more: Any) -> str:
        """Create a draft activity and return its id."""
        body = {
            "title": title,
            "kind": "环境保护",
            "description": "沿湖捡拾垃圾，劝导游客。",
            "risks": "湖边路滑，请穿防滑鞋。",
            "bring": "手套、饮用水",
            "address": "东湖南门",
            "organisation_id": self.organiser.organisation_id,
            "withdrawal_minutes": 0,
            "shifts": [
                {
                    "start": start.isoformat(),
                    "end": end.isoformat(),
                    "roles": [{"name": "队员", "places": 20}],
                }
            ],
            **more,
        }
        activity = self.client.send_ok("POST", _ACTIVITIES, body, token=self.organiser.token)
        return str(activity["activity_id"])

    def sign_up(self, activity: Plain, *people: Person) -> list[Plain]:
        """Sign people up for the activity's first shift."""
        path = f"shifts/{activity['shifts'][0]['shift_id']}/sign-ups"
        return [self.post(path, {}, person) for person in people]

    def call(self, activity: Plain, action: str, rows: list[Plain]) -> None:
        """Check these sign-ups in or out by the organiser's roll call."""
        path = f"shifts/{activity['shifts'][0]['shift_id']}/roll-call"
        calls = [{"sign_up_id": sign_up["sign_up_id"], "action": action} for sign_up in rows]
        answer = self.post(path, {"rows": calls}, self.organiser)
        assert all(row["outcome"] != "refused" for row in answer["rows"]), answer

    def code(self, shift_id: str) -> Plain:
        """Return the current check-in code: {url, digits, …}."""
        return self.get(f"shifts/{shift_id}/code", self.organiser)

    def begin_at(self, hour: int) -> None:
        """Advance the clock to this local hour, so that the data is the same at any time."""
        now = self.clock.now().astimezone(ZONE)
        moment = now.replace(hour=hour, minute=0, second=0, microsecond=0)
        self.clock.move_to(moment if moment > now else moment + timedelta(days=1))

    def advance_clock(self, **delta: float) -> None:
        """Put the clock forward."""
        self.clock.move_to(self.clock.now() + timedelta(**delta))

    def _sign_in(self, phone: str, password: str) -> Person:
        body = {"phone": phone, "password": password}
        session = self.client.send_ok("POST", "/api/v1/sessions", body)
        me = self.client.get("/api/v1/volunteers/me", session["access_token"])
        return Person(
            me["name"],
            phone,
            password,
            session["volunteer_id"],
            session["access_token"],
            me["number"],
            me["organisation_id"],
        )
