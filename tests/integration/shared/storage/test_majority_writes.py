"""Nothing is published or shown until a majority has it, on a real replica set of three.

``members.cut_off()`` pauses replication and yields a client of the primary alone, so a failover
would undo what it writes. ``database`` is connected as a service is. ``relay.pump()`` publishes
stored events and ``refill`` republishes archived ones; both return a count.
"""

from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any

import pytest
from kombu import Connection
from pymongo.errors import NotPrimaryError

from deploy.admin.refill import refill
from deploy.verify.readers import open_databases
from services.notifications.store import Store as Notifications
from shared.contracts import hours
from shared.ids import new_id
from shared.messaging import topology
from shared.messaging.relay import Relay
from shared.settings import Settings
from shared.storage import kernel, mongo, outbox
from shared.storage.client import PrimaryClient
from shared.storage.indexes import sync_indexes
from shared.storage.mongo import Db, Document
from shared.time.clock import system_clock
from tests.integration.shared.storage.replica_set import Members, three_members

pytestmark = pytest.mark.system

HANDLER = "notifications.tell_volunteer"


@pytest.fixture(scope="module")
def members() -> Iterator[Members]:
    with three_members() as replica_set:
        yield replica_set


@pytest.fixture
def database(members: Members, request: pytest.FixtureRequest) -> Iterator[Db]:
    settings = Settings("hours", members.uri, f"test_{new_id()}", "", "", "")
    db = mongo.connect(settings, snapshot_reads=getattr(request, "param", "service") == "service")
    sync_indexes(db, kernel.INDEXES)
    db["records"].create_indexes([outbox.outbox_index()])
    db["records"].insert_one({"_id": "before", "minutes": 1})
    db.create_collection(outbox.HISTORY)  # a read of an uncommitted collection would wait
    yield db
    db.client.close()


def star_event() -> Document:
    data = {"volunteer_id": "v", "star": 1, "minutes": 6000}
    return {
        "_id": "new",
        "outbox": [outbox.outbox_entry(hours.StarReached, "v", data, at=system_clock())],
    }


def test_an_event_is_published_only_after_a_majority_has_it(
    members: Members, database: Db, amqp_uri: str
) -> None:
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
    relay = Relay(database, ["records"], lambda: Connection(amqp_uri), idle_seconds=0.01)
    with members.cut_off() as primary:
        primary[database.name]["records"].insert_one(star_event())
        assert relay.pump() == 0
    database["records"].insert_one({"_id": "after"})
    assert (relay.pump(), relay.pump()) == (1, 0)


def test_a_refill_uses_only_majority_committed_events(
    members: Members, database: Db, amqp_uri: str
) -> None:
    with Connection(amqp_uri) as connection:
        topology.declare(connection)
    with members.cut_off() as primary:
        primary[database.name][outbox.HISTORY].insert_many(outbox.build_messages([star_event()]))
        assert refill(Connection(amqp_uri), [HANDLER], lambda _: database) == 0


def test_no_mail_is_due_before_it_is_majority_committed(members: Members, database: Db) -> None:
    store, now = Notifications(database), system_clock()
    store.prepare()
    with members.cut_off() as primary:
        primary[database.name]["deliveries"].insert_one(
            {"_id": "new", "state": "waiting", "due_at": now - timedelta(minutes=1)}
        )
        assert not store.deliveries.any_due(now)


READS: dict[str, Callable[[Db], Any]] = {
    "find": lambda database: [row["minutes"] for row in database["records"].find()],
    "find_one": lambda database: [database["records"].find_one({"_id": "before"})["minutes"]],
    "count": lambda database: [database["records"].count_documents({"minutes": 1})],
    "distinct": lambda database: database["records"].distinct("minutes"),
    "aggregate": lambda database: [
        row["_id"] for row in database["records"].aggregate([{"$group": {"_id": "$minutes"}}])
    ],
}


@pytest.mark.parametrize("database", ["service", "command"], indirect=True)
@pytest.mark.parametrize("read", READS.values(), ids=READS)
def test_pages_lists_and_exports_read_majority_committed_data(
    members: Members, database: Db, read: Callable[[Db], Any]
) -> None:
    with members.cut_off() as primary:
        primary[database.name]["records"].update_one({"_id": "before"}, {"$set": {"minutes": 2}})
        assert read(database) == [1]


def test_a_snapshot_includes_the_write_just_confirmed(database: Db) -> None:
    for minutes in range(2, 50):
        database["records"].update_one({"_id": "before"}, {"$set": {"minutes": minutes}})
        assert READS["find"](database) == [minutes]


def test_a_direct_connection_reads_from_no_secondary(members: Members, database: Db) -> None:
    first, second, _ = members.uri.split("/")[2].split(",")
    with PrimaryClient(f"mongodb://{first}/?directConnection=true") as primary:
        assert READS["find"](primary[database.name]) == [1]
    with PrimaryClient(f"mongodb://{second}/?directConnection=true") as secondary:
        for read in READS.values():
            with pytest.raises(NotPrimaryError):
                read(secondary[database.name])


def test_operator_commands_read_majority_committed_data(members: Members, database: Db) -> None:
    """A restore refills the queues from what these commands read."""
    databases = open_databases(members.uri, {"hours": database.name})
    with members.cut_off() as primary:
        primary[database.name]["records"].update_one({"_id": "before"}, {"$set": {"minutes": 2}})
        assert databases.hours["records"].find_one({"_id": "before"})["minutes"] == 1
