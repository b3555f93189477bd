"""Indexes are synchronised with their declarations, whatever existed before."""

from collections.abc import Callable
from typing import Any

import pytest
from pymongo import IndexModel

from shared.storage.indexes import sync_indexes, undeclared
from shared.storage.mongo import Db


@pytest.fixture
def database(make_database: Callable[[str], Db]) -> Db:
    return make_database("volunteers")


def declare_index(keys: Any = "at", **options: Any) -> dict[str, list[IndexModel]]:
    return {"rows": [IndexModel(keys, name="ours", **options)]}


def present(database: Db) -> dict[str, Any]:
    return dict(database["rows"].index_information())


def test_an_index_that_matches_its_declaration_is_untouched(database: Db) -> None:
    indexes = declare_index(
        [("at", 1), ("_id", -1)], partialFilterExpression={"a": {"$exists": True}}
    )
    assert sync_indexes(database, indexes) == ["rows.ours: created"]
    assert sync_indexes(database, indexes) == []


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ({"expireAfterSeconds": 100}, {"expireAfterSeconds": 5}),
        ({"expireAfterSeconds": 100}, {}),
        ({}, {"expireAfterSeconds": 0}),
        ({}, {"unique": True}),
        ({"unique": True}, {}),
        ({"sparse": True}, {"partialFilterExpression": {"at": {"$exists": True}}}),
        ({"keys": [("a", 1), ("b", 1)]}, {"keys": [("b", 1), ("a", 1)]}),
    ],
)
def test_a_changed_option_is_applied(
    database: Db, before: dict[str, Any], after: dict[str, Any]
) -> None:
    database["rows"].insert_one({"at": 1})
    sync_indexes(database, declare_index(**before))
    would = sync_indexes(database, declare_index(**after), dry_run=True)
    assert len(would) == 1
    assert sync_indexes(database, declare_index(**after)) == would
    assert sync_indexes(database, declare_index(**after)) == []
    options = {name: value for name, value in after.items() if name != "keys"}
    assert options.items() <= present(database)["ours"].items()


def test_an_operators_own_index_is_kept_and_reported(database: Db) -> None:
    database["rows"].create_index("color", name="theirs")
    database["others"].create_index("color")
    sync_indexes(database, declare_index())
    assert present(database).keys() == {"_id_", "ours", "theirs"}
    assert "rows.theirs" in undeclared(database, declare_index())
    assert "others.color_1" in undeclared(database, declare_index())


def test_a_declared_index_replaces_an_equal_one_with_another_name(database: Db) -> None:
    database["rows"].create_index("at", name="theirs")
    assert sync_indexes(database, declare_index()) == ["rows.ours: replaces theirs"]
    assert present(database).keys() == {"_id_", "ours"}
