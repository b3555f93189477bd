"""Jobs, expiry, leases and rate limits when the clock jumps and returns.

After an implausible jump, the clock guard holds (suspends) jobs until the clock returns or an
administrator confirms the new time. A "fast" clock is one that was far ahead. "The example" is the
fictional data, which is generated on a simulated clock.
"""

import json
from datetime import timedelta
from functools import partial
from importlib import import_module

import pytest
from pymongo import IndexModel

from services.registers.casework.rights_desk.store.throttles import Throttles as DeskThrottles
from services.volunteers.core.accounts.store.throttles import Throttles, TooManyTries
from shared.background.jobs import Job, JobRunner
from shared.contracts.catalogue import SERVICES
from shared.settings import Settings
from shared.storage import clock_guard, leases, revocations
from shared.storage.archives import ArchiveStore
from shared.storage.clock_guard import ClockGuard, is_trusted, save_confirmations
from shared.storage.expiry import ExpiryIndex, delete_expired
from shared.storage.indexes import sync_indexes
from shared.time.clock import create_clock, is_simulated, read_time, system_clock
from tests.support.clock_holds import jump

JUMP = timedelta(days=400)


@pytest.fixture
def database(make_database):
    return make_database("hours")


class Worker:
    """A job runner and its guard, on a clock file."""

    def __init__(self, database, path, *, guard_clock_file=True):
        self._path, self.database = path, database
        self.set_clock(0)
        settings = Settings(
            "hours", "", "", "", "", "", clock_file=str(path), guard_clock_file=guard_clock_file
        )
        self.clock = create_clock(settings)
        self._guard = ClockGuard(
            database, partial(read_time, settings), partial(is_simulated, settings)
        )
        self._guard.check()

    def set_clock(self, days, **marks):
        """Set the clock this many days away from the real time."""
        self._path.write_text(json.dumps({"offset_seconds": days * 86400, **marks}))

    def finishes_job(self, before_reading=lambda: None, **options):
        """Run a job that reads the clock, and return whether it got to its end."""
        times = []

        def work():
            before_reading()
            times.append(self.clock())

        JobRunner(Job("work", 1, work, **options), lambda: True, self._guard).run_once()
        return bool(times)

    def confirm(self, key):
        """Confirm the current time as an administrator would; ``key`` identifies the request."""
        confirmation = {"confirmation_id": key, "time": self.clock().isoformat()}
        save_confirmations(self.database, [confirmation])


@pytest.fixture
def worker(database, tmp_path, monkeypatch):
    monkeypatch.setattr(clock_guard, "_HELD_POLL_SECONDS", 0)
    return Worker(database, tmp_path / "clock.json")


@pytest.mark.parametrize("days", [400, -400])
def test_job_waits_until_the_clock_returns_unless_it_opts_out(worker, days):
    worker.set_clock(days)
    assert not is_trusted(worker.database, worker.clock())  # before the guard has looked
    assert not worker.finishes_job()
    assert worker.finishes_job(on_any_clock=True)
    worker.set_clock(0)
    assert worker.finishes_job()
    assert is_trusted(worker.database, worker.clock())


def test_job_stops_if_the_clock_jumps_during_its_run(worker):
    assert not worker.finishes_job(before_reading=lambda: worker.set_clock(400))


def test_confirmation_counts_once(worker):
    worker.set_clock(400)
    assert not worker.finishes_job()
    worker.confirm("first"), worker.confirm("simultaneous")
    assert worker.finishes_job()
    worker.set_clock(0)
    assert not worker.finishes_job()
    worker.confirm("second")
    assert worker.finishes_job()
    worker.set_clock(400)
    worker.confirm("first")
    assert not worker.finishes_job()


def test_confirmation_before_a_jump_does_not_cover_it(worker):
    worker.confirm("early")
    worker.set_clock(400)
    assert not worker.finishes_job()


def test_simulated_time_is_never_held(database, tmp_path):
    worker = Worker(database, tmp_path / "clock.json", guard_clock_file=False)
    assert worker.finishes_job(before_reading=lambda: worker.set_clock(400))
    assert worker.finishes_job()
    assert is_trusted(database, worker.clock())


def test_guard_takes_over_when_the_example_has_caught_up(worker):
    worker.set_clock(-90, simulated=True)
    assert worker.finishes_job()
    worker.set_clock(400)
    assert not worker.finishes_job()
    worker.set_clock(0)
    assert worker.finishes_job()


@pytest.mark.parametrize("service", SERVICES)
def test_no_index_lets_mongodb_delete_by_its_clock(service):
    indexes = import_module(f"services.{service}.store.format").FORMAT.indexes
    assert [
        collection
        for collection, models in indexes.items()
        if any("expireAfterSeconds" in model.document for model in models)
    ] == []


def test_expiry_index_replaces_a_ttl_index_and_deletes_only_expired_documents(database, clock):
    sync_indexes(database, {"rows": [IndexModel("at", expireAfterSeconds=60)]})
    declared = {"rows": [ExpiryIndex("at", 60)], "for_ever": [ExpiryIndex("at", 10**12)]}
    sync_indexes(database, declared)
    assert "expireAfterSeconds" not in database.rows.index_information()["at_1"]
    rows = [{"_id": age, "at": clock.now - timedelta(seconds=age)} for age in (59, 60)]
    database.rows.insert_many([*rows, {"_id": "none", "at": None}, {"_id": "missing"}])
    delete_expired(database, declared, clock.now)
    assert {*database.rows.distinct("_id")} == {59, "none", "missing"}


def test_archive_outlives_a_fast_clock(database, clock):
    package = {"state": "ready", "expires_at": clock.now + timedelta(days=14)}
    database.archives.insert_one(package)
    jump(clock, database, days=400)
    ArchiveStore(database).clean_up(clock.now)
    assert database.archives.distinct("state") == ["ready"]


def test_lease_written_by_a_fast_clock_is_free(database):
    database.leases.insert_one({"_id": "task", "owner": "dead", "until": system_clock() + JUMP})
    assert leases.acquire(database, "task", "next", 600)
    assert not leases.acquire(database, "task", "third", 600)


def test_rate_limits_set_by_a_fast_clock_block_nobody(make_database, clock):
    sign_ins, desks = Throttles(make_database("volunteers")), DeskThrottles(make_database("hours"))
    sign_ins.count("phone", at=clock.now + JUMP, free_attempts=0)
    with pytest.raises(TooManyTries):
        sign_ins.check("phone", at=clock.now + JUMP)
    sign_ins.check("phone", at=clock.now)
    window = timedelta(minutes=10)
    desks.hit("desk", clock.now + JUMP, window)
    assert not desks.has_hit("desk", clock.now, window)
    assert desks.hit("desk", clock.now, window).hits == 1


def test_revocation_by_a_fast_clock_ends_after_its_usual_time(database, clock):
    before, lifetime = clock.now + JUMP, timedelta(minutes=15)
    times = {"before": before.isoformat(), "until": (before + lifetime).isoformat()}
    revocations.save_revocations(database, [{"volunteer_id": "v1", "session_id": None, **times}])
    revocations.redate_future(database, clock.now)
    assert revocations.load_active(database, clock.now)["v1"][0] == clock.now.timestamp()
    assert revocations.load_active(database, clock.now + lifetime) == {}
