"""The office's first pages read only the documents they show, however many volunteers exist."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from services.volunteers.core.people.domain.search import Search
from services.volunteers.core.people.views import search
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.storage.mongo import Db, without_snapshots
from tests.support.database_commands import start_profiling

AT, PEOPLE = datetime(2026, 1, 1, tzinfo=UTC), 600


@pytest.fixture
def store(make_database: Any) -> Store:
    """A store with hundreds of volunteers, a few of them suspended or unverified."""
    service_settings = VolunteerSettings(
        "", identity_keys={1: b"a" * 32}, blind_index_keys={1: b"b" * 32}
    )
    store = Store(make_database("volunteers"), service_settings)
    store.prepare()
    store.people.collection.insert_many(
        {
            "_id": f"{index:024}",
            "number": str(index),
            "name": "王",
            "sort_name": f"wang{index % 7}",
            "sex": "female",
            "phone": None,
            "team_ids": [],
            "organisation_id": "b",
            "organisation_path": "/a/b/",
            "ancestors": ["a", "b"],
            "status": "suspended" if index % 200 == 0 else "active",
            "identity": {
                "kind": "unverified" if index % 150 == 1 else "resident_card",
                "indexes": [index],
            },
            "created_at": AT + timedelta(minutes=index),
        }
        for index in range(PEOPLE)
    )
    return store


def examined(database: Db, work: Any) -> int:
    """Return how many documents MongoDB examines while ``work`` runs."""
    start_profiling(database)
    work()
    database.command("profile", 0)
    rows = without_snapshots(database)["system.profile"].find({"ns": f"{database.name}.people"})
    return sum(row.get("docsExamined", 0) for row in rows)


def test_start_page_examines_only_pending_volunteers(store: Store) -> None:
    query = Search(paths=["/a/"], status="active", unverified=True, limit=4)
    rows: list[Any] = []
    read = examined(store.database, lambda: rows.extend(store.people.search(query)[0]))
    assert len(rows) == 4
    assert read <= 10


def test_finding_merged_records_examines_nobody_else(store: Store) -> None:
    merged = {"status": "left", "merged_into": f"{1:024}"}
    store.people.collection.update_one({"number": "2"}, {"$set": merged})
    assert store.merges.merged_ids() == [f"{2:024}"]
    assert examined(store.database, store.merges.merged_ids) == 1


def test_newest_first_list_examines_only_its_page(store: Store) -> None:
    query = Search(paths=["/a/"], sort="newest", limit=5)
    rows: list[Any] = []
    read = examined(store.database, lambda: rows.extend(search(query, store)["items"]))
    assert [row["number"] for row in rows] == [str(PEOPLE - 1 - index) for index in range(5)]
    assert read <= 10
