"""Failover on real clusters. Only ``make faults`` runs it, as it takes about five minutes.

``cluster.run`` kills, freezes and restarts RabbitMQ and MongoDB nodes while volunteers check out.
It asserts that each acknowledged check-out is credited once, and returns one recovery record for
each round.
"""

import os

import click
import pytest

from tests.faults import cluster


@pytest.mark.skipif(os.environ.get("FAULTS") != "long", reason="run by `make faults`")
@pytest.mark.timeout(1_800)
def test_every_acknowledged_check_out_is_credited_once(tmp_path, capsys):
    recoveries = cluster.run(tmp_path)  # verifies the ledger
    # One round without a fault, six for RabbitMQ, six for MongoDB and two for frozen workers.
    assert len(recoveries) == 15
    with capsys.disabled():
        click.echo(f"\n{cluster.format_report(recoveries, cluster.PEOPLE)}")
