"""The load on a cluster: crowds of volunteers behind a load balancer."""

import copy
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial

from deploy.county.client import Client, RequestFailed, Response
from deploy.county.waiting import wait_for
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.stack import Stack
from deploy.verify.idle import are_replicas_current
from deploy.verify.readers import Databases
from tests.support.rush import CONNECTIONS, Rush, run_phase

TIMEOUT_SECONDS = 120
APPLICANTS, PLACES = 60, 20
_ROUND = timedelta(minutes=61)  # a crowd's two-hour shifts must not overlap
_AVOID_SECONDS = 10

Fault = Callable[[], object]


@dataclass(frozen=True)
class Recovery:
    """The seconds that the slowest check-out took, and from the fault until the last credit.

    For a partition, ``healed`` counts from its end until every host serves again.
    """

    fault: str
    check_out: float
    credited: float
    healed: float | None = None


class LoadBalancer(Client):
    """A client that sends each attempt to the least busy host, as nginx's ``least_conn`` does.

    A host that fails is avoided for ten seconds, so the retry goes to another.
    """

    def __init__(self, urls: list[str]) -> None:
        super().__init__(urls[0], connections=1, patience=TIMEOUT_SECONDS)
        self._busy = {Client(url, connections=2 * CONNECTIONS): 0 for url in urls}
        self._avoided_until = dict.fromkeys(self._busy, 0.0)
        self._choosing = threading.Lock()

    def _send_once(
        self, method: str, path: str, data: bytes | None, headers: Mapping[str, str]
    ) -> tuple[Response | None, str]:
        with self._choosing:
            now = time.monotonic()
            host = min(self._busy, key=lambda h: (max(now, self._avoided_until[h]), self._busy[h]))
            self._busy[host] += 1
        response, error = host._send_once(method, path, data, headers)
        with self._choosing:
            self._busy[host] -= 1
            if response is None or response.status >= 500:
                self._avoided_until[host] = time.monotonic() + _AVOID_SECONDS
        return response, error


class Crowds:
    """Two crowds that take turns at serving. ``acknowledged`` lists their check-outs.

    ``credited_at`` is when the last round's check-outs had all been credited.
    """

    def __init__(self, stacks: list[Stack], clock: RehearsalClock, databases: Databases) -> None:
        self.acknowledged: list[str] = []
        self._databases = databases
        self._rush = Rush(stacks[0].public_url, stacks[0].folder, clock, idempotency_keys=True)
        self._rush.client = LoadBalancer([stack.public_url for stack in stacks])

    @contextmanager
    def of(self, people: int) -> Iterator[None]:
        """Register two crowds of this size and check one in. Nobody is on duty afterwards."""
        self._serving, self._resting = self._register(people), self._register(people)
        self._shift = self._publish_shift(people)
        run_phase(partial(_arrive, self._shift), self._serving)
        yield
        self._rush.serve()
        self._check_out_all(self._shift, self._serving)

    def run_round(self, label: str, fault: Fault, *, oversubscribe: bool = False) -> Recovery:
        """Change shifts, injecting the fault on this thread, which outlives the nodes it starts.

        With ``oversubscribe``, a third crowd competes for a small shift, kept as ``contest``.
        """
        self._rush.clock.move_to(self._rush.clock.now() + _ROUND)
        if oversubscribe:
            applicants = self._register(APPLICANTS)
            self.contest = Contest(applicants, self._publish_shift(PLACES), self._databases)
        ending, self._shift = self._shift, self._publish_shift(len(self._resting))
        self._serving, self._resting = self._resting, self._serving
        due = len(self.acknowledged) + len(self._resting) // 3
        with ThreadPoolExecutor(2) as pool:
            arrive = partial(_arrive, self._shift)
            arrivals = pool.submit(run_phase, arrive, self._serving, CONNECTIONS // 2)
            departures = pool.submit(self._check_out_all, ending, self._resting)
            while len(self.acknowledged) < due and not departures.done():
                time.sleep(0.005)
            started = time.monotonic()
            fault()
            if oversubscribe:
                self.contest.apply()
            slowest, credited_at = departures.result()
            arrivals.result()
        return Recovery(label, slowest, credited_at - started)

    def count_journals(self) -> int:
        return self._databases.hours["journals"].count_documents({"kind": {"$ne": "page"}})

    def _register(self, people: int) -> list[str]:
        tokens = self._rush.register(people)
        wait_for(lambda: are_replicas_current(self._databases), "the registrations", seconds=240)
        return tokens

    def _publish_shift(self, places: int) -> Rush:
        self._rush.publish_shift(places)
        return copy.copy(self._rush)

    def _check_out_all(self, shift: Rush, tokens: list[str]) -> tuple[float, float]:
        def check_out(token: str) -> None:
            self.acknowledged.append(_with_current_code(shift.check_out, token)["attendance_id"])

        phase = run_phase(check_out, tokens, CONNECTIONS // 2)
        wait_for(
            lambda: self.count_journals() >= len(self.acknowledged),
            "the credits",
            seconds=TIMEOUT_SECONDS,
        )
        self.credited_at = datetime.now(UTC)
        return max(phase.latencies), time.monotonic()


class Contest:
    """A shift with three applicants for each place."""

    def __init__(self, tokens: list[str], shift: Rush, databases: Databases) -> None:
        self._tokens, self._shift, self._databases = tokens, shift, databases
        self._promised: set[str] = set()

    def apply(self) -> None:
        run_phase(self._apply, self._tokens, CONNECTIONS // 2)

    def assert_exactly_full(self) -> None:
        """Assert that the places went to those who were told so, and to nobody else."""
        accepted = {"shift_id": self._shift.shift_id, "status": "accepted"}
        assert (
            set(self._databases.activities["sign_ups"].distinct("_id", accepted)) == self._promised
        )
        assert len(self._promised) == PLACES

    def _apply(self, token: str) -> None:
        sign_up = self._shift.sign_up(token)
        if sign_up["status"] == "accepted":
            self._promised.add(sign_up["sign_up_id"])


def _arrive(shift: Rush, token: str) -> None:
    assert shift.sign_up(token)["status"] == "accepted"
    _with_current_code(shift.check_in, token)


def _with_current_code(send: Callable[[str], dict], token: str) -> dict:
    """Read the screen again if the code expired during the outage, as the volunteer is asked to."""
    try:
        return send(token)
    except RequestFailed as error:
        if "wrong-digits" not in str(error):
            raise
        return send(token)
