"""Move in and Move out count their records without reading them."""

from datetime import UTC, datetime

from services.activities.core.programme.store import activities
from services.activities.workspace.import_export.store import count_activities
from services.volunteers.core.people.store.indexes import INDEXES
from services.volunteers.imports.import_export import store
from shared.storage.indexes import sync_indexes
from tests.support.database_commands import count_examined

AT = datetime(2026, 1, 1, tzinfo=UTC)
EAST = ["/city/east/"]


def person(number, county="east", **fields):
    return {
        "number": f"{county}{number}",
        "identity": {"indexes": [f"{county}{number}"]},
        "organisation_path": f"/city/{county}/town/",
        "ancestors": ["city", county, f"{county} town"],
        "qualifications": [],
        "service": {"minutes": 60},
        **fields,
    }


def test_only_qualified_merged_and_erased_people_are_read(make_database):
    database = make_database("volunteers")
    sync_indexes(database, {"people": INDEXES})
    earned = [{"name": "first aid"}, {"name": "driver"}]
    unusual = [
        {"qualifications": ["first aid", "driver"]},
        {"qualifications": ["driver"], "earned": earned},
        {"earned": earned, "service": {}},
        {"merged_into": "kept", "qualifications": ["driver"]},
        {"erased_at": AT},
    ]
    database["people"].insert_many(
        person(number, county, **fields)
        for county in ("east", "west")
        for number, fields in enumerate([*unusual, *[{}] * 100])
    )

    def count():
        counts = store.count_records(database, EAST)
        assert (counts.volunteers, counts.minutes) == (103, 102 * 60)
        assert store.count_qualified(database, EAST) == 3

    assert count_examined(database, count).documents <= 2 * len(unusual)
    assert store.count_records(database, ["/"]).volunteers == 206
    assert store.count_records(database, [*EAST, "/city/"]).volunteers == 206
    assert store.count_records(database, []).volunteers == 0


def test_activities_are_counted_from_the_index(make_database):
    database = make_database("activities")
    sync_indexes(database, {"activities": activities.INDEXES})
    held = {"organisation_path": EAST[0], "starts_at": AT}
    uncounted = [
        {"starts_at": None},
        {"voided": {"status": "closed"}},
        {"organisation_path": "/a/"},
    ]
    counted = [{}, {"voided": None}, {"status": "cancelled"}]
    database["activities"].insert_many(held | fields for fields in (*uncounted, *counted))

    def count():
        assert count_activities(database, EAST) == len(counted)

    assert count_examined(database, count).documents == 0
