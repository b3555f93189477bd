"""A county of 10,000 volunteers on one installation: memory, pages, latency, idling, overload."""

import resource
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta
from itertools import cycle, islice
from typing import TypedDict

import jwt
from pymongo import MongoClient
from pymongo.collection import Collection

from shared.contracts.catalogue import SERVICES
from shared.json_types import JsonDict
from shared.pages import cookies
from tests.benchmarks.crowd import RushFigures, bring_on_site, run_rush, scans
from tests.benchmarks.installation import Installation, install
from tests.benchmarks.load import REFUSALS, closed_loop, open_loop, request
from tests.benchmarks.measures.rush import crowd_size, idle_seconds
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.releases import WORKING_TREE
from tests.benchmarks.result import Result, middle, percentile
from tests.benchmarks.verify import JOURNALS
from tests.benchmarks.volunteers import add_volunteers

OVERLOAD_FACTOR = 3
_GROWTH_FACTOR = 10
_VOLUNTEER_PAGES = {
    "Front page": "/",
    "An activity": "/activities/{activity}",
    "My shifts": "/my/shifts",
    "My hours": "/hours",
}
_ORGANISER_PAGES = {
    "Organiser: sign-ups": "/organise/{activity}",
    "Organiser: roll call": "/onsite/{shift}",
}
_PAGE_REQUESTS, _PAGE_SECONDS = 100, 2
_HALF_LOAD_SECONDS, _OVERLOAD_SECONDS = 12, 8
_OVERLOAD_CONNECTIONS = 1_500  # well above what nginx admits, so that none queues in the generator
_CREDIT_TIMEOUT_SECONDS = 60


class Latency(TypedDict):
    """A distribution of times in milliseconds."""

    count: int
    p50: float
    p99: float


class Stage(TypedDict):
    """The installation at one size: a rush, then the pages about that shift."""

    volunteers: int
    rush: RushFigures
    pages: dict[str, Latency]
    bytes_per_volunteer: int
    bytes_per_attendance: int


@dataclass
class County:
    """The installation, the operator's database connection and the volunteers' access tokens."""

    plan: BenchmarkPlan
    system: Installation
    mongo: MongoClient[JsonDict]
    tokens: list[str]

    @property
    def journals(self) -> Collection[JsonDict]:
        return self.mongo["kindhours_hours"]["journals"]

    def stored_bytes(self) -> int:
        """Return the uncompressed size of all documents."""
        databases = (self.mongo[f"kindhours_{service}"] for service in SERVICES)
        return sum(int(database.command("dbStats")["dataSize"]) for database in databases)

    def verify(self) -> bool:
        faults = self.system.verify()
        self.plan.say("; ".join(faults) or "verified")
        return not faults


