"""Photos in the attachment store, including those that earlier releases stored inline."""

from datetime import timedelta
from unittest.mock import patch

import pytest

from services.activities.closing import store as closing_store
from shared.time.clock import system_clock


def photo(place):
    image = bytes([place]) * 300_000
    return {"_id": str(place), "activity_id": "a", "place": place, "digest": place, "data": image}


def test_an_interrupted_migration_keeps_every_image(office):
    store = office.store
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
