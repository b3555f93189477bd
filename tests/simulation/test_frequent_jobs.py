"""A job that runs more than once a minute reads no more in a city, while nothing changes."""

from contextlib import ExitStack
from functools import partial

import pytest

from shared.background import moves
from shared.contracts.catalogue import SERVICES
from shared.ids import new_id
from shared.storage.read_cache import cached_reads
from tests.simulation.histories import Simulator
from tests.simulation.system import open_system
from tests.support.county_copies import add_copies
from tests.support.database_commands import count_examined_by_collection
from tests.support.databases import shared_client

pytestmark = pytest.mark.slow

_COUNTIES = 5
_RUNS_TO_SETTLE = 4
# These grow with the kinds of data, and with the workers that have run.
_BOOKKEEPING = ("cache_version", "leases")
_RUNNING_ALERT = {"deadlines.alert.due": {"$exists": True}, "deadlines.alert.met_at": None}


@pytest.fixture
def system(mongo_uri):
    """A county with records of every kind, in databases whose indexes the test may change."""
    names = {service: f"test_{service}_{new_id()}" for service in SERVICES}
    with ExitStack() as stack:
        for name in names.values():
            stack.callback(shared_client(mongo_uri).drop_database, name)
        system = stack.enter_context(open_system(mongo_uri, names))
        Simulator(system).tour(1).bus.settle(all_jobs=True)
        yield system


def run(job):
    with cached_reads():
        job.work()


def count_idle_reads(system):
    """Return the documents that each frequent job examines, by job and collection."""
    counts = {}
    for service in SERVICES:
        system.restart(service)
        frequent = [job for job in system.jobs[service] if job.seconds < 60]
        for job in frequent * _RUNS_TO_SETTLE:
            run(job)
        for job in frequent:
            examined = count_examined_by_collection(system.db.of(service), partial(run, job))
            for collection in examined.keys() - _BOOKKEEPING:
                counts[f"{service}.{job.name}", collection] = examined[collection]
    return counts


def test_no_frequent_job_reads_more_with_more_counties(system, monkeypatch):
    # An organisation has just changed, after which stored paths are checked for an hour.
    monkeypatch.setattr(moves, "_SETTLING_SECONDS", 0)
    in_county = count_idle_reads(system)
    # A confidential case cannot be copied, as its encryption covers its id. So none may be read,
    # unless its danger alert is running.
    key_ids = system.db.registers["data_keys"].distinct("_id", {"_id": {"$regex": "^cases/"}})
    encrypted = {key_id.split("/")[1] for key_id in key_ids}
    alerts = {name: system.db.registers[name].count_documents(_RUNNING_ALERT) for name in encrypted}
    for service, snapshot in system.save().documents.items():
        copied = {name: rows for name, rows in snapshot.items() if name not in encrypted}
        add_copies(system.db.of(service), copied, range(1, _COUNTIES))

    in_city = count_idle_reads(system)

    assert in_county, "the profiler sees the jobs"
    growing = {
        (job, collection): count
        for (job, collection), count in in_city.items()
        if count > alerts.get(collection, in_county.get((job, collection), 0))
    }
    assert growing == {}
