"""Kill, freeze and restart the nodes of real clusters during a rush, and time the recovery.

    python -m tests.faults.cluster --publish

Three RabbitMQ nodes and three MongoDB members serve two copies of every Kindhours process. In each
round, one crowd checks out while another signs up for the next shift and checks in. The fault comes
after a third of the check-outs, and a killed or frozen node stays so until the round is complete.
"""

import copy
import os
import re
import shutil
import signal
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path

import click

from deploy.county.client import Client, RequestFailed
from deploy.county.waiting import wait_for
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.processes import Process
from deploy.local.service_environment import ROOT
from deploy.local.stack import Stack
from deploy.verify.idle import are_replicas_current, verify_when_idle
from deploy.verify.readers import open_databases
from deploy.verify.verifier import Evidence
from shared.contracts.catalogue import SERVICES
from shared.storage import kernel
from tests.faults.servers import BrokerCluster, ReplicaSet
from tests.moments import START
from tests.rush import CONNECTIONS, Rush, run_phase, rush_settings

PEOPLE = 150
PAGE = ROOT / "docs/operate/cluster.md"
_TIMEOUT_SECONDS = 120
_ROUND = timedelta(minutes=61)  # a crowd's two-hour shifts must not overlap

Fault = Callable[[], object]


@dataclass(frozen=True)
class Recovery:
    """The seconds that the slowest check-out took, and from the fault until the last credit."""

    fault: str
    check_out: float
    credited: float


