"""Kill, freeze, restart and cut off the hosts of a real cluster during a rush; time the recovery.

    python -m tests.faults.cluster --publish
    python -m tests.faults.cluster --only stalls

Each of three hosts runs a RabbitMQ node, a MongoDB member and every Kindhours process. In each
round, one crowd checks out while another signs up for the next shift and checks in. The fault comes
after a third of the check-outs, and lasts until the round is complete. In a forced stall, the
crowds come when the cut-off host returns. Partitions and stalls need root. A recovery that takes
over 30 seconds fails the run.
"""

import json
import os
import re
import shutil
import signal
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from itertools import chain
from pathlib import Path

import click

from deploy.county.client import Client
from deploy.county.waiting import wait_for
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.network import Network
from deploy.local.processes import Process, raise_open_files_limit
from deploy.local.service_environment import ROOT
from deploy.local.stack import Stack
from deploy.verify.idle import verify_when_idle
from deploy.verify.readers import open_databases
from deploy.verify.verifier import Evidence
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.storage import kernel
from tests.faults import network
from tests.faults.crowds import TIMEOUT_SECONDS, Crowds, Fault, Recovery
from tests.faults.network import SIZE, Cut
from tests.faults.servers import CREDIT_QUEUE, BrokerCluster, ReplicaSet
from tests.faults.stalls import ForcedStall, wait_until_members_catch_up
from tests.support.moments import START
from tests.support.rush import rush_settings

PEOPLE, RUSH = 90, 1_000
STALLS, STALL_PEOPLE = 10, 20
SEQUENCES = 20
MAX_RECOVERY_SECONDS = 30
_SPARE_STALLS = 8
_TOKEN_MINUTES = 30 * 24 * 60  # each round moves the clock by an hour
PAGE = ROOT / "docs/operate/cluster.md"


class Cluster:
    """Three hosts, in network namespaces if this machine allows that, and their visitors."""

    def __init__(self, folder: Path, cleanup: ExitStack) -> None:
        raise_open_files_limit()
        obstacle = network.find_obstacle()
        self.hosts = network.loopback_hosts() if obstacle else network.create_hosts(cleanup)
        self.broker = BrokerCluster(folder, self.hosts, cleanup)
        self.members = ReplicaSet(folder, self.hosts, cleanup)
        self.broker.wait_until_healthy()
        self.members.wait_until_healthy()
        clock, self.stacks = RehearsalClock(folder / "clock.json", START), []
        for number, host in enumerate(self.hosts):
            (folder / host.name).mkdir()
            if self.stacks:
                shutil.copy(self.stacks[0].folder / "secrets.json", folder / host.name)
            settings = {"WORKER_NAME": host.name, "ACCESS_TOKEN_MINUTES": str(_TOKEN_MINUTES)}
            stack = Stack(
                folder / host.name,
                mongo_uri=self.members.uri,
                amqp_uri=self.broker.uri_for(number),
                environment=rush_settings(clock) | settings,
                network=Network(host.address, public_host=host.address),
            )
            with host.entered():
                self.stacks.append(cleanup.enter_context(stack))
        ensure_initial_accounts(self.stacks[0])
        self.databases = open_databases(self.members.uri)
        cleanup.callback(self.databases.hours.client.close)
        self.crowds = Crowds(self.stacks, clock, self.databases)

    def leading_worker(self) -> int:
        """Return the number of the host whose worker publishes the check-outs."""
        activities = self.databases.activities
        return [kernel.is_leader(activities, host.name) for host in self.hosts].index(True)

    def wait_until_all_serve(self) -> None:
        """Wait until each host's web processes are ready and its workers consume every queue."""
        for stack in self.stacks:
            client = Client(stack.public_url, connections=1, patience=TIMEOUT_SECONDS)
            for service in SERVICES:
                client.get(f"/{service}/readyz")
        wait_for(self._do_all_workers_consume, "every host's workers", seconds=TIMEOUT_SECONDS)

    def _do_all_workers_consume(self) -> bool:
        for service in SERVICES:
            workers = kernel.live_workers(self.databases.of(service))
            if sum(worker["broker"] and not worker["held"] for worker in workers) < SIZE:
                return False
        return self.broker.count_consumed_queues() == len(SUBSCRIPTIONS)

    def reconnect_hours_worker(self, number: int) -> None:
        """Start a host's hours worker anew, so that it consumes through that host's own node."""
        with self.stacks[number].without_workers("hours"):
            pass
        wait_for(self._do_all_workers_consume, "the new worker")

    def list_moves(self, number: int, since: datetime) -> list[datetime]:
        """Return the times at which a host's consumer of check-outs has left a stalled node."""
        lines = self.stacks[number].process("hours.worker").log.read_text().splitlines()
        moves = (line for line in lines if "changing node" in line and CREDIT_QUEUE in line)
        times = (datetime.fromisoformat(json.loads(line)["timestamp"]) for line in moves)
        return [moved_at for moved_at in times if moved_at > since]

    def count_restarts(self) -> int:
        return sum(stack.restarts(name) for stack in self.stacks for name in stack.names)

    def verify(self) -> None:
        """Assert that the ledger verifies and each acknowledged check-out was credited once."""
        acknowledged = self.crowds.acknowledged
        verdict, _ = verify_when_idle(self.databases, self.broker.uri, Evidence(acknowledged))
        assert verdict.exact, verdict.findings[:10]
        assert self.crowds.count_journals() == len(set(acknowledged)) == len(acknowledged)


