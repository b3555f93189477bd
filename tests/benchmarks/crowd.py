"""The measured phases of a rush: a crowd signs up for one shift, checks in and checks out."""

import json
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TypedDict

from tests.benchmarks.installation import Installation
from tests.benchmarks.load import Outcome, closed_loop, request
from tests.benchmarks.result import percentile
from tests.support.rush import CONNECTIONS, Rush

_ATTEMPTS = 60


class PhaseFigures(TypedDict):
    """One phase. CPU is per person and covers every process until the background work ends.

    ``completed_per_second`` also counts the wait for the last person's hours, if any.
    """

    per_second: float
    completed_per_second: float
    p99_ms: float
    retries: int
    cpu_ms: float
    cpu_ms_by_process: dict[str, float]


class RushFigures(TypedDict):
    people: int
    sign_up: PhaseFigures
    check_in: PhaseFigures
    check_out: PhaseFigures
    memory_mib: float
    memory_mib_by_process: dict[str, float]


def sign_ups(rush: Rush, tokens: Iterable[str]) -> list[bytes]:
    path = f"/api/v1/shifts/{rush.shift_id}/sign-ups"
    return [request("POST", path, _bearer(token), b"{}") for token in tokens]


def scans(rush: Rush, route: str, tokens: Iterable[str]) -> Iterator[bytes]:
    """Yield requests to ``check-ins`` or ``check-outs``, each with the code that is current."""
    for token in tokens:
        yield request("POST", f"/api/v1/{route}", _bearer(token), json.dumps(rush.code()).encode())


def run_rush(system: Installation, tokens: Sequence[str]) -> RushFigures:
    """Take registered volunteers through a new shift. Raises RuntimeError if a request fails."""
    rush = system.rush

    def wait_for_last_credit() -> None:
        deadline = time.monotonic() + 120
        while not rush.minutes(tokens[-1]):
            if time.monotonic() > deadline:
                raise RuntimeError("the last check-out was not credited")
            time.sleep(0.1)

    rush.publish_shift(places=len(tokens))
    system.wait_until_quiet()
    sign_up = _measure_phase(system, sign_ups(rush, tokens))
    check_in = _measure_phase(system, scans(rush, "check-ins", tokens))
    serve(system)
    check_out = _measure_phase(system, scans(rush, "check-outs", tokens), wait_for_last_credit)
    memory = system.memory_mib()
    return RushFigures(
        people=len(tokens),
        sign_up=sign_up,
        check_in=check_in,
        check_out=check_out,
        memory_mib=round(memory.total()),
        memory_mib_by_process={name: round(size, 1) for name, size in memory.items()},
    )


def bring_on_site(system: Installation, tokens: Sequence[str]) -> None:
    """Prepare a new shift in which these volunteers are ready to check out."""
    system.rush.publish_shift(places=len(tokens))
    send_all(system, sign_ups(system.rush, tokens))
    send_all(system, scans(system.rush, "check-ins", tokens))
    serve(system)


def serve(system: Installation) -> None:
    """Advance the clock past the time of service, and let the work that is then due finish."""
    system.rush.serve()
    time.sleep(2)
    system.wait_until_quiet()


def send_all(system: Installation, requests: Iterable[bytes]) -> Outcome:
    outcome = closed_loop(system.port, requests, CONNECTIONS, attempts=_ATTEMPTS)
    if outcome.good != outcome.statuses.total():
        raise RuntimeError(f"the rush got the statuses {dict(outcome.statuses)}")
    return outcome


def _measure_phase(
    system: Installation, requests: Iterable[bytes], finish: Callable[[], None] = lambda: None
) -> PhaseFigures:
    before, started = system.cpu_seconds(), time.perf_counter()
    outcome = send_all(system, requests)
    finish()
    completed = time.perf_counter() - started
    system.wait_until_quiet()
    used, people = system.cpu_seconds() - before, outcome.good
    return PhaseFigures(
        per_second=round(people / outcome.seconds, 1),
        completed_per_second=round(people / completed, 1),
        p99_ms=round(percentile(outcome.milliseconds(), 0.99), 1),
        retries=outcome.retries,
        cpu_ms=round(used.total() / people * 1000, 2),
        cpu_ms_by_process={name: round(cpu / people * 1000, 2) for name, cpu in used.items()},
    )


def _bearer(token: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {token}"}
