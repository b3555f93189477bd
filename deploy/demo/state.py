"""State shared by the demo's steps: volunteers, organisations, activities and a response log."""

import threading
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from random import Random
from typing import NamedTuple, TypeVar
from zoneinfo import ZoneInfo

from rich.console import Console

from deploy.county.actions import read_roster
from deploy.county.clock import Clock, midnight
from deploy.county.people import FakePerson
from deploy.county.state import County
from deploy.county.users import Api, User
from deploy.demo.programme import ActivityScript
from deploy.demo.progress import Phases
from deploy.local.banner import SignIn
from deploy.local.stack import Stack
from shared.json_types import JsonDict

Result = TypeVar("Result")

_THREADS = 24
_ZONE = ZoneInfo("Asia/Shanghai")


class Volunteer(User):
    """A generated person's account. ``branch`` is an index into the county's branches."""

    def __init__(self, api: Api, person: FakePerson, branch: int) -> None:
        super().__init__(api, person.phone, person.password)
        self.person = person
        self.branch = branch


class Branch(NamedTuple):
    """A town or workplace. ``homes`` are the organisations in which its volunteers register."""

    name: str
    organisation_id: str
    homes: list[str]


@dataclass(slots=True)
class DemoActivity:
    """A published activity with its API data and its organiser."""

    script: ActivityScript
    data: JsonDict
    organiser: Volunteer
    cancelled: bool = False

    @property
    def shifts(self) -> list[JsonDict]:
        shifts: list[JsonDict] = self.data["shifts"]
        return shifts

    def roster(self, shift: JsonDict, status: str) -> list[JsonDict]:
        return read_roster(self.organiser, shift, status)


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
    reversed_ids: set[str] = field(default_factory=set)  # attendances whose credit was reversed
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

    def send_twice(self, label: str, request: Callable[[], Result]) -> Result:
        """Send a request and its duplicate, compare the responses and return the first."""
        first = request()
        self.compare(label, first, request())
        return first


class DemoCounty(County):
    """The county of a running demo, with ``size`` volunteers once they have registered.

    ``branches`` are the towns and then the workplace. ``organisers`` has one for each branch and
    then the county's; ``team_ids`` has one for each town.
    """

    def __init__(
        self,
        stack: Stack,
        accounts: Iterable[SignIn],
        clock: Clock,
        size: int,
        console: Console,
        patience: float,
    ) -> None:
        today = midnight(clock.now().astimezone(_ZONE))
        super().__init__(stack, accounts, clock, today, threads=_THREADS, patience=patience)
        self.size = size
        self.random = Random(size)
        self.first_day = self.at(1)
        self.phases = Phases(console, self.pool)
        self.log = ResponseLog()
        self.organisation_id = ""
        self.branches: list[Branch] = []
        self.volunteers: list[Volunteer] = []
        self.by_id: dict[str, Volunteer] = {}
        self.organisers: list[Volunteer] = []
        self.team_ids: list[str] = []
        self.activities: list[DemoActivity] = []

    @property
    def towns(self) -> list[Branch]:
        return self.branches[:-1]

    @property
    def participants(self) -> list[Volunteer]:
        """The volunteers who are not organisers."""
        return [volunteer for volunteer in self.volunteers if volunteer not in self.organisers]

    @property
    def held_activities(self) -> list[DemoActivity]:
        """The activities that were not cancelled."""
        return [activity for activity in self.activities if not activity.cancelled]
