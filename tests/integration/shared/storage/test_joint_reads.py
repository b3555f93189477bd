"""Several queries in one round trip give what each gives alone."""

import pytest

from shared.storage import joint_reads
from shared.storage.joint_reads import Read, exists, find, read_together
from tests.support.database_commands import count_examined, record_commands


@pytest.fixture
def database(make_database):
    database = make_database("hours")
    database["shifts"].insert_many({"_id": number, "read": number % 3} for number in range(300))
    return database


def test_each_read_keeps_its_own_documents_and_order(database, mongo_uri):
    reads = [
        find("shifts", {"read": 1}, sort=[("_id", -1)], limit=2),
        find("missing", {}),
        find("shifts", {}, {"read": 0}, sort=[("_id", 1)]),
        exists("shifts", {"read": 3}),
        Read("shifts", [{"$count": "shifts"}]),
    ]
    with record_commands(mongo_uri, database.name) as (recorded, commands):
        assert read_together(recorded, reads) == [
            [{"_id": 298, "read": 1}, {"_id": 295, "read": 1}],
            [],
            [{"_id": number} for number in range(300)],
            [],
            [{"shifts": 300}],
        ]
        assert commands.names == ["aggregate"]


def test_each_read_uses_its_index(database):
    reads = [exists("shifts", {"_id": {"$gte": number}}) for number in (100, 200, 250)]
    assert count_examined(database, lambda: read_together(database, reads)).keys == 3


def test_any_number_of_reads_is_answered(database, monkeypatch):
    monkeypatch.setattr(joint_reads, "_MAX_BRANCHES", 2)
    reads = [exists("shifts", {"_id": number}) for number in range(5)]
    assert read_together(database, reads) == [[{"_id": number}] for number in range(5)]
    assert read_together(database, []) == []
