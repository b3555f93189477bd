"""Processes are killed one by one during a simulated season, and the system recovers unaided.

A season is the demo's workload: ``VOLUNTEERS`` people register, sign up and attend activities. One
fault is injected after each ``EVERY`` requests, in ``ROUNDS`` passes over ``FAULTS``. ``PATIENCE``
is how many seconds to wait for recovery.

Afterwards past events are delivered again, mixed with unprocessable ("poison") messages, while
three workers are stopped. The stored data must not change.
"""

import os
from concurrent.futures import ThreadPoolExecutor
from random import Random

import pytest
from rich.console import Console

from deploy.demo.season import simulate_season
from deploy.demo.temporary_stack import DemoStack, open_demo_stack
from deploy.verify.idle import verify_when_idle
from deploy.verify.verifier import Evidence
from tests.faults.injection import (
    Fault,
    freeze,
    inject_all,
    kill,
    kill_before_reply,
    kill_child,
    kill_frozen,
    terminate,
)
from tests.faults.redelivery import redeliver, state_of
from tests.support.moments import START

# ``make faults`` runs the long form: a larger season with repeated random faults.
LONG = os.environ.get("FAULTS") == "long"
VOLUNTEERS, EVERY, ROUNDS = (300, 60, 4) if LONG else (60, 70, 1)
PATIENCE = 180
pytestmark = [pytest.mark.drill] if LONG else []

# In this order each hits its load: registrations, teams, publication, sign-ups, then check-ins.
FAULTS = [
    kill("volunteers.worker"),
    kill_child("volunteers.web"),
    kill_frozen("rabbitmq"),
    kill("activities.worker"),
    kill("mongod"),
    terminate("activities.worker"),
    kill("notifications.worker"),
    kill_child("activities.web"),
    kill_before_reply("hours.worker", "rabbitmq"),
    kill_before_reply("activities.web", "mongod"),
    freeze("hours.worker", 2),
    terminate("hours.worker"),
    kill("nginx"),
]


def rounds() -> list[Fault]:
    """Return the faults: the first round in the listed order, so that each meets its load, and the
    rest shuffled.
    """
    faults = list(FAULTS)
    for number in range(1, ROUNDS):
        faults += Random(number).sample(FAULTS, len(FAULTS))
    return faults


@pytest.mark.timeout(3_000 if LONG else 900)
def test_a_season_survives_every_fault_and_a_full_redelivery() -> None:
    with open_demo_stack(
        VOLUNTEERS, Console(quiet=True), begins=START, patience=PATIENCE
    ) as live_system:
        county, stack = live_system.county, live_system.stack
        amqp_uri = stack.run.amqp_uri
        with ThreadPoolExecutor(1) as load:
            season = load.submit(simulate_season, county)
            struck = inject_all(rounds(), stack, county.client, season, EVERY)
            season.result()
        assert {fault.name for fault in FAULTS} <= set(struck)

        assert _findings(live_system, {}) == []
        assert county.log.contradictions == []

        before = state_of(county.databases)
        poison = redeliver(county.databases, amqp_uri, Random(7))
        for blow in (
            terminate("hours.worker"),
            kill("notifications.worker"),
            kill("activities.worker"),
        ):
            blow.strike(stack)
        assert _findings(live_system, poison) == []
        assert state_of(county.databases) == before


def _findings(live_system: DemoStack, poison: dict[str, list[str]]) -> list[str]:
    """Return the inconsistencies that the verifier finds once the queues are empty."""
    county = live_system.county
    evidence = Evidence(county.log.check_outs, frozenset(county.log.reversed_ids), poison)
    verdict, _ = verify_when_idle(
        county.databases, live_system.stack.run.amqp_uri, evidence, patience=PATIENCE
    )
    return [str(finding) for finding in verdict.findings]
