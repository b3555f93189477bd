"""Services, commands and the demo wait for a MongoDB server that has just restarted.

Such a server refuses commands with KeyNotFound for a moment. The tests make a real one do so with
its ``failCommand`` fail point. ``database`` is connected as the demo and ``verify`` are.
"""

from collections.abc import Iterator

import pytest
from pymongo import DeleteOne, InsertOne, UpdateOne
from pymongo.errors import OperationFailure

from deploy.local.mongo import closing_files_at_once
from deploy.verify.readers import open_databases
from shared.ids import new_id
from shared.storage import client
from shared.storage.mongo import Db, transaction
from tests.integration.shared.storage.replica_set import Members, three_members

pytestmark = pytest.mark.system

KEY_NOT_FOUND = 211
UNAUTHORIZED = 13
LIFETIME_EXCEEDED = 290


@pytest.fixture(scope="module")
def members() -> Iterator[Members]:
    with three_members() as replica_set:
        yield replica_set


@pytest.fixture
def database(members: Members) -> Iterator[Db]:
    hours = open_databases(members.uri, {"hours": f"test_{new_id()}"}).hours
    hours["records"].insert_one({"_id": "first", "minutes": 1})
    yield hours
    hours.client.close()
    with members.alone(0) as primary:
        primary.admin.command("configureFailPoint", "failCommand", mode="off")


def refuse(members: Members, command: str, *, times: int = 3, code: int = KEY_NOT_FOUND) -> None:
    refusal = {"failCommands": [command], "errorCode": code}
    with members.alone(0) as primary:
        primary.admin.command(
            "configureFailPoint", "failCommand", mode={"times": times}, data=refusal
        )


def test_a_count_waits_for_the_server(members, database):
    refuse(members, "aggregate")
    assert database["records"].count_documents({}) == 1


def test_a_query_waits_for_the_server(members, database):
    refuse(members, "find")
    assert list(database["records"].find()) == [{"_id": "first", "minutes": 1}]


def test_an_index_waits_for_the_server(members, database):
    refuse(members, "createIndexes")
    database["records"].create_index("minutes")
    assert "minutes_1" in database["records"].index_information()


@pytest.mark.parametrize("command", ["insert", "update", "delete"])
def test_each_write_of_a_bulk_is_applied_once(members, database, command):
    refuse(members, command)
    database["records"].bulk_write(
        [
            InsertOne({"_id": "second", "minutes": 1}),
            UpdateOne({"_id": "second"}, {"$inc": {"minutes": 1}}),
            DeleteOne({"_id": "first"}),
        ]
    )
    assert list(database["records"].find()) == [{"_id": "second", "minutes": 2}]


@pytest.mark.parametrize("command", ["update", "insert", "commitTransaction"])
def test_a_transaction_is_applied_once(members, database, command):
    def work(session):
        database["records"].update_one({"_id": "first"}, {"$inc": {"minutes": 1}}, session=session)
        database["records"].insert_one({"_id": "second", "minutes": 5}, session=session)

    refuse(members, command)
    transaction(database, work)
    assert [record["minutes"] for record in database["records"].find()] == [2, 5]


def test_a_first_migration_restores_the_settings_of_a_restarted_server(members):
    with closing_files_at_once(members.uri):
        refuse(members, "setParameter")
    with members.alone(0) as primary:
        reply = primary.admin.command("getParameter", wiredTigerEngineRuntimeConfig=1)
    assert "close_idle_time=45" in reply["wiredTigerEngineRuntimeConfig"]


def test_the_wait_is_limited(members, database, monkeypatch):
    monkeypatch.setattr(client, "RETRY_TIMEOUT_SECONDS", 0.2)
    refuse(members, "find", times=1_000)
    with pytest.raises(OperationFailure, match="KeyNotFound"):
        database["records"].find_one()


def test_another_refusal_is_not_repeated(members, database):
    refuse(members, "find", times=1, code=UNAUTHORIZED)
    with pytest.raises(OperationFailure, match="Unauthorized"):
        database["records"].find_one()


def test_a_commit_that_outlasts_the_transactions_lifetime_is_no_refusal(members, database):
    """On a slow disk, the server commits, and then interrupts the wait for the majority."""
    interrupted = {"code": LIFETIME_EXCEEDED, "errmsg": "operation was interrupted"}
    failure = {"failCommands": ["commitTransaction"], "writeConcernError": interrupted}
    with members.alone(0) as primary:
        primary.admin.command("configureFailPoint", "failCommand", mode={"times": 1}, data=failure)

    def add_minute(session):
        database["records"].update_one({}, {"$inc": {"minutes": 1}}, session=session)

    transaction(database, add_minute)

    assert database["records"].find_one()["minutes"] == 2
