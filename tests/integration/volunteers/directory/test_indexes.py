"""What the office opens first reads what it shows, however many people there are."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from services.volunteers.office.views import count_pending
from services.volunteers.people.store.search import Search
from services.volunteers.people.views import search
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.storage.mongo import Db

AT, PEOPLE = datetime(2026, 1, 1, tzinfo=UTC), 600


@pytest.fixture
def store(make_database: Any) -> Store:
    """Hundreds of people of whom a handful wait for something."""
    own = VolunteerSettings("", identity_keys={1: b"a" * 32}, blind_index_keys={1: b"b" * 32})
    made = Store(make_database("volunteers"), own)
    made.prepare()
    made.people.collection.insert_many(
        {
            "_id": f"{at:024}",
            "number": str(at),
            "name": "王",
            "sort_name": f"wang{at % 7}",
            "sex": "female",
            "phone": None,
            "team_ids": [],
            "organisation_id": "b",
            "organisation_path": "/a/b/",
            "ancestors": ["a", "b"],
            "status": "suspended" if at % 200 == 0 else "active",
            "identity": {
                "kind": "unverified" if at % 150 == 1 else "resident_card",
                "indexes": [at],
            },
            "created_at": AT + timedelta(minutes=at),
        }
        for at in range(PEOPLE)
    )
    return made


def examined(database: Db, work: Any) -> int:
    """How many documents the database reads for it."""
    database.command("profile", 2)
    work()
    database.command("profile", 0)
    rows = database["system.profile"].find({"ns": f"{database.name}.people"})
    return sum(row.get("docsExamined", 0) for row in rows)


def test_the_start_page_reads_who_waits(store: Store) -> None:
    found: dict[str, int] = {}
    read = examined(store.database, lambda: found.update(count_pending(store, ["/a/"], AT)))
    assert (found["suspended"], found["unverified"]) == (3, 4)
    assert read <= 10


def test_the_newest_people_are_read_from_the_newest_on(store: Store) -> None:
    asked = Search(paths=["/a/"], sort="newest", limit=5)
    names: list[Any] = []
    read = examined(store.database, lambda: names.extend(search(asked, store)["items"]))
    assert [one["number"] for one in names] == [str(PEOPLE - 1 - at) for at in range(5)]
    assert read <= 10
