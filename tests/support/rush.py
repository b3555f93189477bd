"""A launch day over HTTP: a crowd signs up for one shift, checks in and checks out.

The benchmarks and the fault tests share this driver. It uses only routes that every release has.

    clock = RehearsalClock(folder / "clock.json", START)
    with Stack(folder, environment=rush_settings(clock)) as stack:
        ensure_initial_accounts(stack)
        rush = Rush(stack.url, folder, clock)
        tokens = rush.register(300)
        rush.publish_shift(places=300)
        run_phase(rush.sign_up, tokens)
        run_phase(rush.check_in, tokens)
        rush.serve()
        run_phase(rush.check_out, tokens)
        assert rush.count_credited(tokens) == 300
"""

import json
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import TypeVar

from deploy.county.client import Client
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.nginx import RELAXED_RATE_LIMITS
from shared.json_types import JsonDict

CONNECTIONS = 32
PASSWORD = "plum blossom"
ORGANISER_PHONE = "13805750003"
_TOWN_CODE = "330603100"
_SERVICE_MINUTES = 20
_CODE_LIFETIME = timedelta(seconds=5)

Person = TypeVar("Person")


def rush_settings(clock: RehearsalClock) -> dict[str, str]:
    """Return the stack's settings for a crowd that registers quickly from one IP address."""
    return {
        "KINDHOURS_CLOCK_FILE": str(clock.path),
        "PASSWORD_PROFILE": "quick",
        "ACCESS_TOKEN_MINUTES": str(24 * 60),
        **RELAXED_RATE_LIMITS,
    }


def phone_of(number: int) -> str:
    return f"139{number:08d}"


@dataclass(frozen=True)
class Phase:
    """The (start, end) of each person's request, retries included, on ``time.monotonic``."""

    requests: list[tuple[float, float]]

    @property
    def per_second(self) -> float:
        starts, ends = zip(*self.requests, strict=True)
        return len(self.requests) / (max(ends) - min(starts))

    @property
    def latencies(self) -> list[float]:
        return [end - start for start, end in self.requests]


def run_phase(
    action: Callable[[Person], object], people: Sequence[Person], connections: int = CONNECTIONS
) -> Phase:
    """Call ``action`` for everyone, ``connections`` at a time. Raises the first failure."""

    def timed(person: Person) -> tuple[float, float]:
        start = time.monotonic()
        action(person)
        return start, time.monotonic()

    with ThreadPoolExecutor(connections) as pool:
        return Phase(list(pool.map(timed, people)))


class Rush:
    """The organiser and the volunteers of an installation that has its initial accounts.

    ``folder`` holds the installation's ``secrets.json``. A request is retried after a lost
    connection, 429 or 5xx for ``patience`` seconds; any other error raises RequestFailed. With
    ``idempotency_keys``, a request whose response was lost gets that response on its retry.
    """

    def __init__(
        self,
        url: str,
        folder: Path,
        clock: RehearsalClock,
        *,
        patience: float = 60,
        idempotency_keys: bool = False,
    ) -> None:
        self.client = Client(url, connections=CONNECTIONS, patience=patience)
        self.clock = clock
        self.organiser_password = json.loads((folder / "secrets.json").read_text())[
            "FIRST_organiser"
        ]
        self.organiser = self._sign_in(ORGANISER_PHONE, self.organiser_password)
        towns = self.client.get(f"/api/v1/organisations?code={_TOWN_CODE}")
        self.town_id = towns["items"][0]["organisation_id"]
        self.activity_id = self.shift_id = ""
        self.registered = 0
        self._idempotency_keys = idempotency_keys
        self._code: tuple[datetime, str] | None = None

    def register(self, count: int) -> list[str]:
        """Register ``count`` more volunteers and return their access tokens."""
        numbers = range(self.registered, self.registered + count)
        self.registered += count
        with ThreadPoolExecutor(8) as pool:
            return list(pool.map(self._register, numbers))

    def publish_shift(self, places: int) -> None:
        """Publish a two-hour shift that starts in ten minutes; later calls refer to it."""
        start = self.clock.now() + timedelta(minutes=10)
        shift = {
            "start": start.isoformat(),
            "end": (start + timedelta(hours=2)).isoformat(),
            "roles": [{"name": "helper", "places": places}],
        }
        activity = {
            "title": "Launch",
            "kind": "culture",
            "organisation_id": self.town_id,
            "description": "Launch day.",
            "risks": "None.",
            "address": "Square",
            "shifts": [shift],
        }
        self.activity_id = self._post("/activities", activity, self.organiser)["activity_id"]
        published = self._post(f"/activities/{self.activity_id}/publish", None, self.organiser)
        self.shift_id, self._code = published["shifts"][0]["shift_id"], None

    def sign_up(self, token: str) -> JsonDict:
        key = f"{self.shift_id} {token}" if self._idempotency_keys else None
        return self._post(f"/shifts/{self.shift_id}/sign-ups", {}, token, key)

    def check_in(self, token: str) -> JsonDict:
        return self._send_code("/check-ins", token)

    def serve(self) -> None:
        """Advance the clock by the time that the volunteers serve."""
        self.clock.move_to(self.clock.now() + timedelta(minutes=_SERVICE_MINUTES))

    def check_out(self, token: str) -> JsonDict:
        return self._send_code("/check-outs", token)

    def code(self) -> JsonDict:
        """Return the body of a check-in or check-out, with the code on the organiser's screen."""
        now = self.clock.now()
        if self._code is None or now - self._code[0] > _CODE_LIFETIME:
            screen = self.client.get(f"/api/v1/shifts/{self.shift_id}/code", self.organiser)
            self._code = now, screen["digits"]
        return {"shift_id": self.shift_id, "digits": self._code[1]}

    def minutes(self, token: str) -> int:
        return self.client.get("/api/v1/hours/me", token)["minutes"]

    def count_credited(self, tokens: Sequence[str], timeout: float = 120) -> int:
        """Count the volunteers who see their hours, waiting up to ``timeout`` seconds in all."""
        deadline = time.monotonic() + timeout

        def is_credited(token: str) -> bool:
            while not (minutes := self.minutes(token)) and time.monotonic() < deadline:
                time.sleep(0.1)
            return minutes >= _SERVICE_MINUTES - 1

        with ThreadPoolExecutor(4) as pool:
            return sum(pool.map(is_credited, tokens))

    def _send_code(self, path: str, token: str) -> JsonDict:
        code = self.code()
        return self._post(path, code, token, f"{code} {token}" if self._idempotency_keys else None)

    def _register(self, number: int) -> str:
        registration = {
            "name": "Lin Test",
            "sex": "female",
            "birth_date": "1985-03-12",
            "residence_code": "330603",
            "phone": phone_of(number),
            "identity": {"kind": "passport", "number": f"E{number:08d}"},
            "password": PASSWORD,
            "organisation_id": self.town_id,
            "consent_version": "1",
        }
        key = f"register {number}" if self._idempotency_keys else None
        self._post("/volunteers", registration, key=key)
        return self._sign_in(phone_of(number), PASSWORD)

    def _sign_in(self, phone: str, password: str) -> str:
        return self._post("/sessions", {"phone": phone, "password": password})["access_token"]

    def _post(
        self, path: str, body: JsonDict | None, token: str | None = None, key: str | None = None
    ) -> JsonDict:
        return self.client.send_ok("POST", f"/api/v1{path}", body, token=token, key=key)
