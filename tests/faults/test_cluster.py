"""Failover on a real cluster of three hosts. Only ``make faults`` runs it, as it takes minutes.

The functions of ``tests.faults.cluster`` inject faults while volunteers check out. They assert
that each acknowledged check-out is credited once, and return one recovery for each round.
"""

import os
from contextlib import ExitStack

import click
import pytest

from tests.faults import network
from tests.faults.cluster import (
    MAX_RECOVERY_SECONDS,
    PEOPLE,
    RUSH,
    Cluster,
    format_report,
    format_stalls,
    run_failures,
    run_kill_during_stall,
    run_partitions,
    run_stalls,
)

pytestmark = [
    pytest.mark.drill,
    pytest.mark.skipif(os.environ.get("FAULTS") != "long", reason="run by `make faults`"),
    pytest.mark.timeout(1_800),
]


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with ExitStack() as cleanup:
        yield Cluster(tmp_path_factory.mktemp("cluster"), cleanup)


def test_check_outs_and_places_stay_exact_when_a_host_is_cut_off(request, capsys):
    if obstacle := network.find_obstacle():
        pytest.skip(obstacle)
    recoveries = run_partitions(request.getfixturevalue("cluster"))
    # The primary's host, the queue leader's host, and two cuts in one direction.
    assert len(recoveries) == 4
    with capsys.disabled():
        click.echo(f"\n{format_report(recoveries, RUSH)}")


def test_a_worker_leaves_a_node_that_stalls_after_a_partition(request, capsys):
    if obstacle := network.find_obstacle():
        pytest.skip(obstacle)
    recoveries = run_stalls(request.getfixturevalue("cluster"), count=1)
    assert recoveries[0] <= MAX_RECOVERY_SECONDS
    with capsys.disabled():
        click.echo(f"\n{format_stalls(recoveries)}")


def test_events_flow_when_a_node_is_killed_while_another_has_stalled(request):
    if obstacle := network.find_obstacle():
        pytest.skip(obstacle)
    recovery = run_kill_during_stall(request.getfixturevalue("cluster"))
    assert recovery.credited <= MAX_RECOVERY_SECONDS


def test_every_acknowledged_check_out_is_credited_once(cluster, capsys):
    recoveries = run_failures(cluster)
    # One round without a fault, six for MongoDB, six for RabbitMQ and two for frozen workers.
    assert len(recoveries) == 15
    with capsys.disabled():
        click.echo(f"\n{format_report(recoveries, PEOPLE)}")
