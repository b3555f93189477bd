"""Where no watcher runs, `kindhours run` records the services' faults for the API."""

from collections import defaultdict

from deploy.local.service_checks import record_faults
from shared.contracts.catalogue import SERVICES
from shared.health import store
from shared.time.clock import system_clock


def test_every_service_without_a_worker_is_recorded_as_failing(make_database):
    database = make_database("hours")
    record_faults(defaultdict(lambda: database))
    checks = store.load(database, system_clock())
    assert {check.name for check in checks if check.status == "failing"} == set(SERVICES)
