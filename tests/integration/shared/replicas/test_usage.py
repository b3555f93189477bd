"""Usage is published only once there is an office."""

from shared.contracts.hours_usage import HoursUsageChanged
from shared.replicas.usage import COLLECTION, publish_usage


def test_an_unused_installation_stays_empty_so_that_a_backup_can_be_restored(make_database, clock):
    database = make_database("hours")
    publish_usage(database, {"rewards": []}, HoursUsageChanged, clock())
    assert database[COLLECTION].count_documents({}) == 0
    database["organisations"].insert_one({"_id": "a", "path": "/a/"})
    publish_usage(database, {"rewards": []}, HoursUsageChanged, clock())
    assert database[COLLECTION].count_documents({}) == 1
