"""Import people and their hours through the API of any release, and wait for every service."""

import time
from collections.abc import Callable
from datetime import date, timedelta
from typing import NamedTuple

import click
import requests
from pymongo import MongoClient

from shared.json_types import JsonDict
from shared.pages import cookies
from shared.spreadsheets import write_xlsx
from tests.benchmarks import volunteers
from tests.benchmarks.decade.builder import find_county, sign_in
from tests.benchmarks.installation import Installation

ROWS_EACH = 10
_MINUTES = 150
_PATIENCE_SECONDS = 900
_PERSON = ("姓名", "身份证号", "手机号")
_SOURCE = "志愿汇"


class Workbooks(NamedTuple):
    size: int
    people: bytes
    hours: bytes


def build_workbooks(indexes: range) -> Workbooks:
    """Return the people and their hours, which are sorted by year as a register would be."""
    people = [volunteers.person(index) for index in indexes]
    hours = (
        (*person, f"{2015 + year}-{index % 12 + 1:02}-05", f"敬老探访{index % 50}", _MINUTES / 60)
        for year in range(ROWS_EACH)
        for index, person in enumerate(people)
    )
    headings = (*_PERSON, "服务日期", "活动名称", "服务时长")
    return Workbooks(
        len(people), volunteers.build_workbook(indexes), write_xlsx(headings, hours, "时长")
    )


class Move:
    """The imports of one county. ``kill`` ends a service's worker, in every phase of the hours."""

    def __init__(
        self,
        system: Installation,
        mongo: MongoClient[JsonDict],
        kill: Callable[[str], None] | None = None,
    ) -> None:
        self._system = system
        self._mongo = mongo
        self._kill = kill
        self._county_id = find_county(system)
        self._coordinator = sign_in(system, "coordinator")
        self._administrator = sign_in(system, "administrator")
        self._imported_people = 0
        self._started = time.monotonic()
        self.review_seconds: dict[int, float] = {}

    def run(self, files: Workbooks, *, reviews: bool = False) -> float:
        """Return the seconds until every service has the imported hours, without the reviews."""
        rows = files.size * ROWS_EACH
        self._coordinator.token()
        self._administrator.token()
        self._started = time.monotonic()
        path = self._upload("volunteers", files.people)
        self._wait("people written", lambda: self._get(path)["written"], files.size)
        if reviews:
            before = time.monotonic()
            self._review("volunteers", "/office/people/import", files.people, files.size)
            self._review("hours", "/office/people/import-hours", files.hours, rows, source=_SOURCE)
            self._started += time.monotonic() - before
        path = self._upload("hours", files.hours, source=_SOURCE)
        self._wait("rows checked", lambda: self._get(path)["done"], rows, "volunteers")
        self._wait("rows submitted", lambda: self._get(path)["written"], rows, "volunteers")
        self._wait("job finished", lambda: int(self._get(path)["state"] == "done"), 1)
        self._administrator.post(f"{path}/approve")
        self._wait(
            "people approved",
            lambda: self._get(f"{path}/approval")["credited_people"],
            files.size,
            "volunteers",
        )
        self._imported_people += files.size
        self._wait_for_services(self._imported_people)
        return time.monotonic() - self._started

    def check_one_person(self, rows: int) -> float:
        """Return the worker's CPU seconds for checking one volunteer's hours on ``rows`` days."""
        days = (date(2010, 1, 1) + timedelta(days=index) for index in range(rows))
        table = ((*volunteers.person(0), day.isoformat(), 1) for day in days)
        file = write_xlsx((*_PERSON, "服务日期", "服务时长"), table, "时长")
        self._started = time.monotonic()
        before = self._system.cpu_seconds()
        path = self._upload("hours", file, source="台账", dry_run="true")
        self._wait("check of one person", lambda: int(self._get(path)["state"] == "done"), 1)
        return float((self._system.cpu_seconds() - before)["volunteers worker"])

    def _wait_for_services(self, people: int) -> None:
        def counter(service: str, collection: str, query: JsonDict) -> Callable[[], int]:
            return lambda: self._mongo[f"kindhours_{service}"][collection].count_documents(query)

        def count_statistics() -> int:
            months = self._mongo["kindhours_registers"]["months"].find({"kind": "imported"})
            return sum(month["rows"] for month in months)

        minutes = ROWS_EACH * _MINUTES
        credited = counter("hours", "accounts", {"imported_minutes": minutes})
        notified = counter("notifications", "messages", {"kind": "earlier_hours_credited"})
        in_directory = {"ancestors": self._county_id, "service.minutes": minutes}
        listed = counter("volunteers", "people", in_directory)
        self._wait("people credited", credited, people, "hours")
        self._wait("people notified", notified, people)
        self._wait("people with hours in the directory", listed, people, "volunteers")
        self._wait("rows in the statistics", count_statistics, people * ROWS_EACH, "registers")

    def _review(self, kind: str, href: str, file: bytes, rows: int, **form: str) -> None:
        """Preview a file, and time the first and the last page of its review."""
        path = self._upload(kind, file, preview="true", **form)
        self._wait("preview checked", lambda: int("kept_until" in self._get(path)), 1)
        url = f"{self._system.url}{href}/{path.rpartition('/')[2]}"
        session = {cookies.SESSION: self._coordinator.token()}
        seconds = []
        for page in (1, rows):
            started = time.monotonic()
            response = requests.get(url, {"page": page}, cookies=session, timeout=60)
            seconds.append(time.monotonic() - started)
            if 'class="sheet' not in response.text:
                raise click.ClickException(f"no review at {url}: {response.status_code}")
        self.review_seconds[rows] = max(seconds)

    def _upload(self, kind: str, file: bytes, **form: str) -> str:
        response = requests.post(
            f"{self._system.url}/api/v1/imports/{kind}",
            data={"organisation_id": self._county_id, **form},
            files={"file": (f"{kind}.xlsx", file)},
            headers={"Authorization": f"Bearer {self._coordinator.token()}"},
            timeout=120,
        )
        if not response.ok:
            raise click.ClickException(response.text)
        self._report(f"{kind} uploaded")
        return f"imports/{kind}/{response.json()['id']}"

    def _get(self, path: str) -> JsonDict:
        job = self._coordinator.get(path)
        if job.get("state") in ("refused", "failed"):
            raise click.ClickException(f"{job['state']}: {job['problems'][:3]}")
        return job

    def _wait(self, label: str, progress: Callable[[], int], total: int, service: str = "") -> None:
        while (count := progress()) < total:
            if time.monotonic() - self._started > _PATIENCE_SECONDS:
                raise click.ClickException(f"stalled at {count:,} {label}")
            if self._kill and service and count:
                self._kill(service)
                self._report(f"killed the {service} worker at {count:,} {label}")
                service = ""
            time.sleep(0.05 if self._kill else 0.5)
        self._report(f"{total:,} {label}")

    def _report(self, text: str) -> None:
        click.echo(
            f"{self._system.release.name:8} {time.monotonic() - self._started:6.1f} s  {text}"
        )
