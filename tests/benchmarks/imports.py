"""Time an office's move in two releases: ``python -m tests.benchmarks.imports --people 10000``.

Each imports a workbook of people and one with ten rows of hours for each, while nobody else works.
The working tree then imports more, while another county checks in. Memory is the growth of the
services' processes (PSS), without MongoDB and RabbitMQ.
"""

import os
import tempfile
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path

import click
import psutil
from pymongo import MongoClient

from deploy.county import actions
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.stack import Stack
from shared.contracts.catalogue import SERVICES
from shared.json_types import JsonDict
from tests.benchmarks import releases, volunteers
from tests.benchmarks.crowd import send_all, sign_ups
from tests.benchmarks.decade.builder import find_county, sign_in
from tests.benchmarks.features import Row, is_missed, row
from tests.benchmarks.installation import Installation, install
from tests.benchmarks.move import ROWS_EACH, Move, Workbooks, build_workbooks
from tests.benchmarks.parts import ROOT
from tests.benchmarks.publish import check_publishable, publish_option, report_feature
from tests.benchmarks.result import percentile
from tests.benchmarks.table_reading import measure_reading
from tests.support.moments import START
from tests.support.rush import Rush, rush_settings

_FULL_SIZE = 10_000
_MAX_RATIO = 0.5
_CHECK_IN_SECONDS = 0.125
_MEMORY_SECONDS = 2
_MIN_CROWD = 50


@contextmanager
def open_working_tree() -> Iterator[tuple[Installation, Stack]]:
    """Run what ``install`` runs, but under this process, which can then find a restarted worker."""
    with tempfile.TemporaryDirectory() as temporary:
        clock = RehearsalClock(Path(temporary, "clock.json"), START)
        with Stack(Path(temporary, "var"), environment=rush_settings(clock)) as stack:
            ensure_initial_accounts(stack)
            system = Installation(
                release=releases.WORKING_TREE,
                folder=stack.folder,
                rush=Rush(stack.url, stack.folder, clock),
                host_pid=os.getpid(),
                url=stack.url,
                mongo_uri=stack.run.mongo_uri,
                amqp_uri=stack.run.amqp_uri,
                pids={name: stack.process(name).pid for name in stack.names},
            )
            yield system, stack


def service_memory(stack: Stack) -> int:
    total = 0
    for name in (f"{service}.{part}" for service in SERVICES for part in ("web", "worker")):
        with suppress(psutil.Error):  # killed
            process = psutil.Process(stack.process(name).pid)
            total += sum(part.memory_full_info().pss for part in (process, *process.children()))
    return total


def run_with_details(move: Move, files: Workbooks, stack: Stack) -> tuple[float, list[Row]]:
    """Return the import's seconds, and the figures of its memory and its review pages."""
    samples = [service_memory(stack)]
    finished = threading.Event()

    def watch() -> None:
        while not finished.wait(_MEMORY_SECONDS):
            samples.append(service_memory(stack))

    with ThreadPoolExecutor(1) as pool:
        pool.submit(watch)
        try:
            seconds = move.run(files, reviews=True)
        finally:
            finished.set()
    reviews = (
        row(f"The review page of {count:,} rows", 1000 * taken, "ms", 1000)
        for count, taken in move.review_seconds.items()
    )
    return seconds, [
        row("Additional memory", (max(samples) - samples[0]) / 1e6, "MB", 300),
        *reviews,
    ]


def gather_other_county(system: Installation, indexes: range) -> list[str]:
    """Sign these people up for a shift of a new county, and return their tokens."""
    administrator = sign_in(system, "administrator")
    city_id = administrator.get(f"organisations/{find_county(system)}")["parent_id"]
    county_id = actions.add_organisation(administrator, "越城区妇联", "county", city_id, "330602")
    staff = {role: sign_in(system, role) for role in ("coordinator", "organiser")}
    for role, user in staff.items():
        user.token()
        actions.grant_role(administrator, user, role, county_id)
    tokens = volunteers.add_volunteers(system, indexes, county_id)
    system.rush.organiser = staff["organiser"].token()
    system.rush.town_id = county_id
    system.rush.publish_shift(len(tokens))
    send_all(system, sign_ups(system.rush, tokens))
    system.rush.check_in(tokens.pop())  # so that none is timed cold
    system.wait_until_quiet()
    return tokens


