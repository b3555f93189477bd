"""A query or scan returns each record once, even if the record changes while the query runs.

MongoDB releases its view of the data between batches, and on a busy machine within one. A record
whose indexed field changes can then move past the scan's position, in either direction.
"""

import io
import time
from importlib import import_module
from types import SimpleNamespace
from zipfile import ZipFile

import pytest

from deploy.local import keys
from deploy.local.service_environment import ServiceEnvironments
from shared.contracts.catalogue import SERVICES
from shared.exports.archive import ExportFile
from shared.exports.exporter import Exporter
from shared.security.auth import Grant, Identity
from shared.storage import mongo, scans
from shared.storage.mongo import estimate_count
from shared.time.clock import system_clock
from tests.architecture.sources import files, name_of
from tests.integration.backup.backup_helpers import short_snapshot_history


@pytest.fixture(params=SERVICES)
def shifts(request, make_settings, tmp_path, monkeypatch):
    """Five records, on the connection of a service's web application."""
    service, nobody = request.param, dict.fromkeys(SERVICES, "")
    around = ServiceEnvironments(keys.load_or_generate(tmp_path), nobody, nobody, "http://here", {})
    for name, value in around.for_service(service).items():
        monkeypatch.setenv(name, value)
    app = import_module(f"services.{service}.wsgi").create(make_settings(service))
    database = app.extensions["kindhours"].database
    database["samples"].create_index("start")
    database["samples"].insert_many({"_id": name, "start": at} for at, name in enumerate("abcde"))
    yield database["samples"]
    database.drop_collection("samples")  # other tests reuse the database
    database.client.close()


def test_records_that_move_during_a_query_are_neither_repeated_nor_skipped(shifts):
    rows = shifts.find({"start": {"$gte": -9}}, batch_size=2).sort("start")
    first = next(rows)
    shifts.update_one({"_id": "a"}, {"$set": {"start": 9}})
    shifts.update_one({"_id": "e"}, {"$set": {"start": -1}})
    assert [row["_id"] for row in (first, *rows)] == list("abcde")
    assert [row["_id"] for row in shifts.find().sort("start")] == list("ebcda")
    assert estimate_count(shifts) == 5


@pytest.fixture
def samples(make_settings, monkeypatch):
    """Five records, on a worker's connection. Scans load two at a time."""
    monkeypatch.setattr(scans, "_BATCH_SIZE", 2)
    database = mongo.connect(make_settings("hours"))
    database["samples"].create_index("start")
    database["samples"].insert_many({"_id": name, "start": at} for at, name in enumerate("abcde"))
    yield database["samples"]
    database.drop_collection("samples")
    database.client.close()


def export(database, tables):
    """Run a full export, and return the names of its files."""
    county = {"name": "东区", "path": "/county/"}
    context = SimpleNamespace(store=SimpleNamespace(database=database), clock=system_clock)
    exporter = Exporter("hours", tables, {"county": county}.get, {}.get, context)
    by = Identity("0" * 24, "V1", (Grant("coordinator", county["path"]),))
    return ZipFile(io.BytesIO(exporter.run(by, "zh", "county"))).namelist()


def test_a_workers_query_reads_one_snapshot_too(samples):
    test_records_that_move_during_a_query_are_neither_repeated_nor_skipped(samples)


def test_a_scan_visits_moved_records_once_and_omits_those_that_no_longer_match(samples):
    rows = scans.scan(samples, {"start": {"$gte": -9}}, order_by="start")
    first = next(rows)
    for name, start in (("a", 9), ("e", -1), ("c", -10)):
        samples.update_one({"_id": name}, {"$set": {"start": start}})
    samples.delete_one({"_id": "d"})
    assert [(row["_id"], row["start"]) for row in (first, *rows)] == [("a", 0), ("b", 1), ("e", -1)]


def test_all_queries_of_an_export_see_the_same_moment(samples):
    """A merge moves hours from a person who is already exported to one who is not, or back."""

    def read_in_groups(_scope):
        for start in range(5):
            yield from (ExportFile(row["_id"], b"") for row in samples.find({"start": start}))
            samples.update_one({"_id": "a"}, {"$set": {"start": 3}})
            samples.update_one({"_id": "e"}, {"$set": {"start": 0}})
        assert samples.distinct("_id", {"start": 0}) == ["a"]
        assert samples.count_documents({"start": 3}) == 1

    assert export(samples.database, read_in_groups) == list("abcde")
    assert samples.distinct("_id", {"start": 0}) == ["e"]


@pytest.mark.slow
def test_a_full_export_may_outlast_the_snapshot_history(samples, monkeypatch):
    def read_slowly(_scope):
        for row in scans.scan(samples, {}, order_by="start"):
            time.sleep(2)
            samples.update_many({}, {"$inc": {"start": 1}})  # history expires only with writes
            yield ExportFile(row["_id"], b"")

    monkeypatch.setattr(mongo, "_PIN_SECONDS", 1)
    with short_snapshot_history(samples.database.client):
        assert export(samples.database, read_slowly) == list("abcde")


def test_estimates_go_through_one_function():
    """MongoDB refuses to estimate a count in a snapshot."""
    modules = {
        name_of(path)
        for path in files("services", "shared")
        if "estimated_document_count(" in path.read_text()
    }
    assert modules == {"shared/storage/mongo.py"}
