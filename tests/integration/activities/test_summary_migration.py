"""Activities closed under an earlier release supply their summaries to the work report."""

from services.activities.store.format import FORMAT
from shared.storage.format import migrate
from tests.integration.activities.site import Site


def test_the_upgrade_publishes_the_summaries_of_closed_activities(office):
    site, database = Site(office), office.store.database
    site.later(hours=3)
    office.ask("POST", f"/activities/{site.activity_id}/close", by=office.organiser())
    office.published()
    office.publish_events()
    database.activities.update_many({}, {"$set": {"summary": "清理了溪岸。"}})
    database.format.replace_one({"_id": "data"}, {"version": 3, "towards": 3}, upsert=True)
    migrate(database, FORMAT)
    [event] = office.publish_events()
    assert event["type"] == "activities.activity_closed"
    assert event["data"]["activity_id"] == site.activity_id
    assert event["data"]["summary_excerpt"] == "清理了溪岸。"
