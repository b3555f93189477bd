"""The second county's live work, timed: check-ins, hours after a check-out, and danger alerts."""

import threading
import time
from collections.abc import Callable, Iterator, Set
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import timedelta
from typing import NamedTuple

from pymongo import MongoClient

from deploy.county import actions
from deploy.county.users import User
from deploy.county.waiting import wait_for
from shared.storage.mongo import Document
from tests.benchmarks.city.builder import SECOND_COUNTY
from tests.benchmarks.city.copying import shifted
from tests.benchmarks.crowd import scans, send_all, sign_ups
from tests.benchmarks.decade.builder import ROLES, find_county, sign_in
from tests.benchmarks.installation import Installation
from tests.benchmarks.volunteers import sign_tokens
from tests.integration.notifications.vendors import Vendors

INTERVALS = {"check_in": 0.2, "hours": 3.0, "alert": 15.0}
"""The seconds between two probes of a kind."""
_LEAVERS_SHARE, _POLL_SECONDS, _TIMEOUT_SECONDS = 15, 0.05, 120


class Probe(NamedTuple):
    """One timed action, and the steps of bulk work that were running at its start."""

    kind: str
    milliseconds: float
    steps: frozenset[str]


def sms_settings(provider: Vendors) -> dict[str, str]:
    return {
        "SMS_ADDRESS": provider.address,
        "SMS_APP_ID": "1400006666",
        "SMS_SECRET_ID": "our-id",
        "SMS_SECRET_KEY": "our-secret",
        "SMS_SIGN": "爱心计时",
        "SMS_TEMPLATE": "1110",
        "SMS_CODE_TEMPLATE": "2220",
        "SMS_ALERT_TEMPLATE": "3330",
    }


class LiveWork:
    """A shift for which ``crowd`` people have signed up, and at which some others are serving."""

    def __init__(
        self, system: Installation, mongo: MongoClient[Document], provider: Vendors, crowd: int
    ) -> None:
        self._system, self._rush, self._provider = system, system.rush, provider
        rush, county_id = system.rush, shifted(find_county(system), SECOND_COUNTY)
        self._organiser, self._desk = self._sign_in("organiser"), self._sign_in("coordinator")
        self._open_desk(county_id, mongo)
        rush.organiser, rush.town_id = self._organiser.token(), shifted(rush.town_id, SECOND_COUNTY)
        now, near = rush.clock.now(), timedelta(hours=4)
        today = {"organisation_ids": county_id, "start": {"$gt": now - near, "$lt": now + near}}
        busy = mongo["kindhours_activities"]["sign_ups"].distinct("volunteer_id", today)
        free = {"ancestors": county_id, "grants": [], "_id": {"$nin": busy}}
        people = mongo["kindhours_volunteers"]["people"].find(free, ["number", "name"])
        tokens = sign_tokens(system, people.limit(crowd + crowd // _LEAVERS_SHARE))
        self._crowd, self._arriving, self._leaving = tokens[:crowd], tokens[:crowd], tokens[crowd:]
        rush.publish_shift(len(tokens))
        send_all(system, sign_ups(rush, tokens))
        send_all(system, scans(rush, "check-ins", self._leaving))
        rush.serve()
        self._time_hours()  # neither path is timed cold
        self._time_alert()

    def _sign_in(self, role: str) -> User:
        user = sign_in(self._system, role, shifted(f"86{ROLES[role]}", SECOND_COUNTY)[2:])
        user.token()
        return user

    def _open_desk(self, county_id: str, mongo: MongoClient[Document]) -> None:
        """Seat the coordinator, whom two other people must choose."""
        administrator = sign_in(self._system, "administrator")
        actions.grant_role(administrator, self._organiser, "coordinator", county_id)
        granted = {"_id": self._organiser.volunteer_id, "roles.role": "coordinator"}
        wait_for(lambda: bool(mongo["kindhours_registers"]["people"].find_one(granted)), "the role")
        member = {"organisation_id": county_id, "volunteer_id": self._desk.volunteer_id}
        seat = self._organiser.post("desk-members", member)["desk_member_id"]
        administrator.post(f"desk-members/{seat}/confirm")

    @contextmanager
    def probing(self, steps: Set[str]) -> Iterator[list[Probe]]:
        """Probe during the block, or until the shift has nobody left to do so."""
        probes, stop = list[Probe](), threading.Event()

        def repeat(kind: str, action: Callable[[], float | None]) -> None:
            while not stop.is_set():
                running = frozenset(steps)
                if (seconds := action()) is None:
                    return
                probes.append(Probe(kind, round(1000 * seconds, 1), running))
                stop.wait(INTERVALS[kind] - seconds)

        with ThreadPoolExecutor(len(INTERVALS)) as pool:
            timed = (self._time_check_in, self._time_hours, self._time_alert)
            outcomes = pool.map(repeat, INTERVALS, timed)
            try:
                yield probes
            finally:
                stop.set()
            list(outcomes)

    def _time_check_in(self) -> float | None:
        if not self._arriving:
            return None
        code, started = self._rush.code(), time.perf_counter()
        self._rush.client.send_ok("POST", "/api/v1/check-ins", code, token=self._arriving.pop())
        return time.perf_counter() - started

    def _time_hours(self) -> float | None:
        if not self._leaving:
            return None
        before = self._rush.minutes(token := self._leaving.pop())
        self._rush.check_out(token)
        return _time_until(lambda: self._rush.minutes(token) > before, time.perf_counter())

    def _time_alert(self) -> float:
        def count() -> int:
            return sum(text["TemplateId"] == "3330" for text in self._provider.texts)

        before, started = count(), time.perf_counter()
        report = {"what": "（虚构）一名儿童无人照看。", "dangers": ["minor"]}
        key = self._organiser.post("incidents", report, keyed=False)["incident_id"]
        seconds = _time_until(lambda: count() > before, started)
        self._desk.post(f"incidents/{key}/acknowledge")
        return seconds

    def time_rush(self) -> float:
        """Check the whole crowd out, and return the seconds until the last of them has hours."""
        rush, last = self._rush, self._crowd[-1]
        send_all(self._system, scans(rush, "check-ins", self._arriving))
        rush.serve()
        before, started = rush.minutes(last), time.perf_counter()
        send_all(self._system, scans(rush, "check-outs", self._crowd))
        return _time_until(lambda: rush.minutes(last) > before, started)


def _time_until(condition: Callable[[], bool], started: float) -> float:
    while not condition():
        if time.perf_counter() - started > _TIMEOUT_SECONDS:
            raise TimeoutError(f"no result within {_TIMEOUT_SECONDS} s")
        time.sleep(_POLL_SECONDS)
    return time.perf_counter() - started
