"""Build a town, repeat it into a county and that into a city, and keep each for later runs."""

import os
import shutil
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

from deploy.demo.rehearsal_clock import RehearsalClock
from shared.contracts.catalogue import SERVICES
from tests.benchmarks.city.copying import repeat_organisation
from tests.benchmarks.city.town import BUILT_AT, build_town
from tests.benchmarks.installation import Installation, run_installation
from tests.benchmarks.parts import ROOT
from tests.benchmarks.releases import WORKING_TREE

FULL_COUNT = 10
SECOND_COUNTY = FULL_COUNT
"""The offset of the first copy of the county. Those of its towns are lower."""
_EVERYWHERE = (  # the slowest first
    *("activities.sign_ups", "activities.search_entries", "registers.lines", "volunteers.people"),
    *("hours.journals", "activities.activities", "hours.activities", "registers.activities"),
    *("activities.places", "activities.shift_turnout", "activities.series"),
    *("registers.months", "registers.service_histories", "registers.series"),
    *("hours.accounts", "hours.corrections", "hours.notices", "hours.registrations"),
    *("hours.counted_subjects", "hours.series", "hours.head_counts"),
    *("registers.held_sums", "notifications.phones"),
    *(f"{service}.people" for service in SERVICES if service != "volunteers"),
    *(f"{service}.teams" for service in SERVICES if service != "notifications"),
    *(f"{service}.organisations" for service in SERVICES),
)
_IN_TWO_COUNTIES = ("volunteers.credits",)
"""Only the counties that work during the load need these."""


@dataclass(frozen=True)
class Builder:
    """Builds ``count`` counties of ``count`` towns in ``var/city``, or in ``CITY_FOLDER``."""

    count: int
    log: Path
    say: Callable[[str], object]

    def town(self) -> Path:
        return self._keep("town", lambda data: build_town(data, self.log, self.say))

    def county(self) -> Path:
        offsets = dict.fromkeys((*_EVERYWHERE, *_IN_TWO_COUNTIES), range(1, self.count))
        return self._repeat(f"county-{self.count}", self.town(), "town", offsets)

    def city(self) -> Path:
        every = range(SECOND_COUNTY, SECOND_COUNTY * self.count, SECOND_COUNTY)
        offsets = dict.fromkeys(_EVERYWHERE, every) | dict.fromkeys(_IN_TWO_COUNTIES, every[:1])
        return self._repeat(f"city-{self.count}", self.county(), "county", offsets)

    def _repeat(self, name: str, source: Path, level: str, offsets: Mapping[str, range]) -> Path:
        def build(data: Path) -> None:
            _copy_data(source, data)
            repeat_organisation(data, level, offsets, self.say)

        return self._keep(name, build)

    def _keep(self, name: str, build: Callable[[Path], None]) -> Path:
        kept = Path(os.environ.get("CITY_FOLDER") or ROOT / "var/city").resolve() / name
        if not kept.exists():
            started, data = time.monotonic(), kept.with_name("building")
            shutil.rmtree(data, ignore_errors=True)
            data.mkdir(parents=True)
            build(data)
            data.rename(kept)
            self.say(f"built {name} in {time.monotonic() - started:.0f} s")
        return kept


def _copy_data(source: Path, target: Path) -> None:
    shutil.copytree(source / "mongo", target / "mongo")
    shutil.copy(source / "secrets.json", target)


@contextmanager
def run_copy(
    kept: Path, log: Path, settings: Mapping[str, str] | None = None
) -> Iterator[Installation]:
    """Run a temporary copy of kept data, so that every run measures the same. Its logs stay."""
    with tempfile.TemporaryDirectory() as temporary:
        _copy_data(kept, data := Path(temporary))
        (logs := log.parent.resolve() / kept.name).mkdir(parents=True, exist_ok=True)
        (data / "logs").symlink_to(logs)
        os.sync()
        clock = RehearsalClock(data / "clock", BUILT_AT + timedelta(minutes=5))
        with run_installation(WORKING_TREE, log, data, clock, settings) as system:
            yield system