def run_failures(cluster: Cluster, people: int = PEOPLE) -> list[Recovery]:
    """Kill, freeze and restart nodes and workers, then verify the ledger."""
    return _run_rounds(cluster, people, _faults(cluster))


def run_sequences(cluster: Cluster, people: int, count: int) -> list[Recovery]:
    """Freeze, resume and kill the queue's leader ``count`` times, then verify the ledger."""
    sequences = (_leader_faults(cluster.broker, "RabbitMQ", "queue leader") for _ in range(count))
    return _run_rounds(cluster, people, chain.from_iterable(sequences))


def _run_rounds(
    cluster: Cluster, people: int, faults: Iterator[tuple[str, Fault]]
) -> list[Recovery]:
    """Run a round for each fault. Assert that the ledger verifies and no recovery was slow."""
    with cluster.crowds.of(people):
        recoveries = [_echo(cluster.crowds.run_round(*fault)) for fault in faults]
    cluster.verify()
    slow = [recovery for recovery in recoveries if recovery.credited > MAX_RECOVERY_SECONDS]
    assert not slow, slow
    return recoveries


def _faults(cluster: Cluster) -> Iterator[tuple[str, Fault]]:
    yield "None", lambda: None
    yield from _server_faults(cluster.members, "MongoDB", "primary")
    yield from _server_faults(cluster.broker, "RabbitMQ", "queue leader")
    leader = cluster.stacks[cluster.leading_worker()]
    workers = [leader.process(f"{service}.worker") for service in SERVICES]
    yield "The leading host's five workers frozen", partial(_signal, signal.SIGSTOP, *workers)
    yield "The frozen workers resume", partial(_signal, signal.SIGCONT, *workers)


def _server_faults(
    servers: BrokerCluster | ReplicaSet, server: str, role: str
) -> Iterator[tuple[str, Fault]]:
    yield from _leader_faults(servers, server, role)
    for node in servers.nodes:
        servers.wait_until_healthy()
        yield f"{server}: each node restarted in turn (slowest)", partial(_restart, node)
    servers.wait_until_healthy()


def _leader_faults(
    servers: BrokerCluster | ReplicaSet, server: str, role: str
) -> Iterator[tuple[str, Fault]]:
    servers.wait_until_healthy()
    node = servers.nodes[servers.leader()]
    yield f"{server}: {role} frozen", partial(_signal, signal.SIGSTOP, node)
    yield f"{server}: the frozen node resumes", partial(_signal, signal.SIGCONT, node)
    servers.wait_until_healthy()
    node = servers.nodes[servers.leader()]
    yield f"{server}: {role} killed", partial(_signal, signal.SIGKILL, node)
    _restart(node)
    servers.wait_until_healthy()


def _signal(number: signal.Signals, *processes: Process) -> None:
    for process in processes:
        os.killpg(process.pid, number)


def _restart(node: Process) -> None:
    node.end()
    node.start()


def run_partitions(cluster: Cluster, people: int = RUSH) -> list[Recovery]:
    """Cut off the host of each leader in turn, verifying the ledger after each."""
    members, cut_off = cluster.members, partial(_run_partition, cluster)
    elections = members.count_elections()
    with cluster.crowds.of(people):
        assert members.count_elections() == elections, "load alone caused an election"
        primary = members.leader()
        rollbacks = members.count_rollbacks(primary)
        recoveries = [cut_off("The primary's host", members.leader, Cut.BOTH_WAYS)]
        assert members.count_rollbacks(primary) > rollbacks, "all its writes were replicated"
        recoveries += [
            cut_off("The queue leader's host", cluster.broker.leader, Cut.BOTH_WAYS),
            cut_off(
                "One direction: packets to the leading worker's host",
                cluster.leading_worker,
                Cut.INCOMING_PACKETS,
                keeps_role=True,
            ),
            cut_off(
                "One direction: connections to the primary's host",
                members.leader,
                Cut.INCOMING_CONNECTIONS,
            ),
        ]
    cluster.verify()
    return recoveries


