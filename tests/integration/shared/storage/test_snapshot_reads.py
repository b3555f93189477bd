"""A request's query returns each record once, even if the record changes while the query runs.

MongoDB releases its view of the data between batches, and on a busy machine within one. A record
whose indexed field changes can then move past the scan's position, in either direction.
"""

import io
import time
from importlib import import_module
from zipfile import ZipFile

import pytest

from deploy.local import keys
from deploy.local.service_environment import ServiceEnvironments
from shared.contracts.catalogue import SERVICES
from shared.exports.archive import ExportFile
from shared.exports.exporter import Exporter
from shared.security.auth import Grant, Identity
from shared.storage.mongo import estimate_count
from shared.time.clock import system_clock
from tests.architecture.sources import files, name_of
from tests.integration.backup.test_backup import short_snapshot_history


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


@pytest.mark.system
@pytest.mark.parametrize("shifts", ["hours"], indirect=True)
def test_a_full_export_may_outlast_the_snapshot_history(shifts):
    def read_slowly(_scope):
        for row in shifts.find(batch_size=2):
            time.sleep(2)
            shifts.update_many({}, {"$inc": {"start": 1}})  # history expires only with writes
            yield ExportFile(row["_id"], b"")

    county = {"name": "东区", "path": "/county/"}
    exporter = Exporter(
        "hours", read_slowly, {"county": county}.get, {}.get, shifts.database, system_clock
    )
    by = Identity("0" * 24, "V1", (Grant("coordinator", county["path"]),))
    with short_snapshot_history(shifts.database.client):
        archive = exporter.run(by, "zh", "county")
    assert ZipFile(io.BytesIO(archive)).namelist() == list("abcde")


def test_estimates_go_through_one_function():
    """MongoDB refuses to estimate a count in a snapshot."""
    modules = {
        name_of(path)
        for path in files("services", "shared")
        if "estimated_document_count(" in path.read_text()
    }
    assert modules == {"shared/storage/mongo.py"}
