"""The steps of the walkthrough in docs/api/http.md, as API calls."""

from datetime import date, timedelta
from random import Random
from typing import Any

from deploy.county.client import Client
from deploy.county.people import identity_number
from deploy.demo.temporary_stack import DemoStack

Plain = dict[str, Any]
MINUTES = 120


class Walkthrough:
    """The initial volunteer and organiser. Each step is one request."""

    def __init__(self, live_system: DemoStack, number: int) -> None:
        self.client: Client = live_system.county.client
        self.clock = live_system.county.clock
        self.number = number
        first = live_system.first("organiser")
        _, self.organiser = self._sign_in(first.phone, first.password)
        self.organisation_id = self.client.get("/api/v1/volunteers/me", self.organiser)[
            "organisation_id"
        ]
        self.volunteer = ""
        self.volunteer_id = ""

    def register(self) -> None:
        """Register with a real name, a valid identity number and a password, then sign in."""
        birth_date = date(1970, 5, 4) + timedelta(days=self.number)
        phone, password = f"1390575{self.number:04d}", "xi-nan-2026-yun"
        body = {
            "name": "王小芳",
            "sex": "female",
            "birth_date": birth_date.isoformat(),
            "identity": {
                "kind": "resident_card",
                "number": identity_number("330603", birth_date, "female", Random(self.number)),
            },
            "residence_code": "330603",
            "phone": phone,
            "password": password,
            "organisation_id": self.organisation_id,
            "consent_version": self.client.get("/api/v1/volunteers/terms")["consent_version"],
        }
        self.client.send_ok("POST", "/api/v1/volunteers", body, key=f"road {self.number}")
        self.volunteer_id, self.volunteer = self._sign_in(phone, password)

    def publish(self, **more: Any) -> Plain:
        """Publish an activity that starts in an hour, with check-in open.

        ``more`` sets its fields.
        """
        start = self.clock.now() + timedelta(hours=1)
        body = {
            "title": "环湖清洁",
            "kind": "环境保护",
            "description": "沿湖捡拾垃圾",
            "risks": "湖边路滑",
            "address": "东湖南门",
            "organisation_id": self.organisation_id,
            "shifts": [
                {
                    "start": start.isoformat(),
                    "end": (start + timedelta(minutes=MINUTES)).isoformat(),
                    "roles": [{"name": "队员", "places": 20}],
                }
            ],
            **more,
        }
        draft = self.client.send_ok("POST", "/api/v1/activities", body, token=self.organiser)
        path = f"/api/v1/activities/{draft['activity_id']}/publish"
        return self.client.send_ok("POST", path, token=self.organiser)

    def sign_up(self, shift_id: str) -> Plain:
        path = f"/api/v1/shifts/{shift_id}/sign-ups"
        return self.client.send_ok("POST", path, {}, token=self.volunteer)

    def check_in(self, shift_id: str) -> Plain:
        """Check in with the URL in the QR code on the organiser's screen."""
        return self._claim("/api/v1/check-ins", shift_id)

    def check_out(self, shift_id: str, request_id: str = "road-000") -> Plain:
        return self._claim("/api/v1/check-outs", shift_id, {"X-Request-Id": request_id})

    def _claim(self, path: str, shift_id: str, headers: dict[str, str] | None = None) -> Plain:
        code = self.client.get(f"/api/v1/shifts/{shift_id}/code", self.organiser)
        body = {"token": code["url"]}
        return self.client.send_ok("POST", path, body, token=self.volunteer, headers=headers)

    def _sign_in(self, phone: str, password: str) -> tuple[str, str]:
        body = {"phone": phone, "password": password}
        session = self.client.send_ok("POST", "/api/v1/sessions", body)
        return str(session["volunteer_id"]), str(session["access_token"])