def _run_partition(
    cluster: Cluster, label: str, leader: Callable[[], int], cut: Cut, *, keeps_role: bool = False
) -> Recovery:
    """Cut off the leader's host for a round. Unless it ``keeps_role``, another leads afterwards."""
    number, restarts = leader(), cluster.count_restarts()
    host = cluster.hosts[number]
    others = [other for other in cluster.hosts if other != host]
    fault = partial(network.cut_off, host, others, cut)
    recovery = cluster.crowds.run_round(label, fault, oversubscribe=True)

    assert network.count_dropped(host) > 0
    for other in others:
        port, other_port = (cluster.members.ports[cluster.hosts.index(h)] for h in (host, other))
        assert not other.reaches(host, port)
        assert host.reaches(other, other_port) == (cut is Cut.INCOMING_CONNECTIONS)

    network.reconnect(cluster.hosts)
    reconnected = time.monotonic()
    cluster.members.wait_until_healthy()
    cluster.wait_until_all_serve()
    healed = time.monotonic() - reconnected
    recovery = _echo(replace(recovery, healed=healed))
    assert healed <= MAX_RECOVERY_SECONDS, recovery
    cluster.broker.wait_until_healthy()
    assert keeps_role or leader() != number
    assert cluster.count_restarts() == restarts
    cluster.crowds.contest.assert_exactly_full()
    cluster.verify()
    wait_until_members_catch_up(cluster.broker, MAX_RECOVERY_SECONDS)
    return recovery


def run_stalls(cluster: Cluster, count: int = STALLS) -> list[float]:
    """Force stalls in turn. Return the seconds that each took to recover, and verify the ledger."""
    recoveries: list[float] = []
    with cluster.crowds.of(STALL_PEOPLE):
        for _ in range(count + _SPARE_STALLS):
            if seconds := _run_stall(cluster, f"Stall {len(recoveries) + 1}"):
                recoveries.append(seconds)
            if len(recoveries) == count:
                break
    cluster.verify()
    assert len(recoveries) == count, "too few stalls lasted until the worker moved"
    assert max(recoveries) <= MAX_RECOVERY_SECONDS, recoveries
    return recoveries


def _run_stall(cluster: Cluster, label: str) -> float | None:
    """Stall the first host's member of a queue, and let a crowd check out when the host returns.

    Return the seconds from its return until its worker has moved and every check-out is credited.
    Return None if the member caught up first, as after a chance election: that proves nothing.
    """
    cluster.reconnect_hours_worker(0)
    restarts = cluster.count_restarts()
    stall = ForcedStall(cluster.broker, cluster.hosts, 0)
    stall.cut_off()
    returned_at = datetime.now(UTC)
    stall.reconnect()

    outlasted_move = False

    def wait_for_move() -> None:
        nonlocal outlasted_move
        wait_for(
            lambda: bool(cluster.list_moves(0, returned_at)) or not stall.persists(),
            "the stalled worker's move",
        )
        outlasted_move = stall.persists()

    cluster.crowds.run_round(label, wait_for_move)
    assert cluster.count_restarts() == restarts
    assert cluster.crowds.count_journals() == len(cluster.crowds.acknowledged)
    stall.release()
    wait_until_members_catch_up(cluster.broker, MAX_RECOVERY_SECONDS)
    if not outlasted_move:
        click.echo(f"{label}: RabbitMQ ended it before the worker moved, so it does not count")
        return None

    credited = (cluster.crowds.credited_at - returned_at).total_seconds()
    moved = (cluster.list_moves(0, returned_at)[0] - returned_at).total_seconds()
    click.echo(
        f"{datetime.now(UTC):%H:%M:%S} {label}: the worker moved after {moved:.1f} s, "
        f"and all hours were credited after {credited:.1f} s"
    )
    return max(moved, credited)


def run_kill_during_stall(cluster: Cluster) -> Recovery:
    """Kill a node while a member is stalled, so that the queue's leader alone is up to date."""
    with cluster.crowds.of(STALL_PEOPLE):
        for _ in range(_SPARE_STALLS):
            if recovery := _kill_during_stall(cluster):
                break
    cluster.verify()
    assert recovery, "no stall lasted until the kill"
    return recovery


