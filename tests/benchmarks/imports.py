"""Time an office's move: ``python -m tests.benchmarks.imports --people 10000``.

It imports a workbook of people and one with ten rows of hours for each through the API of a whole
stack, while volunteers check in and out. Memory is the growth of the services' processes (PSS),
without MongoDB and RabbitMQ. ``--kill`` also kills the workers in every phase of the hours import.
"""

import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import date, timedelta

import click
import psutil
import requests
from rich.console import Console

from deploy.demo.temporary_stack import open_demo_stack
from deploy.local.stack import Stack
from deploy.verify.idle import verify_when_idle
from deploy.verify.verifier import Evidence
from shared.contracts.catalogue import SERVICES
from shared.json_types import JsonDict
from shared.pages import cookies
from shared.spreadsheets import write_xlsx
from tests.benchmarks import volunteers
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.benchmarks.result import percentile
from tests.benchmarks.table_reading import measure_reading
from tests.browser.sample_office import SampleOffice
from tests.moments import START

_ROWS_EACH, _MINUTES, _PATIENCE = 10, 150, 900


def build_workbooks(size: int) -> tuple[bytes, bytes]:
    """Return the people and their hours, which are sorted by year as a register would be."""
    people = [volunteers.person(index) for index in range(size)]
    headings = ("姓名", "身份证号", "手机号")
    hours = (
        (*person, f"{2015 + year}-{index % 12 + 1:02}-05", f"敬老探访{index % 50}", _MINUTES / 60)
        for year in range(_ROWS_EACH)
        for index, person in enumerate(people)
    )
    return (
        volunteers.build_workbook(range(size)),
        write_xlsx((*headings, "服务日期", "活动名称", "服务时长"), hours, "时长"),
    )


class Move:
    """One run on a started stack."""

    def __init__(self, office: SampleOffice, *, kill: bool) -> None:
        self.office, self._kill, self._stack = office, kill, office.live_system.stack
        self.finished = threading.Event()
        self.idle_memory = self.peak_memory = service_memory(self._stack)
        self._started = time.monotonic()
        self.review_seconds: dict[int, float] = {}

    def run(self, people: bytes, hours: bytes, size: int) -> float:
        """Return the seconds until every service has the imported hours."""
        office, rows = self.office, size * _ROWS_EACH
        databases = office.live_system.county.databases
        path = self._upload("volunteers", people)
        self._wait("people written", lambda: self._get(path)["written"], size)
        before_reviews = time.monotonic()
        self._review("volunteers", "/office/people/import", people, size)
        self._review("hours", "/office/people/import-hours", hours, rows, source="志愿汇")
        self._started += time.monotonic() - before_reviews
        path = self._upload("hours", hours, source="志愿汇")
        self._wait("rows checked", lambda: self._get(path)["done"], rows, "volunteers")
        self._wait("rows submitted", lambda: self._get(path)["written"], rows, "volunteers")
        self._wait("job finished", lambda: int(self._get(path)["state"] == "done"), 1)
        office.post(f"{path}/approve", None, office.people["administrator"])
        self._wait(
            "people approved",
            lambda: self._get(f"{path}/approval")["credited_people"],
            size,
            "volunteers",
        )
        exact, message = (
            {"imported_minutes": _ROWS_EACH * _MINUTES},
            {"kind": "earlier_hours_credited"},
        )
        self._wait(
            "people credited",
            lambda: databases.hours["accounts"].count_documents(exact),
            size,
            "hours",
        )
        self._wait(
            "people notified",
            lambda: databases.notifications["messages"].count_documents(message),
            size,
        )
        listed = {
            "ancestors": office.coordinator.organisation_id,
            "service.minutes": _ROWS_EACH * _MINUTES,
        }
        self._wait(
            "people with hours in the directory",
            lambda: databases.volunteers["people"].count_documents(listed),
            size,
            "volunteers",
        )
        self._wait(
            "rows in the statistics",
            lambda: sum(
                month["rows"] for month in databases.registers["months"].find({"kind": "imported"})
            ),
            rows,
            "registers",
        )
        return time.monotonic() - self._started

    def check_one_person(self, rows: int) -> float:
        """Return the worker's CPU seconds for checking one volunteer's hours on ``rows`` days."""
        days = (date(2010, 1, 1) + timedelta(days=index) for index in range(rows))
        table = ((*volunteers.person(0), day.isoformat(), 1) for day in days)
        file = write_xlsx(("姓名", "身份证号", "手机号", "服务日期", "服务时长"), table, "时长")
        worker = psutil.Process(self._stack.process("volunteers.worker").pid)
        started = sum(worker.cpu_times()[:2])
        path = self._upload("hours", file, source="台账", dry_run="true")
        self._wait("check of one person", lambda: int(self._get(path)["state"] == "done"), 1)
        return float(sum(worker.cpu_times()[:2]) - started)

    def check_in_and_out(self, activity: JsonDict, sign_ups: list[JsonDict]) -> list[float]:
        """Call each volunteer in and out in turn until the end; return the response times."""
        seconds: list[float] = []
        while not self.finished.wait(2.5) and len(seconds) < 6 * len(sign_ups):  # 3 visits a day
            turn, is_out = divmod(len(seconds), 2)
            started = time.monotonic()
            self.office.call(activity, "out" if is_out else "in", [sign_ups[turn % len(sign_ups)]])
            seconds.append(time.monotonic() - started)
        return seconds

    def watch_memory(self) -> None:
        while not self.finished.wait(1):
            self.peak_memory = max(self.peak_memory, service_memory(self._stack))

    def _review(self, kind: str, href: str, file: bytes, rows: int, **form: str) -> None:
        """Preview a file, and time the first and the last page of its review."""
        path = self._upload(kind, file, preview="true", **form)
        self._wait("preview checked", lambda: int("kept_until" in self._get(path)), 1)
        url, seconds = f"{self.office.url}{href}/{path.rpartition('/')[2]}", []
        session = {cookies.SESSION: self.office.coordinator.token}
        for page in (1, rows):
            started = time.monotonic()
            response = requests.get(url, {"page": page}, cookies=session, timeout=60)
            seconds.append(time.monotonic() - started)
            if 'class="sheet"' not in response.text:
                raise click.ClickException(f"no review at {url}: {response.status_code}")
        self.review_seconds[rows] = max(seconds)

    def _upload(self, kind: str, file: bytes, **form: str) -> str:
        by = self.office.coordinator
        response = requests.post(
            f"{self.office.url}/api/v1/imports/{kind}",
            data={"organisation_id": by.organisation_id, **form},
            files={"file": (f"{kind}.xlsx", file)},
            headers={"Authorization": f"Bearer {by.token}"},
            timeout=120,
        )
        if not response.ok:
            raise click.ClickException(response.text)
        self._report(f"{kind} uploaded")
        return f"imports/{kind}/{response.json()['id']}"

    def _get(self, path: str) -> JsonDict:
        job = self.office.get(path, self.office.coordinator)
        if job.get("state") in ("refused", "failed"):
            raise click.ClickException(f"{job['state']}: {job['problems'][:3]}")
        return job

    def _wait(self, label: str, progress: Callable[[], int], total: int, service: str = "") -> None:
        while (count := progress()) < total:
            if time.monotonic() - self._started > _PATIENCE:
                raise click.ClickException(f"stalled at {count:,} {label}")
            if self._kill and service and count:
                psutil.Process(self._stack.process(f"{service}.worker").pid).kill()
                self._report(f"killed the {service} worker at {count:,} {label}")
                service = ""
            time.sleep(0.05 if self._kill else 1)
        self._report(f"{total:,} {label}")

    def _report(self, text: str) -> None:
        grown = (self.peak_memory - self.idle_memory) / 1e6
        click.echo(f"{time.monotonic() - self._started:6.1f} s  +{grown:3.0f} MB  {text}")


