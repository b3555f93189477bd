"""Migrations of closed activities: inline photos and summaries from earlier releases."""

from datetime import timedelta
from unittest.mock import patch

import pytest

from services.activities.core.closing.store import photos as closing_store
from services.activities.store.format import FORMAT
from shared.storage.format import migrate
from shared.time.clock import system_clock
from tests.integration.activities.scenario import ShiftScenario


def photo(place):
    image = bytes([place]) * 300_000
    return {"_id": str(place), "activity_id": "a", "place": place, "digest": place, "data": image}


def test_an_interrupted_migration_keeps_every_image(service):
    store = service.store
    database, old = store.database, [photo(0), photo(1)]
    database.photos.insert_many(old)
    with (
        patch.object(closing_store, "transaction", side_effect=SystemExit),
        pytest.raises(SystemExit),
    ):
        closing_store.move_images_to_attachments(database, lambda *_: None)
    for _ in range(2):
        closing_store.move_images_to_attachments(database, lambda *_: None)
    later = {"added_at": system_clock() + timedelta(days=2)}
    assert not store.photos.insert(photo(1) | later)
    assert all(row.items() <= store.photos.get("a", row["_id"]).items() for row in old)
    assert database["photo_files.files"].count_documents({}) == len(old)
    assert database.photos.count_documents({"data": {"$exists": True}}) == 0


def test_the_upgrade_publishes_the_summaries_of_closed_activities(service):
    scenario, database = ShiftScenario(service), service.store.database
    scenario.advance(hours=3)
    service.request(
        "POST", f"/activities/{scenario.activity_id}/close", by=service.organiser_headers()
    )
    service.publish_activity()
    service.publish_events()
    database.activities.update_many({}, {"$set": {"summary": "清理了溪岸。"}})
    database.format.replace_one({"_id": "data"}, {"version": 3, "towards": 3}, upsert=True)
    migrate(database, FORMAT)
    [event] = service.publish_events()
    assert event["type"] == "activities.activity_closed"
    assert event["data"]["activity_id"] == scenario.activity_id
    assert event["data"]["summary_excerpt"] == "清理了溪岸。"
