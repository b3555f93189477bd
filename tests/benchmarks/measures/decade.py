"""A county after ten years: its restore, its pages, a rush, and the nightly and the full check.

The county is built once and kept as a backup in ``var/decade``, or in ``DECADE_FOLDER``. Every run
starts by restoring it, so all runs measure the same data.
"""

import os
import shutil
import tempfile
import time
from datetime import timedelta
from pathlib import Path

from pymongo import MongoClient

from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.verify import status
from deploy.verify.changes import take_checkpoint
from deploy.verify.readers import open_databases
from shared.json_types import JsonDict
from shared.time.clock import system_clock
from tests.benchmarks.crowd import RushFigures, bring_on_site, run_rush
from tests.benchmarks.decade.builder import KeptCounty, build, run_command, time_verify
from tests.benchmarks.decade.history import FULL_SIZE, WEEKS, Size
from tests.benchmarks.decade.pages import time_pages
from tests.benchmarks.installation import Installation, install, run_installation
from tests.benchmarks.measures.rush import crowd_size
from tests.benchmarks.parts import ROOT
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.releases import WORKING_TREE
from tests.benchmarks.result import Result
from tests.benchmarks.volunteers import add_volunteers, sign_tokens
from tests.support.moments import START
from tests.support.rush import run_phase

REQUESTS = 20
_AFTER_THE_BACKUP = START + timedelta(minutes=30)


def measure(plan: BenchmarkPlan) -> list[Result]:
    size = FULL_SIZE.scaled(plan.share)
    folder = Path(os.environ.get("DECADE_FOLDER") or ROOT / "var/decade")
    county = KeptCounty(folder / str(size.attendances))
    build(county, size, plan.parts.log, plan.say)
    crowd = min(crowd_size(plan), size.volunteers)
    with install(WORKING_TREE, plan.parts.log) as system:
        empty = run_rush(system, add_volunteers(system, range(crowd)))
        faults = system.verify()
    with tempfile.TemporaryDirectory(dir=folder) as temporary:
        details = _measure_county(plan, county, Path(temporary), size, crowd)
    details |= {"size": size._asdict(), "empty_rush": empty}
    return _results(details, "; ".join(faults + details.pop("faults")))


def _measure_county(
    plan: BenchmarkPlan, county: KeptCounty, data: Path, size: Size, crowd: int
) -> JsonDict:
    shutil.copy(county.secrets, data)
    clock, started = RehearsalClock(data / "clock", _AFTER_THE_BACKUP), time.monotonic()
    plan.say(run_command(data, "restore", "--live", "--verify", "later", os.fspath(county.backup)))
    restored = time.monotonic()
    with run_installation(WORKING_TREE, plan.parts.log, data, clock) as system:
        seconds = {"restore": time.monotonic() - started, "start": time.monotonic() - restored}
        plan.say(f"serving after {seconds['restore']:.0f} s")
        system.wait_until_quiet()
        pages = list(time_pages(system, REQUESTS))
        for page in sorted(pages, key=lambda page: -page["p95"])[:10]:
            plan.say(str(page))
        tokens = _sign_in_volunteers(system, crowd)
        day = _serve_a_day(system, tokens[: max(1, size.attendances // (7 * WEEKS))])
        seconds["changed"], faults = time_verify(data, "--changed")
        plan.say(f"verify --changed after {day} check-outs: {seconds['changed']:.0f} s")
        rush = run_rush(system, tokens)
        plan.say(str(rush))
        seconds["full"], more_faults = time_verify(data)
    return {
        "seconds": {name: round(value, 1) for name, value in seconds.items()},
        "pages": pages,
        "day": day,
        "rush": rush,
        "faults": faults + more_faults,
    }


def _sign_in_volunteers(system: Installation, count: int) -> list[str]:
    """Return tokens of people who have served before and are free all day."""
    now = system.rush.clock.now()
    with MongoClient[JsonDict](system.mongo_uri) as mongo:
        today = {"busy.start": {"$gt": now, "$lt": now + timedelta(days=1)}}
        busy = mongo["kindhours_activities"]["people"].distinct("_id", today)
        free = {"service.minutes": {"$gt": 0}, "_id": {"$nin": busy}}
        people = mongo["kindhours_volunteers"]["people"]
        return sign_tokens(system, people.find(free, limit=count))


def _serve_a_day(system: Installation, tokens: list[str]) -> int:
    """Set the checkpoint as last night's check would have, then let these people serve."""
    databases, now = open_databases(system.mongo_uri), system_clock()
    status.record_success(databases.hours, take_checkpoint(databases, now, None), now)
    databases.hours.client.close()
    bring_on_site(system, tokens)
    run_phase(system.rush.check_out, tokens)
    system.rush.clock.move_to(system.rush.clock.now() + timedelta(hours=2))
    system.wait_until_quiet()
    return len(tokens)


def rush_ratios(rush: RushFigures, empty: RushFigures) -> list[float]:
    """Return each phase's rate as a multiple of that on the empty installation."""
    return [
        round(ours["per_second"] / other["per_second"], 3)
        for ours, other in (
            (rush["sign_up"], empty["sign_up"]),
            (rush["check_in"], empty["check_in"]),
            (rush["check_out"], empty["check_out"]),
        )
    ]


def _results(details: JsonDict, faults: str) -> list[Result]:
    slowest = max(page["p95"] for page in details["pages"])
    ratio = min(rush_ratios(details["rush"], details["empty_rush"]))
    results = [
        Result("decade-pages", "≤ 200", "ms", slowest, details=details),
        Result("decade-rush", "≥ 0.9", "times", ratio),
        Result("decade-restore", "≤ 300", "s", details["seconds"]["restore"]),
        Result("decade-verify", "≤ 60", "s", details["seconds"]["changed"]),
    ]
    for result in results:
        result.exact, result.note = not faults, faults
    return results
