"""S11, S12: a rush on one shift, for the working tree and the baseline release in turn."""

import time
from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import TypedDict

from shared.json_types import JsonDict
from tests.benchmarks import releases
from tests.benchmarks.crowd import RushFigures, run_rush
from tests.benchmarks.installation import install
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.releases import BASELINE, CURRENT
from tests.benchmarks.result import Result, middle
from tests.benchmarks.volunteers import add_volunteers
from tests.support.rush import Rush, run_phase

PLACES, APPLICANTS = 50, 200
"""The size of the oversubscribed shift."""
ROSTER_PAGE_ROWS = 100
_MAX_ROUNDS = 2
_SHARE_OF_RUN = 0.3


class SignUpFigures(TypedDict):
    """The figures that are compared with another product's.

    ``admitted`` counts the confirmed places after APPLICANTS applied for PLACES.
    """

    sign_ups: int
    per_second: float
    p99_ms: float
    roster_rows: int
    roster_seconds: float
    admitted: int


class Round(RushFigures):
    """One release's rush. ``faults`` is empty if it passed verification.

    Only a release's first round has ``idle_cpu_percent``.
    """

    release: str
    first_start_memory_mib: float
    idle_cpu_percent: float | None
    faults: list[str]
    comparable: SignUpFigures | None


_COMPARED: dict[str, Callable[[Round], float | None]] = {
    "sign-ups a second": lambda row: row["sign_up"]["per_second"],
    "check-ins a second": lambda row: row["check_in"]["per_second"],
    "check-outs a second": lambda row: row["check_out"]["per_second"],
    "CPU per sign-up, ms": lambda row: row["sign_up"]["cpu_ms"],
    "CPU per check-in, ms": lambda row: row["check_in"]["cpu_ms"],
    "CPU per check-out, ms": lambda row: row["check_out"]["cpu_ms"],
    "idle CPU, % of a core": lambda row: row["idle_cpu_percent"],
    "memory after the first start, MiB": lambda row: row["first_start_memory_mib"],
    "memory after the rush, MiB": lambda row: row["memory_mib"],
}


def idle_seconds(plan: BenchmarkPlan) -> int:
    """Return how long to watch an idle system: a minute, the period of MongoDB's checkpoints."""
    return plan.size(60, 5)


def crowd_size(plan: BenchmarkPlan) -> int:
    return plan.size(3_000, 100)


def measure(plan: BenchmarkPlan) -> list[Result]:
    """Run two rounds of each release, or one if two would take too much of the run.

    The releases take turns to go first, because the machine's speed drifts.
    """
    pairs = min(plan.rounds, _MAX_ROUNDS)
    plan.screen.expect(2 * pairs)
    rounds: list[Round] = []
    errors: list[str] = []
    started = time.monotonic()
    for pair in range(pairs):
        rush_seconds = time.monotonic() - started - 2 * idle_seconds(plan)
        if pair and rush_seconds * pairs > plan.max_seconds * _SHARE_OF_RUN:
            plan.say("no time for a second round; ONLY=rush has no time limit")
            break
        for name in (BASELINE, CURRENT) if pair % 2 else (CURRENT, BASELINE):
            try:
                rounds.append(run_round(plan, name, with_idling=pair == 0))
            except Exception as error:  # the other rounds are still worth reporting
                errors.append(f"a round of {name} failed: {type(error).__name__}: {error}")
                plan.say(errors[-1])
            plan.screen.step()
    plan.shared["rush"] = [row for row in rounds if row["release"] == CURRENT]
    if not plan.shared["rush"]:
        raise RuntimeError(errors[0])
    compared = compare_releases(rounds)
    for title, row in compared.items():
        plan.say(f"{title}: {row[CURRENT]} against {row[BASELINE]} in {BASELINE}: {row['ratio']} ×")
    cpu = Result("S11", "≤ 1 ×", "times", details=compared)
    return [
        _ratio(Result("S12", "", "times"), rounds, "sign_up", "per_second", errors),
        _ratio(cpu, rounds, "check_out", "cpu_ms", errors),
    ]


