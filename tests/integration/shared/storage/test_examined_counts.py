"""The tests' count of examined documents must not depend on what ran earlier in the database."""

import pytest

from tests.support.database_commands import count_examined, count_examined_by_collection


@pytest.mark.parametrize(
    "count",
    [
        lambda database, work: count_examined(database, work).documents,
        lambda database, work: count_examined_by_collection(database, work).total(),
    ],
    ids=["in all", "by collection"],
)
def test_a_plan_chosen_for_earlier_data_is_not_counted(make_database, count):
    database = make_database("activities")
    rows = database["samples"]
    rows.create_index("status")
    rows.create_index("place")

    def find():
        return list(rows.find({"status": "open", "place": "town"}))

    rows.insert_many({"status": "closed", "place": "town"} for _ in range(5))
    for _ in range(3):  # MongoDB now keeps the plan that searches by status
        find()
    rows.update_many({}, {"$set": {"status": "open", "place": "village"}})
    assert count(database, find) == 0
