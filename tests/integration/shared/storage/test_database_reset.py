"""The tests' own reset of a database must notice every write, however it was made."""

import subprocess
import sys

import pytest
from bson import Timestamp
from pymongo import InsertOne

from shared.ids import new_id
from shared.storage.mongo import transaction
from tests.support.database_commands import count_examined
from tests.support.databases import build_once, restore, shared_client, take_snapshot
from tests.support.oplog import OplogReader

_INSERT = "import pymongo, sys; pymongo.MongoClient(sys.argv[1])[sys.argv[2]].notes.insert_one({})"


@pytest.fixture
def database(mongo_uri):
    """A database with one person, no notes and the cache token that a reset adds."""
    client = shared_client(mongo_uri)
    database = client[f"test_reset_{new_id()}"]
    database.people.insert_one({"_id": "Li"})
    database.create_collection("notes")
    restore(database, take_snapshot(database))
    yield database
    client.drop_database(database.name)


def _write_in_transaction(database, _):
    def work(session):
        database.notes.insert_one({}, session=session)
        database.people.delete_many({}, session=session)

    transaction(database, work)


WRITES = {
    "insert": lambda database, _: database.notes.insert_one({}),
    "batch": lambda database, _: database.notes.insert_many([{}, {}, {}]),
    "update": lambda database, _: database.people.update_one({}, {"$set": {"age": 40}}),
    "delete": lambda database, _: database.people.delete_many({}),
    "new collection": lambda database, _: database.teams.insert_one({}),
    "client's bulk write": lambda database, _: database.client.bulk_write(
        [InsertOne({}, namespace=f"{database.name}.notes")]
    ),
    "transaction": _write_in_transaction,
    "$merge": lambda database, _: database.people.aggregate([{"$merge": "notes"}]),
    "$out": lambda database, _: database.people.aggregate([{"$out": "notes"}]),
    "rename": lambda database, _: database.people.rename("notes", dropTarget=True),
    "drop": lambda database, _: database.people.drop(),
    "drop the database": lambda database, _: database.client.drop_database(database.name),
    "another process": lambda database, mongo_uri: subprocess.run(
        [sys.executable, "-c", _INSERT, mongo_uri, database.name], check=True
    ),
}


@pytest.mark.parametrize("kind", WRITES)
def test_a_reset_undoes_every_kind_of_write(database, mongo_uri, kind):
    snapshot = take_snapshot(database)
    restore(database, snapshot)
    WRITES[kind](database, mongo_uri)
    assert take_snapshot(database) != snapshot
    restore(database, snapshot)
    assert take_snapshot(database) == snapshot


def test_a_reset_leaves_unwritten_collections_alone(database):
    snapshot = take_snapshot(database)
    restore(database, snapshot)
    assert count_examined(database, lambda: restore(database, snapshot)).documents == 0
    database.notes.insert_one({})
    assert count_examined(database, lambda: restore(database, snapshot)).documents > 0


def test_a_reset_to_another_snapshot_needs_no_write_in_between(database):
    snapshot = take_snapshot(database)
    for target, people in ((snapshot, ["Li"]), ({}, []), (snapshot, ["Li"])):
        restore(database, target)
        assert database.people.distinct("_id") == people


def test_the_reader_reports_entries_that_the_server_no_longer_has(database):
    reader = OplogReader()
    assert not reader.catch_up(database.client)
    assert reader.catch_up(database.client)
    reader.position = Timestamp(1, 1)
    assert not reader.catch_up(database.client)


def test_records_are_built_once_for_the_same_documents_whatever_the_cache_tokens(database):
    builds = []

    def build():
        builds.append(database.notes.insert_one({}).inserted_id)

    for person in ("Li", "Li", "Wang"):
        restore(database, {})
        database.people.insert_one({"_id": person})
        database.cache_version.insert_one({"token": new_id()})
        build_once(database, database.name, build)
        assert database.notes.distinct("_id") == builds[-1:]
    assert len(builds) == 2
