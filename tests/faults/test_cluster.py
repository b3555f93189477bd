"""Failover on a real cluster of three hosts. Only ``make faults`` runs it, as it takes minutes.

Both functions of ``tests.faults.cluster`` inject faults while volunteers check out. They assert
that each acknowledged check-out is credited once, and return one recovery record for each round.
"""

import os
from contextlib import ExitStack

import click
import pytest

from tests.faults import network
from tests.faults.cluster import PEOPLE, RUSH, Cluster, format_report, run_failures, run_partitions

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


def test_every_acknowledged_check_out_is_credited_once(cluster, capsys):
    recoveries = run_failures(cluster)
    # One round without a fault, six for MongoDB, six for RabbitMQ and two for frozen workers.
    assert len(recoveries) == 15
    with capsys.disabled():
        click.echo(f"\n{format_report(recoveries, PEOPLE)}")