def _kill_during_stall(cluster: Cluster) -> Recovery | None:
    """Run a round with a stall and a kill. Return None if the member caught up before the kill."""
    stall = ForcedStall(cluster.broker, cluster.hosts, 0)
    stall.cut_off()
    stall.reconnect()
    killed: Process | None = None

    def kill_if_stalled() -> None:
        nonlocal killed
        follower = cluster.broker.nodes[stall.find_current_follower()]
        is_stalled = stall.persists()
        stall.release()
        if is_stalled:
            _signal(signal.SIGKILL, follower)
            killed = follower

    recovery = cluster.crowds.run_round("A node killed during a stall", kill_if_stalled)
    if killed:
        _restart(killed)
        cluster.broker.wait_until_healthy()
    wait_until_members_catch_up(cluster.broker, MAX_RECOVERY_SECONDS)
    return _echo(recovery) if killed else None


def format_stalls(recoveries: list[float]) -> str:
    """Return the manual's sentences on the forced stalls."""
    return (
        f"In {len(recoveries)} forced stalls, the worker had moved and every check-out was "
        f"credited {min(recoveries):.0f} to {max(recoveries):.0f} seconds after the host's return."
        f"\n{_describe_run(STALL_PEOPLE, len(recoveries))}"
    )


def format_report(recoveries: list[Recovery], people: int) -> str:
    """Return a Markdown table of the manual."""
    faults = dict.fromkeys(recovery.fault for recovery in recoveries)
    rows = [_format_row([row for row in recoveries if row.fault == fault]) for fault in faults]
    header = ["| Fault | Slowest check-out | All hours credited after |", "|---|--:|--:|"]
    if recoveries[0].healed is not None:
        header = [f"{header[0]} All hosts serve again after |", f"{header[1]}--:|"]
    return "\n".join([*header, *rows, "", _describe_run(people, len(recoveries))])


def _describe_run(people: int, rounds: int) -> str:
    return (
        f"Measured once, on {datetime.now(UTC):%Y-%m-%d}, with {people:,} people in each crowd and "
        f"everything on {len(os.sched_getaffinity(0))} cores "
        f"(load average {os.getloadavg()[1]:.0f}).\n"
        f"All {people * rounds:,} check-outs of these rounds were credited once, "
        "and the checks of `kindhours verify` passed."
    )


def _format_row(rounds: list[Recovery]) -> str:
    check_out, credited = max(row.check_out for row in rounds), max(row.credited for row in rounds)
    healed = "" if rounds[0].healed is None else f" {rounds[0].healed:.1f} s |"
    return f"| {rounds[0].fault} | {check_out:.1f} s | {credited:.1f} s |{healed}"


def _echo(recovery: Recovery) -> Recovery:
    click.echo(f"{datetime.now(UTC):%H:%M:%S} {_format_row([recovery])}")
    return recovery


@click.command(help=__doc__)
@click.option("--people", default=PEOPLE, type=click.IntRange(60), help="A crowd during failures.")
@click.option("--rush", default=RUSH, type=click.IntRange(60), help="A crowd during partitions.")
@click.option("--stalls", default=STALLS, type=click.IntRange(1), help="The stalls to force.")
@click.option("--sequences", default=SEQUENCES, type=click.IntRange(1), help="The leaders to kill.")
@click.option("--only", type=click.Choice(["failures", "sequences", "partitions", "stalls"]))
@click.option("--publish", is_flag=True, help="Write the times to docs/operate/cluster.md.")
def main(
    people: int, rush: int, stalls: int, sequences: int, only: str | None, publish: bool
) -> None:
    if only not in ("failures", "sequences") and (obstacle := network.find_obstacle()):
        raise click.ClickException(f"Only the failures and sequences can run here: {obstacle}")
    parts: dict[str, Callable[[Cluster], str]] = {
        "partitions": lambda cluster: format_report(run_partitions(cluster, rush), rush),
        "stalls": lambda cluster: format_stalls(run_stalls(cluster, stalls)),
        "failures": lambda cluster: format_report(run_failures(cluster, people), people),
        "sequences": lambda cluster: format_report(
            run_sequences(cluster, people, sequences), people
        ),
    }
    folder = Path(tempfile.mkdtemp(prefix="kindhours-cluster-"))
    click.echo(f"Data and logs, kept after a failure: {folder}")
    with ExitStack() as cleanup:
        cluster = Cluster(folder, cleanup)
        for name in [only] if only else parts:
            report = parts[name](cluster)
            click.echo(f"\n{report}\n")
            if publish:
                block = rf"(?s)(?<=<!-- {name} -->\n).*?(?=<!-- end -->)"
                PAGE.write_text(re.sub(block, f"{report}\n", PAGE.read_text(), count=1))
    shutil.rmtree(folder)


if __name__ == "__main__":
    main()
