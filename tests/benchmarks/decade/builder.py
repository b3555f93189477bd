"""Build the ten-year county once, and keep it as a backup with its secrets."""

import json
import os
import shutil
import subprocess
import time
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import NamedTuple

from deploy.county import actions
from deploy.county.users import Api, User
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.processes import inherited_environment
from tests.benchmarks.decade.history import PLACES, WEEKS, History, Size, first_day
from tests.benchmarks.decade.services import open_services
from tests.benchmarks.installation import Installation, run_installation
from tests.benchmarks.office_work import add_office_work
from tests.benchmarks.releases import WORKING_TREE, Release
from tests.benchmarks.volunteers import add_volunteers
from tests.support.moments import START

ROLES = {"administrator": "13805750001", "coordinator": "13805750002", "organiser": "13805750003"}
_COUNTY_CODE = "330603"
TOWNS, VILLAGES_PER_TOWN, _PEOPLE_PER_TOWN = 12, 25, 800


class KeptCounty(NamedTuple):
    """The files of a county that was built."""

    folder: Path

    @property
    def backup(self) -> Path:
        return self.folder / "county.kindhours"

    @property
    def secrets(self) -> Path:
        return self.folder / "secrets.json"


def build(county: KeptCounty, size: Size, log: Path, say: Callable[[str], object]) -> None:
    """Build the county, unless its backup exists."""
    if county.backup.exists():
        return
    data = county.folder / "building"
    shutil.rmtree(data, ignore_errors=True)
    data.mkdir(parents=True)
    found(data, size, log)
    write_history(data, size, say)
    keep(data, county, log)
    shutil.rmtree(data)


def keep(data: Path, county: KeptCounty, log: Path) -> None:
    """Add this year's plan and the families to visit, and back the county up."""
    with run_installation(WORKING_TREE, log, data, RehearsalClock(data / "clock", START)) as system:
        add_office_work(sign_in(system, "coordinator"), find_county(system))
        system.wait_until_quiet()
        shutil.copy(data / "secrets.json", county.secrets)
        run_command(data, "backup", os.fspath(county.backup))


def found(data: Path, size: Size, log: Path) -> None:
    """Create the towns and villages, import the volunteers and publish one activity, by API."""
    clock = RehearsalClock(data / "clock", first_day() - timedelta(hours=12))
    with run_installation(WORKING_TREE, log, data, clock) as system:
        administrator, county_id = sign_in(system, "administrator"), find_county(system)
        count = max(1, min(TOWNS, size.volunteers // _PEOPLE_PER_TOWN))
        for number in range(count):
            name, town = f"第{number + 1}镇", system.rush.town_id
            if number:
                town = actions.add_organisation(
                    administrator, f"{name}妇联", "town", county_id, None
                )
            for village in range(1, VILLAGES_PER_TOWN + 1):
                actions.add_organisation(
                    administrator, f"{name}{village}村妇联", "village", town, None
                )
            add_volunteers(system, range(number, size.volunteers, count), town)
        system.rush.publish_shift(PLACES)
        system.wait_until_quiet()


def write_history(data: Path, size: Size, say: Callable[[str], object]) -> None:
    def report(week: int) -> None:
        if week % 13 == 0:
            say(f"built {week} of {WEEKS} weeks")

    with open_services(data, first_day()) as services:
        History(services, size).write(report)


def sign_in(system: Installation, role: str, phone: str = "") -> User:
    """Return the initial account with this role, or the one with its password and ``phone``."""
    secrets = json.loads((system.folder / "secrets.json").read_text())
    api = Api(system.rush.client, system.rush.clock.now)
    return User(api, phone or ROLES[role], secrets[f"FIRST_{role}"])


def run_command(data: Path, *words: str, release: Release = WORKING_TREE) -> str:
    """Run ``kindhours`` on a data folder and return its output. Raises RuntimeError."""
    settings = {
        "KINDHOURS_DATA": os.fspath(data),
        "KINDHOURS_CLOCK_FILE": os.fspath(data / "clock"),
    }
    result = subprocess.run(
        [release.python, "-m", "deploy.cli", *words],
        cwd=release.root,
        env=inherited_environment() | settings | {"PYTHONUTF8": "1"},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        check=False,
    )
    if result.returncode:
        raise RuntimeError(f"kindhours {words[0]} failed: {result.stdout[-2_000:]}")
    return result.stdout


def time_verify(data: Path, *options: str) -> tuple[float, list[str]]:
    """Return the seconds that ``kindhours verify`` takes, and its output if it fails."""
    started, faults = time.monotonic(), []
    try:
        run_command(data, "verify", *options)
    except RuntimeError as error:
        faults.append(str(error))
    return time.monotonic() - started, faults


def find_county(system: Installation) -> str:
    found_rows = system.rush.client.get(f"/api/v1/organisations?code={_COUNTY_CODE}")["items"]
    return str(found_rows[0]["organisation_id"])
