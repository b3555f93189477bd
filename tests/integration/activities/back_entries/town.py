"""A town with one cadre and a month of duty, on all five services in one process."""

import io
from datetime import datetime

from PIL import Image

from shared.pages import cookies
from tests.simulation.features.founding import verify_passes
from tests.simulation.system import service_of_path
from tests.support.moments import START
from tests.support.pages import PageClient

MONTH = "2026-03"
NAMES = ("Mei", "Fang", "Lan", "Sun's sister")
DUTY_DAYS = (11, 13, 16, 18, 20, 23, 25, 27, 30)
SHIFT_MINUTES = 150


def at(day: int, hour: int, minute: int = 0) -> datetime:
    return START.replace(day=day, hour=hour, minute=minute)


def photo(colour: str = "white") -> bytes:
    file = io.BytesIO()
    Image.new("RGB", (60, 80), colour).save(file, "JPEG")
    return file.getvalue()


class Town:
    """Mei and Fang are on every shift, 09:00 to 11:30. Lan and Sun's sister are not planned."""

    def __init__(self, county):
        self.county = county
        self.cadre = county.administrator
        self.mei, self.fang, self.lan, self.sun = map(county.person, NAMES)
        [duty] = county.things("duty")
        self.duty_id = duty.id
        self.shift_ids = duty.facts["shift_ids"]
        self.url = f"/office/schedule/duties/{duty.id}/attendance?month={MONTH}"

    def browser(self, person=None, language="en"):
        """Return a browser whose requests reach each service as nginx would send them."""

        def route(environ, start_response):
            client = self.county.system.clients[service_of_path(environ["PATH_INFO"])]
            return client.application(environ, start_response)

        environ = {"HTTP_HOST": "kindhours.test", "HTTP_ACCEPT": "text/html"}
        browser = PageClient(route, extra_environ=environ)
        browser.set_cookie(cookies.SESSION, self.county.token(person or self.cadre))
        browser.set_cookie(cookies.LANGUAGE, language)
        return browser

    def appoint(self, person, role="coordinator"):
        root_id = self.county.organisations[0].id
        self.call("POST grants", volunteer_id=person.id, role=role, organisation_id=root_id)
        self.county.expire_tokens()
        return person

    def call(self, route, by=None, **body):
        """Send a request, and let every service process its events."""
        data = self.county.call(by or self.cadre, route, **body)
        self.settle()
        return data

    def settle(self):
        self.county.bus.settle()

    def line(self, day, person, **fields):
        return {"shift_id": self.shift_ids[day], "volunteer_id": person.id, **fields}

    def submit(self, *lines, by=None, **fields):
        """Submit lines, and return the route of their batch in the hours service."""
        body = {"lines": lines, "reason": "签到表遗失"} | fields
        return (
            f"back-entries/batches/{self.call('POST attendances/batches', by, **body)['batch_id']}"
        )

    def approve(self, batch, by, **fields):
        proof = self.call(f"GET {batch}", by)["proof_sha256"]
        return self.call(f"POST {batch}/approve", by, proof_sha256=proof, **fields)

    def minutes(self, person):
        account = self.county.db.hours["accounts"].find_one({"_id": f"volunteer:{person.id}"})
        return account["minutes"] if account else 0

    def roster(self, day):
        """Return each person's status and flags, by label."""
        rows = self.call(f"GET rosters?shift_id={self.shift_ids[day]}")["items"]
        return {
            self.county.label_of(row["volunteer_id"]): (row["status"], *row["marks"])
            for row in rows
        }

    def messages(self, kind):
        return list(self.county.db.notifications["messages"].find({"kind": kind}))

    def tasks(self, service, by=None):
        return self.call(f"GET today/{service}", by)["items"]

    def sessions(self):
        rows = self.county.db.registers["lines"].find({"what": "session"}, ["_id"])
        return sorted(day for day, key in self.shift_ids.items() if {"_id": key} in rows.clone())

    def verify(self):
        self.settle()
        faults = [violation.detail for violation in verify_passes(self.county)]
        assert not faults, faults

    @staticmethod
    def key(page, day, name):
        """Return the key in the fields of a person's place."""
        box = page.html.select_one(f"input[aria-label*='{day} Mar'][aria-label*='{name}']")
        return box["name"].removeprefix("came.")
