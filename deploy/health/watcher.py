"""The periodic tasks of ``kindhours watch``."""

import os
from collections.abc import Callable
from datetime import timedelta
from urllib.request import urlopen

import pymongo

from deploy.backup.schedule import Schedule
from deploy.health.probes import PROBES, TIMEOUT_SECONDS, Installation, run_checks
from shared.health import store
from shared.health.checks import export_metrics
from shared.logs import logger

ROUND_SECONDS = 60
_VALID_FOR = timedelta(minutes=5)
_BACKUPS = Schedule()


def check_health(site: Installation) -> None:
    """Run and record the checks, and request ``HEARTBEAT_URL`` if none is at fault."""
    checks = {check.name: check for check in run_checks(site)}
    export_metrics(checks.values())
    with pymongo.timeout(TIMEOUT_SECONDS):
        database = site.database_of(store.SERVICE)
        for probe in PROBES:
            if probe.name in checks:
                store.record(database, checks[probe.name], site.now, _VALID_FOR)
            else:
                store.forget(database, probe.name)
    if faults := [check.name for check in checks.values() if check.is_fault]:
        logger().error("health checks are failing", checks=faults)
    elif url := os.environ.get("HEARTBEAT_URL"):
        urlopen(url, timeout=TIMEOUT_SECONDS).close()  # noqa: S310 - the command checks the scheme


def back_up(site: Installation) -> None:
    """Start the nightly backup if it is due."""
    with pymongo.timeout(TIMEOUT_SECONDS):
        _BACKUPS.advance(site.database_of(store.SERVICE), site.now)


TASKS: list[Callable[[Installation], None]] = [back_up, check_health]
"""Each runs once a round and must return quickly: long work belongs in a child process."""


def run_round(site: Installation) -> None:
    """Run every task, even if an earlier one fails."""
    for task in TASKS:
        try:
            task(site)
        except Exception as error:
            logger().error("task failed", task=task.__name__, reason=type(error).__name__)
