"""State shared by the demo's steps: volunteers, organisations, activities and a response log."""

import threading
from collections import Counter
from dataclasses import dataclass, field
from datetime import datetime
from random import Random

from deploy.demo.client import Client
from deploy.demo.people import FakePerson
from deploy.demo.programme import PlannedActivity
from deploy.demo.progress import Phases
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.verify.readers import Databases
from shared.json_types import JsonDict


@dataclass(slots=True)
class Actor:
    """A registered, signed-in volunteer. ``town`` is an index into the demo's towns."""

    person: FakePerson
    volunteer_id: str
    number: str
    organisation_id: str
    town: int
    token: str = ""

    @property
    def name(self) -> str:
        return self.person.name


@dataclass(slots=True)
class DemoActivity:
    """A published activity with its API data and its organiser."""

    planned: PlannedActivity
    data: JsonDict
    organiser: Actor
    cancelled: bool = False

    @property
    def activity_id(self) -> str:
        return str(self.data["activity_id"])

    @property
    def shifts(self) -> list[JsonDict]:
        shifts: list[JsonDict] = self.data["shifts"]
        return shifts


@dataclass(slots=True)
class ResponseLog:
    """A thread-safe log of successful requests, later compared with the databases.

    ``check_ins`` and ``check_outs`` are attendance IDs. ``contradictions`` are duplicate requests
    whose responses differed. ``counts`` tallies operations by name. ``certificates`` holds
    (volunteer ID, certificate).
    """

    check_ins: set[str] = field(default_factory=set)
    check_outs: set[str] = field(default_factory=set)
    repeated: int = 0
    contradictions: list[str] = field(default_factory=list)
    taken_back: set[str] = field(default_factory=set)  # attendances whose credit was reversed
    corrected: int = 0
    voided: int = 0
    check_ins_per_second: float = 0.0
    counts: Counter[str] = field(default_factory=Counter)
    certificates: list[tuple[str, JsonDict]] = field(default_factory=list)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def record_check_in(self, attendance_id: str) -> None:
        with self._lock:
            self.check_ins.add(attendance_id)

    def record_check_out(self, attendance_id: str) -> None:
        with self._lock:
            self.check_outs.add(attendance_id)

    def count(self, what: str) -> None:
        with self._lock:
            self.counts[what] += 1

    def compare(self, label: str, first: object, again: object) -> None:
        """Record a contradiction if a duplicate request got a different response."""
        with self._lock:
            self.repeated += 1
            if first != again:
                self.contradictions.append(f"{label}: {first} and then {again}")


@dataclass(slots=True)
class DemoState:
    """The clients and data of a running demo.

    ``towns`` and ``unit`` are organisations: {organisation_id, name, villages: [id]}.
    ``administrator`` and ``coordinator`` are access tokens.
    """

    client: Client
    clock: RehearsalClock
    databases: Databases
    phases: Phases
    volunteers: int
    random: Random
    first_day: datetime
    log: ResponseLog = field(default_factory=ResponseLog)
    county_id: str = ""
    towns: list[JsonDict] = field(default_factory=list)
    unit: JsonDict = field(default_factory=dict)
    administrator: str = ""
    coordinator: str = ""
    actors: list[Actor] = field(default_factory=list)
    organisers: list[Actor] = field(default_factory=list)
    teams: list[JsonDict] = field(default_factory=list)
    activities: list[DemoActivity] = field(default_factory=list)
    by_id: dict[str, Actor] = field(default_factory=dict)