class Crowds:
    """Two crowds that take turns at serving, each spread over both copies of Kindhours."""

    def __init__(self, stacks: list[Stack], clock: RehearsalClock, people: int) -> None:
        self.databases = open_databases(stacks[0].run.mongo_uri)
        self.acknowledged: list[str] = []
        self._rush = Rush(stacks[0].url, stacks[0].folder, clock, idempotency_keys=True)
        self._clients = [
            Client(stack.url, connections=CONNECTIONS, patience=_TIMEOUT_SECONDS)
            for stack in stacks
        ]
        tokens, self._resting = self._rush.register(people), self._rush.register(people)
        wait_for(lambda: are_replicas_current(self.databases), "the registrations")
        self._serving = self._publish_shift(tokens)
        run_phase(self._arrive, self._serving)

    def run_round(self, label: str, fault: Fault) -> Recovery:
        """Change shifts, injecting the fault on this thread, which outlives the nodes it starts."""
        self._rush.clock.move_to(self._rush.clock.now() + _ROUND)
        leaving, self._serving = self._serving, self._publish_shift(self._resting)
        self._resting = [token for _, token in leaving]
        due = len(self.acknowledged) + len(leaving) // 3
        with ThreadPoolExecutor(2) as pool:
            arrivals = pool.submit(run_phase, self._arrive, self._serving, CONNECTIONS // 2)
            departures = pool.submit(self._check_out_all, leaving)
            while len(self.acknowledged) < due and not departures.done():
                time.sleep(0.005)
            started = time.monotonic()
            fault()
            slowest, credited_at = departures.result()
            arrivals.result()
        return Recovery(label, slowest, credited_at - started)

    def count_journals(self) -> int:
        return self.databases.hours["journals"].count_documents({"kind": {"$ne": "page"}})

    def _publish_shift(self, tokens: list[str]) -> list[tuple[Rush, str]]:
        self._rush.publish_shift(places=len(tokens))
        drivers = [copy.copy(self._rush) for _ in self._clients]
        for driver, client in zip(drivers, self._clients, strict=True):
            driver.client = client
        return [(drivers[number % len(drivers)], token) for number, token in enumerate(tokens)]

    def _arrive(self, person: tuple[Rush, str]) -> None:
        driver, token = person
        assert driver.sign_up(token)["status"] == "accepted"
        _with_current_code(driver.check_in, token)

    def _check_out_all(self, people: list[tuple[Rush, str]]) -> tuple[float, float]:
        def check_out(person: tuple[Rush, str]) -> None:
            driver, token = person
            self.acknowledged.append(_with_current_code(driver.check_out, token)["attendance_id"])

        phase = run_phase(check_out, people, CONNECTIONS // 2)
        wait_for(
            lambda: self.count_journals() >= len(self.acknowledged),
            "the credits",
            seconds=_TIMEOUT_SECONDS,
        )
        return max(phase.latencies), time.monotonic()


def _with_current_code(send: Callable[[str], dict], token: str) -> dict:
    """Read the screen again if the code expired during the outage, as the volunteer is asked to."""
    try:
        return send(token)
    except RequestFailed as error:
        if "wrong-digits" not in str(error):
            raise
        return send(token)


def _signal(number: signal.Signals, *processes: Process) -> None:
    for process in processes:
        os.killpg(process.pid, number)


def _restart(node: Process) -> None:
    node.end()
    node.start()


def _server_faults(
    cluster: BrokerCluster | ReplicaSet, server: str, role: str
) -> Iterator[tuple[str, Fault]]:
    cluster.wait_until_healthy()
    node = cluster.leader()
    yield f"{server}: {role} frozen", partial(_signal, signal.SIGSTOP, node)
    yield f"{server}: the frozen node resumes", partial(_signal, signal.SIGCONT, node)
    cluster.wait_until_healthy()
    node = cluster.leader()
    yield f"{server}: {role} killed", partial(_signal, signal.SIGKILL, node)
    _restart(node)
    for node in cluster.nodes:
        cluster.wait_until_healthy()
        yield f"{server}: each node restarted in turn (slowest)", partial(_restart, node)
    cluster.wait_until_healthy()


def _faults(
    broker: BrokerCluster, members: ReplicaSet, stacks: list[Stack], crowds: Crowds
) -> Iterator[tuple[str, Fault]]:
    yield "None", lambda: None
    yield from _server_faults(broker, "RabbitMQ", "queue leader")
    yield from _server_faults(members, "MongoDB", "primary")
    activities = crowds.databases.activities
    leader = next(stack for stack in stacks if kernel.is_leader(activities, stack.folder.name))
    workers = [leader.process(f"{service}.worker") for service in SERVICES]
    yield "The leading copy's five workers frozen", partial(_signal, signal.SIGSTOP, *workers)
    yield "The frozen workers resume", partial(_signal, signal.SIGCONT, *workers)


def run(folder: Path, people: int = PEOPLE) -> list[Recovery]:
    """Inject every fault, then assert that each acknowledged check-out was credited once."""
    with ExitStack() as cleanup:
        broker, members = BrokerCluster(folder, cleanup), ReplicaSet(folder, cleanup)
        broker.wait_until_healthy()
        members.wait_until_healthy()
        clock, stacks = RehearsalClock(folder / "clock.json", START), []
        for name in ("first", "second"):
            (folder / name).mkdir()
            if stacks:
                shutil.copy(stacks[0].folder / "secrets.json", folder / name)
            settings = rush_settings(clock) | {"WORKER_NAME": name}
            stack = Stack(
                folder / name, mongo_uri=members.uri, amqp_uri=broker.uri, environment=settings
            )
            stacks.append(cleanup.enter_context(stack))
        ensure_initial_accounts(stacks[0])
        crowds, recoveries = Crowds(stacks, clock, people), []
        for label, fault in _faults(broker, members, stacks, crowds):
            recoveries.append(crowds.run_round(label, fault))
            click.echo(_format_row(recoveries[-1:]))
        evidence = Evidence(crowds.acknowledged)
        verdict, _ = verify_when_idle(crowds.databases, broker.uri, evidence)
        assert verdict.exact, verdict.findings[:10]
        assert crowds.count_journals() == len(set(crowds.acknowledged)) == people * len(recoveries)
        return recoveries


def format_report(recoveries: list[Recovery], people: int) -> str:
    """Return the Markdown table of the manual."""
    faults = dict.fromkeys(recovery.fault for recovery in recoveries)
    rows = [_format_row([row for row in recoveries if row.fault == fault]) for fault in faults]
    summary = (
        f"Measured once, on {datetime.now(UTC):%Y-%m-%d}, with everything on "
        f"{len(os.sched_getaffinity(0))} cores and {people} people in each crowd.\n"
        f"All {people * len(recoveries):,} acknowledged check-outs were credited once, "
        "and the checks of `kindhours verify` passed."
    )
    header = ["| Fault | Slowest check-out | All hours credited after |", "|---|--:|--:|"]
    return "\n".join([*header, *rows, "", summary])


def _format_row(rounds: list[Recovery]) -> str:
    check_out, credited = max(row.check_out for row in rounds), max(row.credited for row in rounds)
    return f"| {rounds[0].fault} | {check_out:.1f} s | {credited:.1f} s |"


@click.command(help=__doc__)
@click.option("--people", default=PEOPLE, type=click.IntRange(60), help="The size of each crowd.")
@click.option("--publish", is_flag=True, help="Write the times to docs/operate/cluster.md.")
def main(people: int, publish: bool) -> None:
    folder = Path(tempfile.mkdtemp(prefix="kindhours-cluster-"))
    click.echo(f"Data and logs, kept after a failure: {folder}")
    report = format_report(run(folder, people), people)
    shutil.rmtree(folder)
    click.echo(f"\n{report}")
    if publish:
        block = r"(?s)(?<=<!-- recovery times -->\n).*(?=<!-- end -->)"
        PAGE.write_text(re.sub(block, f"{report}\n", PAGE.read_text()))


if __name__ == "__main__":
    main()
