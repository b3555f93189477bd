"""Notification settings are published for Move out, and apply again after Move in."""

from services.notifications.channels.domain.channels import Preferences
from services.notifications.channels.store.recipients import publish_preferences
from shared.storage.outbox import unpack_events

CHOSEN = {"language": "en", "email": {"hours_credited": False}, "sms": False, "wechat": None}


def test_moved_settings_apply_until_she_saves_her_own(store, add_recipient):
    add_recipient("v1", moved_preferences=CHOSEN)
    assert store.people.look_up(["v1"])["v1"][1] == Preferences(**CHOSEN)
    store.people.save_preferences("v1", Preferences(sms=True))
    assert store.people.look_up(["v1"])["v1"][1] == Preferences(sms=True)


def test_the_upgrade_publishes_stored_settings_once_and_each_later_change_follows(store):
    rows = store.database["preferences"]
    rows.insert_one({"_id": "v1", **CHOSEN})
    for _ in range(2):
        publish_preferences(store.database, lambda *_: None)
    store.people.save_preferences("v1", Preferences(**CHOSEN | {"sms": True}))
    published = [event["data"] for event in unpack_events(rows.find_one()["outbox"])]
    assert [(row["revision"], row["preferences"]) for row in published] == [
        (1, CHOSEN),
        (2, CHOSEN | {"sms": True}),
    ]