def service_memory(stack: Stack) -> int:
    total = 0
    for name in (f"{service}.{part}" for service in SERVICES for part in ("web", "worker")):
        with suppress(psutil.Error):  # killed
            process = psutil.Process(stack.process(name).pid)
            total += sum(part.memory_full_info().pss for part in (process, *process.children()))
    return total


@click.command()
@click.option("--people", type=click.IntRange(1, 10_000), default=10_000, show_default=True)
@click.option("--kill", is_flag=True, help="Kill the workers in the middle.")
@publish_option
def main(people: int, kill: bool, publish: bool) -> None:
    """Import people and their hours, then verify every invariant."""
    check_publishable(publish, full_size=people == 10_000 and not kill)
    workbooks = build_workbooks(people)
    with (
        open_demo_stack(0, Console(quiet=True), begins=START) as demo,
        ThreadPoolExecutor(2) as pool,
    ):
        office = SampleOffice(demo)
        present = [office.register_volunteer() for _ in range(20)]
        activity = office.publish("巡河", begins=timedelta(minutes=10), lasts=timedelta(hours=3))
        sign_ups = office.sign_up(activity, *present)
        office.advance_clock(minutes=10)
        move = Move(office, kill=kill)
        pool.submit(move.watch_memory)
        calls = pool.submit(move.check_in_and_out, activity, sign_ups)
        try:
            elapsed = move.run(*workbooks, people)
        finally:
            move.finished.set()
        seconds = calls.result()
        verdict, _ = verify_when_idle(
            demo.county.databases, demo.stack.run.amqp_uri, Evidence(), patience=120
        )
        if not verdict.exact:
            raise click.ClickException(str(verdict.findings[:5]))
        click.echo(f"verify found no faults; seconds: {verdict.seconds}")
        few, many = move.check_one_person(400), move.check_one_person(4_000)
    rows = [
        row(f"{people:,} people and {people * _ROWS_EACH:,} rows of hours", elapsed, "s", 300),
        row("Additional memory", (move.peak_memory - move.idle_memory) / 1e6, "MB", 300),
        *(
            row(f"The review page of {count:,} rows", 1000 * taken, "ms", 1000)
            for count, taken in move.review_seconds.items()
        ),
        row("Checking 4,000 rows of one person, CPU", many, "s"),
        row("The same, compared with 400 rows", many / max(few, 0.01), "times", 15),
        row("Check-in or check-out meanwhile, median", 1000 * percentile(seconds, 0.5), "ms"),
        row(f"The slowest of these {len(seconds)}", 1000 * max(seconds), "ms"),
        row("`verify` afterwards", sum(verdict.seconds.values()), "s"),
        *measure_reading(),
    ]
    report_feature("imports", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
