"""A village of made-up volunteers, with the steps that several of the timed actions share."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import cached_property
from itertools import count
from typing import NamedTuple

from deploy.county import actions
from shared.json_types import JsonDict
from tests.benchmarks.decade.builder import sign_in
from tests.benchmarks.installation import Installation
from tests.benchmarks.office.inputs import TITLES, Inputs, Person
from tests.benchmarks.office.meter import Meter
from tests.benchmarks.office.staff import Staff
from tests.support.moments import START

_LIST_SIZE, _ACTIVITIES_A_YEAR, _HELPERS = 50, 10, 5


class Year(NamedTuple):
    """The number of activities recorded, and three volunteers who served at all of them."""

    activities: int
    regular_ids: list[str]


class Village:
    """``scale`` is 1 for a usual village. Its records are created when an action first needs them.

    ``size`` is the length of its lists.
    """

    def __init__(self, system: Installation, meter: Meter, inputs: Inputs, scale: int) -> None:
        self.system = system
        self.meter = meter
        self.inputs = inputs
        self.scale = scale
        self.size = _LIST_SIZE * scale
        self.organiser = self._sign_in("organiser")
        self.coordinator = self._sign_in("coordinator")
        self.administrator = self._sign_in("administrator")
        self.id = self.add_organisation()
        self._days = count(2)
        self._activity_numbers = count(1)

    @property
    def now(self) -> datetime:
        return self.system.rush.clock.now().astimezone(START.tzinfo)

    @cached_property
    def members(self) -> dict[str, Person]:
        """The volunteers on the village's lists, by id."""
        return self.add_people(self.size)

    @cached_property
    def year(self) -> Year:
        """A year of recorded activities, each with the regulars and a few of the members."""
        regular_ids = list(self.add_people(3))
        activities = [self.log_activity() for _ in range(_ACTIVITIES_A_YEAR * self.scale)]
        lines = []
        for activity in activities:
            helpers = self.inputs.random.sample(list(self.members), _HELPERS - len(regular_ids))
            lines += lines_of(activity, [*regular_ids, *helpers])
        self.meter.settle()
        self.approve(self.submit_batch(lines))
        return Year(len(activities), regular_ids)

    def add_organisation(self) -> str:
        name = f"{self.inputs.invent_people(1)[0].name}村妇联"
        body = {"name": name, "level": "village", "parent_id": self.system.rush.town_id}
        organisation = self.administrator.post("organisations", **body)
        self.meter.settle()
        return str(organisation["organisation_id"])

    def add_people(self, number: int) -> dict[str, Person]:
        people = {person.name: person for person in self.inputs.invent_people(number)}
        self.import_file("volunteers", self.inputs.write_people(list(people.values())), number)
        page = self.coordinator.get("volunteers", organisation_id=self.id, limit=100)
        rows = page["items"]
        while cursor := page["next_cursor"]:
            page = self.coordinator.get(
                "volunteers", organisation_id=self.id, limit=100, cursor=cursor
            )
            rows += page["items"]
        self.meter.settle()
        return {row["volunteer_id"]: people[row["name"]] for row in rows if row["name"] in people}

    def import_file(
        self, kind: str, workbook: bytes, rows: int, mapping: str = "", **fields: str
    ) -> str:
        """Import all of a workbook's rows, and return the path of the job."""
        files = {"file": ("表.xlsx", workbook)}
        if mapping:
            files["mapping"] = ("mapping.json", mapping.encode())
        form = {"organisation_id": self.id, **fields}
        job = self.coordinator.call("POST", f"imports/{kind}", data=form, files=files).json()
        path = f"imports/{kind}/{job['id']}"
        self.wait_for_import(path, rows)
        return path

    def wait_for_import(self, path: str, rows: int) -> None:
        job = self.coordinator.wait_while(path, "state", "waiting", "writing")
        if job["written"] != rows:
            raise RuntimeError(f"{rows} rows were not imported: {str(job)[:1_000]}")

    def unused_morning(self, *, is_past: bool) -> datetime:
        """Return nine o'clock on a day that has no activity yet."""
        days = timedelta(days=next(self._days))
        day = self.now - days if is_past else self.now + days
        return day.replace(hour=9, minute=0, second=0, microsecond=0)

    def describe_activity(self) -> JsonDict:
        title = f"{self.inputs.random.choice(TITLES)}（{next(self._activity_numbers)}）"
        return {
            "title": title,
            "kind": "志愿服务",
            "address": "文化礼堂",
            "organisation_id": self.id,
        }

    def log_activity(self) -> JsonDict:
        """Log a past activity of two hours, without its volunteers."""
        start = self.unused_morning(is_past=True)
        times = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
        return self.organiser.post("activities/held", **self.describe_activity(), **times)

    def publish(self, start: datetime | None = None, hours: float = 2) -> JsonDict:
        """Publish an activity that has a place for every member."""
        roles = [{"name": "志愿者", "places": self.size}]
        shift = actions.build_shift(start or self.unused_morning(is_past=False), hours, roles)
        texts = {"description": "请准时到场。", "risks": "路滑，请穿防滑鞋。"}
        draft = self.organiser.post(
            "activities", **self.describe_activity(), **texts, shifts=[shift]
        )
        return self.organiser.post(f"activities/{draft['activity_id']}/publish")

    def enter_members(self, activity: JsonDict) -> None:
        people = [{"volunteer_id": key} for key in self.members]
        path = f"shifts/{shift_id_of(activity)}/entries"
        self.check_all_added(self.organiser.post(path, people=people, word="电话中同意"))

    def check_all_added(self, result: JsonDict) -> None:
        if others := [row for row in result["rows"] if row["outcome"] != "done"]:
            raise RuntimeError(f"{len(others)} people were not added, such as {others[0]}")
        if len(result["rows"]) != self.size:
            raise RuntimeError(f"{len(result['rows'])} of {self.size} lines were read")

    def submit_batch(self, lines: list[JsonDict]) -> JsonDict:
        batch = self.organiser.post("attendances/batches", lines=lines, reason="按纸质签到表补录")
        return self.wait_for_batch(batch["batch_id"])

    def wait_for_batch(self, batch_id: str) -> JsonDict:
        """Return a batch once its approver can see it."""
        return self.coordinator.wait_while(f"back-entries/batches/{batch_id}", "status")

    def approve(self, batch: JsonDict) -> None:
        path = f"back-entries/batches/{batch['batch_id']}/approve"
        decided = self.coordinator.post(path, proof_sha256=batch["proof_sha256"])
        if decided["status"] != "approved":
            raise RuntimeError(f"the batch is {decided['status']}")

    def _sign_in(self, role: str) -> Staff:
        return Staff(self.system.url, sign_in(self.system, role), self.meter.response_seconds)


def shift_id_of(activity: JsonDict) -> str:
    return str(activity["shifts"][0]["shift_id"])


def lines_of(activity: JsonDict, volunteer_ids: Sequence[str]) -> list[JsonDict]:
    """Return the lines of a batch in which these volunteers served the whole shift."""
    return [{"shift_id": shift_id_of(activity), "volunteer_id": key} for key in volunteer_ids]