def compare_releases(rounds: list[Round]) -> dict[str, dict[str, float]]:
    """Return both releases' medians and their ratio, for each figure that both have."""
    compared = {}
    for title, read in _COMPARED.items():
        medians = {}
        for name in (CURRENT, BASELINE):
            values = (read(row) for row in rounds if row["release"] == name)
            medians[name] = round(middle([value for value in values if value is not None]), 2)
        if all(medians.values()):
            compared[title] = medians | {"ratio": round(medians[CURRENT] / medians[BASELINE], 3)}
    return compared


def run_round(plan: BenchmarkPlan, name: str, *, with_idling: bool = False) -> Round:
    """Run one rush on an empty installation of a release, and verify it."""
    with install(releases.prepare(name), plan.parts.log) as system:
        system.wait_until_quiet()
        first_start_mib = round(system.memory_mib().total())
        everyone = add_volunteers(system, range(max(crowd_size(plan), APPLICANTS)))
        tokens = everyone[: crowd_size(plan)]
        figures = run_rush(system, tokens)
        idle_percent = None
        if with_idling:
            idle_percent = round(sum(system.idle_cpu_percent(idle_seconds(plan)).values()), 2)
        comparable = None
        if name == CURRENT:
            comparable = _measure_comparable(system.rush, figures, everyone[:APPLICANTS])
        faults = system.verify()
        sample = tokens[::10]  # verify has checked every journal and balance
        if missing := len(sample) - system.rush.count_credited(sample, timeout=5):
            faults.append(f"{missing} of {len(sample)} volunteers do not see their hours")
    rates = (
        f"{figures[phase]['per_second']:,.0f}" for phase in ("sign_up", "check_in", "check_out")
    )
    plan.say(
        f"{name}: sign-ups, check-ins, check-outs a second: {', '.join(rates)};"
        f" {figures['check_out']['cpu_ms']} ms of CPU per check-out;"
        f" {first_start_mib} MiB after the first start and {figures['memory_mib']} afterwards;"
        f" {'; '.join(faults) or 'verified'}"
    )
    return Round(
        **figures,
        release=name,
        first_start_memory_mib=first_start_mib,
        idle_cpu_percent=idle_percent,
        faults=faults,
        comparable=comparable,
    )


def _measure_comparable(rush: Rush, figures: RushFigures, applicants: list[str]) -> SignUpFigures:
    """Read the roster of the finished rush, then oversubscribe another shift."""
    started = time.perf_counter()
    rows = sum(1 for _ in _read_roster(rush))
    roster_seconds = time.perf_counter() - started
    rush.clock.move_to(rush.clock.now() + timedelta(hours=3))  # the first shift is over
    rush.publish_shift(places=PLACES)
    run_phase(rush.sign_up, applicants)
    return SignUpFigures(
        sign_ups=figures["people"],
        per_second=figures["sign_up"]["per_second"],
        p99_ms=figures["sign_up"]["p99_ms"],
        roster_rows=rows,
        roster_seconds=round(roster_seconds, 3),
        admitted=sum(row["status"] == "accepted" for row in _read_roster(rush)),
    )


def _read_roster(rush: Rush) -> Iterator[JsonDict]:
    path = f"/api/v1/rosters?shift_id={rush.shift_id}&limit={ROSTER_PAGE_ROWS}"
    page = rush.client.get(path, rush.organiser)
    yield from page["items"]
    while page["next_cursor"]:
        page = rush.client.get(f"{path}&cursor={page['next_cursor']}", rush.organiser)
        yield from page["items"]


def _ratio(result: Result, rounds: list[Round], phase: str, key: str, errors: list[str]) -> Result:
    """Fill in the ratio of the working tree's median to the baseline's."""
    ours, baseline = (
        middle([row[phase][key] for row in rounds if row["release"] == name])
        for name in (CURRENT, BASELINE)
    )
    result.rounds, result.note = [dict(row) for row in rounds], "; ".join(errors)
    result.exact = not any(row["faults"] for row in rounds)
    if baseline:
        result.value, result.ours, result.other = round(ours / baseline, 3), ours, baseline
    return result
