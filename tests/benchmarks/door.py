"""Time 300 people joining one shift at its door, and check that each is credited once.

    .venv/bin/python -m tests.benchmarks.door

The exit status is 1 if joining takes over a minute, or if anybody is not credited exactly once.
"""

import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from functools import partial

import click
from rich.console import Console

from deploy.county.waiting import LONG_TIMEOUT_SECONDS, wait_for
from deploy.demo.temporary_stack import open_demo_stack
from shared.json_types import JsonDict
from tests.benchmarks.features import Row, is_missed, row
from tests.benchmarks.publish import publish_option, report_feature
from tests.benchmarks.result import percentile
from tests.browser.sample_office import Person, SampleOffice
from tests.support.moments import START

PEOPLE = 300
JOINING_LIMIT_MS = 60_000
_AT_ONCE = 30
_DOUBLE_TAP_EVERY = 10


def publish_shift(office: SampleOffice, places: int) -> JsonDict:
    """Publish a two-hour shift with these places, and move the clock to its start."""
    start = office.clock.now() + timedelta(minutes=10)
    end = start + timedelta(hours=2)
    roles = [{"name": "队员", "places": places}]
    shifts = [{"start": start.isoformat(), "end": end.isoformat(), "roles": roles}]
    activity = office.publish(
        "启动仪式", begins=timedelta(minutes=10), lasts=end - start, shifts=shifts
    )
    office.clock.move_to(start)
    return activity


def _join(office: SampleOffice, token: str, person: Person) -> float:
    """Join, and return the milliseconds that it took."""
    started = time.perf_counter()
    arrival = office.post("check-ins/join", {"token": token}, person)
    if arrival["state"] != "joined":
        raise click.ClickException(f"{person.number} was not checked in: {arrival}")
    return 1000 * (time.perf_counter() - started)


def join_all(office: SampleOffice, shift_id: str, people: Sequence[Person]) -> list[float]:
    """Let everybody join, in groups that each scan the current code. Return the requests' times."""
    taps = []
    for index, person in enumerate(people):
        taps += [person, person] if index % _DOUBLE_TAP_EVERY == 0 else [person]
    times: list[float] = []
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        for first in range(0, len(taps), _AT_ONCE):
            join = partial(_join, office, office.code(shift_id)["url"])
            times += pool.map(join, taps[first : first + _AT_ONCE])
    return times


def measure(office: SampleOffice, count: int) -> Iterator[Row]:
    people = [office.register_volunteer() for _ in range(count)]
    activity = publish_shift(office, count)
    started = time.perf_counter()
    times = join_all(office, activity["shifts"][0]["shift_id"], people)
    elapsed = 1000 * (time.perf_counter() - started)
    yield row(f"All {count} have joined", elapsed, "ms", JOINING_LIMIT_MS)
    yield row("One request, at p99", percentile(times, 0.99), "ms")

    office.advance_clock(hours=1)
    office.post(f"activities/{activity['activity_id']}/end", {}, office.organiser)
    databases = office.live_system.county.databases
    sign_ups = databases.activities["sign_ups"]
    uncredited = {"intervals": {"$elemMatch": {"credited": None}}}
    wait_for(lambda: not sign_ups.find_one(uncredited), "the credits", seconds=LONG_TIMEOUT_SECONDS)
    journals = databases.hours["journals"].find({"kind": "credit"}, ["volunteer_id"])
    credits_by_person = Counter(journal["volunteer_id"] for journal in journals)
    wrong = sum(credits_by_person[person.volunteer_id] != 1 for person in people)
    yield row("Not credited exactly once", wrong, "people", 0)


@click.command(help=__doc__)
@click.option("--people", default=PEOPLE, show_default=True, type=click.IntRange(1, 500))
@publish_option
def main(people: int, publish: bool) -> None:
    with open_demo_stack(1, Console(quiet=True), begins=START) as system:
        rows = list(measure(SampleOffice(system), people))
    report_feature("door", rows, publish=publish and people == PEOPLE)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
