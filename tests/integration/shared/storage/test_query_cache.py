"""The tests' query cache answers a repeated query, and always with the server's present data."""

import subprocess
import sys
from datetime import timedelta
from threading import Thread

import pytest
from pymongo import monitoring
from pymongo.errors import OperationFailure

from shared.settings import Settings
from shared.storage.mongo import connect, one_snapshot, transaction
from tests import query_cache
from tests.contexts import NOW
from tests.database_commands import record_commands
from tests.databases import borrowed_database, restore, take_snapshot


@pytest.fixture
def database(mongo_uri):
    with borrowed_database(mongo_uri, "cache") as name:
        database = connect(Settings("hours", mongo_uri, name, "", "", ""))
        restore(database, {})
        database["notes"].insert_one({"_id": "a", "text": "first"})
        yield database
        database.client.close()
    query_cache.resume()


@pytest.fixture
def sent(monkeypatch):
    """The names of the commands that reach the server."""
    names = []
    started = query_cache.versions.started

    def record(event: monitoring.CommandStartedEvent):
        names.append(event.command_name)
        started(event)

    monkeypatch.setattr(query_cache.versions, "started", record)
    return names


def read_texts(database):
    """Read the notes in each way that the cache serves."""
    notes = database["notes"]
    texts = [row["text"] for row in notes.find(sort=[("text", 1)])]
    joined = database["other"].aggregate([{"$unionWith": "notes"}, {"$sort": {"text": 1}}])
    assert [row["text"] for row in joined] == texts
    assert notes.distinct("text") == texts
    assert notes.count_documents({}) == len(texts)
    return texts


def change_text(database, session=None):
    database["notes"].update_one({}, {"$set": {"text": "second"}}, session=session)


def change_on_another_thread(database):
    thread = Thread(target=change_text, args=(database,))
    thread.start()
    thread.join()


def change_in_another_process(database):
    host, port = database.client.address
    script = f"""import pymongo
notes = pymongo.MongoClient("mongodb://{host}:{port}")["{database.name}"]["notes"]
notes.update_one({{}}, {{"$set": {{"text": "second"}}}})"""
    subprocess.run([sys.executable, "-c", script], check=True)


def change_by_pipeline(database):
    database["notes"].aggregate([{"$set": {"text": "second"}}, {"$merge": "notes"}])


def test_a_repeated_query_does_not_reach_the_server(database, sent):
    read_texts(database)
    assert sent == ["find", "aggregate", "distinct", "aggregate"]
    database["notes"].find_one({"_id": "a"})["text"] = "changed by the caller"
    sent.clear()
    assert read_texts(database) == ["first"]
    assert database["notes"].find_one({"_id": "a"})["text"] == "first"
    assert sent == []


@pytest.mark.parametrize(
    "change",
    [
        change_text,
        change_on_another_thread,
        change_in_another_process,
        change_by_pipeline,
        lambda database: transaction(database, lambda session: change_text(database, session)),
    ],
)
def test_every_kind_of_write_is_seen(database, change):
    assert read_texts(database) == ["first"]
    change(database)
    assert read_texts(database) == ["second"]


def test_replies_outlast_a_reset_to_the_same_documents(database, sent):
    snapshot = take_snapshot(database)
    restore(database, snapshot)
    read_texts(database)
    change_text(database)
    restore(database, snapshot)
    sent.clear()
    assert read_texts(database) == ["first"]
    assert sent == []


def test_a_dropped_collection_leaves_no_reply_for_the_next_reset(database):
    snapshot = take_snapshot(database)
    restore(database, snapshot)
    database["notes"].drop()
    assert read_texts(database) == []
    restore(database, snapshot)
    assert read_texts(database) == ["first"]


def test_a_transaction_sees_its_own_writes_and_not_those_of_others(database):
    def read(session=None):
        return database["notes"].find_one({}, session=session)["text"]

    with database.client.start_session() as session, session.start_transaction():
        assert (read(), read(session)) == ("first", "first")
        change_text(database, session)
        assert (read(), read(session)) == ("first", "second")
        session.abort_transaction()
    with database.client.start_session() as session, session.start_transaction():
        assert read(session) == "first"
        change_text(database)
        assert (read(), read(session)) == ("second", "first")


def test_a_pinned_snapshot_does_not_see_a_later_write(database):
    with one_snapshot(database):
        change_text(database)
        assert read_texts(database) == ["first"]
    assert read_texts(database) == ["second"]


def test_only_an_empty_collection_answers_for_other_times(database, sent):
    def delete_due(days):
        due = {"until": {"$lte": NOW + timedelta(days=days)}}
        return database["previews"].delete_many(due).deleted_count

    assert (delete_due(0), delete_due(2)) == (0, 0)
    assert sent == ["delete"]
    database["previews"].insert_one({"until": NOW + timedelta(days=1)})
    assert (delete_due(0), delete_due(2)) == (0, 1)
    with pytest.raises(OperationFailure, match="unknown operator"):
        database["other"].find_one({"until": {"$before": NOW}})


def test_a_client_that_counts_its_commands_sends_them_all(database, mongo_uri):
    with record_commands(mongo_uri, database.name) as (counted, commands):
        for _ in range(2):
            counted["notes"].find_one({})
        assert commands.names == ["find", "find"]