def measure(plan: BenchmarkPlan) -> Iterator[Result]:
    """Grow the installation in two stages, then run the wanted steps on it.

    Each result is yielded once it is verified, so a later failure does not lose it.
    """
    volunteers, crowd = plan.size(10_000, 1_000), max(crowd_size(plan), 300)
    with (
        install(WORKING_TREE, plan.parts.log) as system,
        MongoClient[JsonDict](system.mongo_uri) as mongo,
    ):
        county = County(plan, system, mongo, [])
        small = _grow(county, volunteers // _GROWTH_FACTOR, crowd // _GROWTH_FACTOR)
        large = _grow(county, volunteers, crowd)
        peak, memory = (
            large["rush"]["check_out"]["completed_per_second"],
            large["rush"]["memory_mib"],
        )
        slowest = max((page["p50"] for page in large["pages"].values()), default=0.0)
        stages = {"small": small, "large": large}
        results = [
            Result("S2", "≤ 1000", "MiB", memory, details=dict(large)),
            Result("pages", "", "ms", slowest, details=stages),
        ]
        if "P7-calm" in plan.wanted:
            try:
                results.append(_light_load(county))
            except Exception:
                yield from _verified(county, results)
                raise
        yield from _verified(county, results)
        if "S1" in plan.wanted:
            yield _idle(county)
        if plan.wanted & {"P7", "overload"}:
            yield from _under_load(county, peak)


def _verified(county: County, results: list[Result]) -> list[Result]:
    """Keep the wanted results, marking them exact if they have no faults and ``verify`` passes."""
    wanted = [result for result in results if result.name in county.plan.wanted]
    passed = bool(wanted) and county.verify()
    for result in wanted:
        result.exact = passed and not result.details.get("wrongly_credited")
    return wanted


def _grow(county: County, volunteers: int, crowd: int) -> Stage:
    """Add volunteers up to this number and run a rush with the newest of them."""
    system, added = county.system, volunteers - len(county.tokens)
    before = county.stored_bytes()
    county.tokens += add_volunteers(system, range(len(county.tokens), volunteers))
    registered = county.stored_bytes()
    rush = run_rush(system, county.tokens[-crowd:])
    peak = rush["check_out"]["completed_per_second"]
    county.plan.say(f"{volunteers:,} volunteers: peak {peak}/s, {rush['memory_mib']} MiB")
    return Stage(
        volunteers=volunteers,
        rush=rush,
        bytes_per_volunteer=(registered - before) // added,
        bytes_per_attendance=(county.stored_bytes() - registered) // crowd,
        pages=_time_pages(system, county.tokens[-crowd:]) if "pages" in county.plan.wanted else {},
    )


def _time_pages(system: Installation, tokens: Sequence[str]) -> dict[str, Latency]:
    """Request each page through nginx, one request at a time, after warming it up."""
    rush, latencies = system.rush, {}
    for pages, visitors in ((_VOLUNTEER_PAGES, tokens), (_ORGANISER_PAGES, [rush.organiser])):
        for title, template in pages.items():
            path = template.format(activity=rush.activity_id, shift=rush.shift_id)
            headers = {"Accept": "text/html", "Accept-Encoding": "gzip"}
            requests = [
                request("GET", path, headers | {"Cookie": f"{cookies.SESSION}={token}"})
                for token in islice(cycle(visitors), _PAGE_REQUESTS)
            ]
            closed_loop(system.port, requests[-4:], 4)
            outcome = closed_loop(system.port, requests, 1, seconds=_PAGE_SECONDS)
            latencies[title] = _summarise(outcome.require(200, path).milliseconds())
    return latencies


def _light_load(county: County) -> Result:
    """Check out one volunteer a second, choosing some who were in neither rush."""
    first = len(county.tokens) // _GROWTH_FACTOR
    tokens = county.tokens[first : first + county.plan.size(40, 5)]
    bring_on_site(county.system, tokens)
    return _time_credits(county, Result("P7-calm", "≤ 100", "ms at p99"), tokens, 1.0)


def _idle(county: County) -> Result:
    shares = county.system.idle_cpu_percent(idle_seconds(county.plan))
    percent = round(sum(shares.values()), 2)
    return Result("S1", "≤ 3", "% of a core", percent, exact=True, details=shares)


def _under_load(county: County, peak: float) -> Iterator[Result]:
    """Check out some of a new shift's volunteers at half of the peak, and the rest above it."""
    rush, wanted = county.system.rush, county.plan.wanted
    steady = min(int(peak / 2 * _HALF_LOAD_SECONDS), len(county.tokens) // 4) * ("P7" in wanted)
    flood = int(peak * OVERLOAD_FACTOR * _OVERLOAD_SECONDS) * ("overload" in wanted)
    tokens = county.tokens[: steady + flood]
    rush.clock.move_to(rush.clock.now() + timedelta(hours=3))  # the earlier shifts are over
    bring_on_site(county.system, tokens)
    if steady:
        result = Result("P7", "≤ 200", "ms at p99")
        yield from _verified(county, [_time_credits(county, result, tokens[:steady], peak / 2)])
    if flood:
        yield from _verified(county, [_overload(county, tokens[steady:], peak)])


def _time_credits(county: County, result: Result, tokens: Sequence[str], rate: float) -> Result:
    """Fill in the time from each check-out response until its journal is committed."""
    system = county.system
    with _watch_credits(county.journals) as credited_at:
        outcome = open_loop(system.port, scans(system.rush, "check-outs", tokens), rate, 64)
        outcome.require(200, f"checking out at {rate:.0f}/s")
        deadline = time.monotonic() + _CREDIT_TIMEOUT_SECONDS
        while len(credited_at) < len(tokens):
            if time.monotonic() > deadline:
                raise RuntimeError(f"{len(tokens) - len(credited_at)} check-outs were not credited")
            time.sleep(0.05)
    delays = [
        max(0.0, credited_at[_volunteer_id(tokens[number])] - answered) * 1000
        for number, answered in outcome.answered.items()
    ]
    result.details = {"rate": round(rate, 1), **_summarise(delays)}
    result.value = result.details["p99"]
    return result


@contextmanager
def _watch_credits(journals: Collection[JsonDict]) -> Iterator[dict[str, float]]:
    """Record when each volunteer's next journal is committed. Polling would load MongoDB more."""
    pipeline: list[JsonDict] = [
        {"$match": {"operationType": "insert", "fullDocument.lines": {"$exists": True}}},
        {"$project": {"fullDocument.volunteer_id": 1}},
    ]
    credited_at: dict[str, float] = {}
    with journals.watch(pipeline, max_await_time_ms=500) as stream:

        def record() -> None:
            if change := stream.try_next():
                credited_at[change["fullDocument"]["volunteer_id"]] = time.perf_counter()

        with _repeating(record, pause=0):
            yield credited_at


@contextmanager
def _repeating(action: Callable[[], None], pause: float) -> Iterator[None]:
    """Repeat an action in a thread during the block, then raise its error, if any."""
    stop = threading.Event()

    def repeat() -> None:
        while not stop.wait(pause):
            action()

    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(repeat)
        try:
            yield
        finally:
            stop.set()
        running.result()


def _overload(county: County, tokens: Sequence[str], peak: float) -> Result:
    """Send each check-out once at a multiple of the peak; the value counts improper responses."""
    system, rate = county.system, peak * OVERLOAD_FACTOR
    _, max_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (max_files, max_files))
    requests = list(scans(system.rush, "check-outs", tokens))  # a code outlasts the flood
    memory = [system.memory_mib().total()]
    with _repeating(lambda: memory.append(system.memory_mib().total()), pause=1):
        outcome = open_loop(system.port, requests, rate, _OVERLOAD_CONNECTIONS)
        memory.append(system.memory_mib().total())
    system.wait_until_quiet()
    memory.append(system.memory_mib().total())
    query = {**JOURNALS, "shift_id": system.rush.shift_id}
    journals = Counter(row["volunteer_id"] for row in county.journals.find(query, ["volunteer_id"]))
    accepted = [_volunteer_id(tokens[number]) for number in outcome.answered]
    refused = _summarise(outcome.milliseconds(*REFUSALS))
    failed = len(tokens) - len(accepted) - refused["count"]
    details = {
        "rate": round(rate, 1),
        "sent": len(tokens),
        "statuses": {str(status): count for status, count in outcome.statuses.items()},
        "accepted": _summarise(outcome.milliseconds(200)),
        "refused": refused,
        "memory_mib_before": round(memory[0]),
        "memory_mib_peak": round(max(memory)),
        "wrongly_credited": sum(journals[volunteer] != 1 for volunteer in accepted),
    }
    county.plan.say(f"overload: {details}")
    improper = failed + outcome.without_retry_after
    return Result("overload", "≤ 0", "improper responses", improper, details=details)


def _summarise(milliseconds: Sequence[float]) -> Latency:
    p99 = percentile(milliseconds, 0.99) if milliseconds else 0.0
    return Latency(count=len(milliseconds), p50=round(middle(milliseconds), 1), p99=round(p99, 1))


def _volunteer_id(token: str) -> str:
    return str(jwt.decode(token, options={"verify_signature": False})["sub"])