def measure_check_ins(system: Installation, move: Move, indexes: range) -> list[Row]:
    """Import these people and their hours, while those of another county check in."""
    files = build_workbooks(indexes)
    crowd = range(indexes.stop, indexes.stop + max(_MIN_CROWD, files.size // 5))
    tokens = gather_other_county(system, crowd)
    finished = threading.Event()
    times: list[float] = []

    def check_in() -> None:
        while tokens and not finished.wait(_CHECK_IN_SECONDS):
            code = system.rush.code()
            started = time.perf_counter()
            system.rush.client.send_ok("POST", "/api/v1/check-ins", code, token=tokens.pop())
            times.append(1000 * (time.perf_counter() - started))

    with ThreadPoolExecutor(1) as pool:
        checking = pool.submit(check_in)
        try:
            seconds = move.run(files)
        finally:
            finished.set()
        checking.result()
    if not tokens:
        click.echo("everybody had checked in before the import ended")
    return [
        row(f"{_describe(files.size)}, during {len(times)} check-ins", seconds, "s"),
        row("Those check-ins, median", percentile(times, 0.5), "ms"),
        row("Those check-ins, p99", percentile(times, 0.99), "ms", 100),
    ]


def measure_one_person(move: Move) -> list[Row]:
    few = move.check_one_person(400)
    many = move.check_one_person(4_000)
    return [
        row("Checking 4,000 rows of one person, CPU", many, "s"),
        row("The same, compared with 400 rows", many / max(few, 0.01), "times", 15),
    ]


def verify(system: Installation) -> Row:
    started = time.monotonic()
    if findings := system.verify():
        raise click.ClickException(str(findings))
    return row("`verify` afterwards", time.monotonic() - started, "s")


def time_baseline(files: Workbooks, folder: Path) -> float:
    release = releases.prepare(releases.BASELINE, folder.absolute())
    with (
        install(release, ROOT / "var/imports-benchmark.log") as system,
        MongoClient[JsonDict](system.mongo_uri) as mongo,
    ):
        system.wait_until_quiet()
        return Move(system, mongo).run(files)


def kill_workers(files: Workbooks) -> Row:
    with open_working_tree() as (system, stack), MongoClient[JsonDict](system.mongo_uri) as mongo:

        def kill(service: str) -> None:
            psutil.Process(stack.process(f"{service}.worker").pid).kill()

        Move(system, mongo, kill).run(files)
        return verify(system)


def compare(files: Workbooks, live_people: int, folder: Path, *, is_brief: bool) -> list[Row]:
    with open_working_tree() as (system, stack), MongoClient[JsonDict](system.mongo_uri) as mongo:
        system.wait_until_quiet()
        move = Move(system, mongo)
        seconds, rows = (move.run(files), []) if is_brief else run_with_details(move, files, stack)
        rows += measure_check_ins(system, move, range(files.size, files.size + live_people))
        rows.append(verify(system))
        if not is_brief:
            rows += measure_one_person(move)
    earlier = time_baseline(files, folder)
    ratio = row("Compared with that commit", seconds / earlier, "times", _MAX_RATIO)
    ratio["value"] = round(seconds / earlier, 3)
    return [
        row(_describe(files.size), seconds, "s", 300),
        row(f"The same with commit {releases.BASELINE}", earlier, "s"),
        ratio,
        *rows,
        *([] if is_brief else measure_reading()),
    ]


def _describe(people: int) -> str:
    return f"{people:,} people and {people * ROWS_EACH:,} rows of hours"


@click.command()
@click.option("--people", type=click.IntRange(1, _FULL_SIZE), default=_FULL_SIZE, show_default=True)
@click.option(
    "--live-people",
    type=click.IntRange(1, _FULL_SIZE),
    help="The size of the import during check-ins; by default 15% of --people.",
)
@click.option("--brief", is_flag=True, help="Measure only the ratio and the check-ins.")
@click.option("--kill", is_flag=True, help="Only kill the workers in every phase, and verify.")
@click.option(
    "--releases",
    "folder",
    type=click.Path(file_okay=False, path_type=Path),
    default=releases.FOLDER,
    help="Where earlier releases are installed.",
)
@publish_option
def main(
    people: int, live_people: int | None, brief: bool, kill: bool, folder: Path, publish: bool
) -> None:
    """Import people and their hours, then verify every invariant."""
    check_publishable(publish, full_size=people == _FULL_SIZE and not (kill or brief))
    files = build_workbooks(range(people))
    if kill:
        rows = [kill_workers(files)]
    else:
        rows = compare(files, live_people or max(people * 15 // 100, 1), folder, is_brief=brief)
    report_feature("imports", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
