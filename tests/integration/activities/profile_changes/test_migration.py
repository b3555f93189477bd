"""Format 6 repairs the sign-ups that earlier releases stored."""

from deploy.verify.guardians import check_children_accompanied
from deploy.verify.readers import Databases
from services.activities.store import migrations
from services.activities.store.format import STEPS
from shared.storage import outbox
from tests.integration.activities.samples import event_names
from tests.integration.activities.sign_ups.shift_story import ShiftStory
from tests.support.migrations import check_migration

[REPAIR] = [step for step in STEPS if step.work is migrations.repair_sign_ups]
FANG = {"name": "Fang", "phone": "+8613900001111", "relation": None}


def test_upgrade_ends_a_lone_childs_place_and_shows_a_hidden_contact(
    service, make_database, monkeypatch
):
    story, (old, kept, leaver) = ShiftStory(service), service.put_volunteers(3)
    mother, child = story.family()
    story.join(mother, child)
    story.admit(kept, leaver)
    story.change(leaver, status="suspended")
    service.publish_events()
    database = service.store.database
    rows = database["sign_ups"]
    database["people"].update_one({"_id": leaver}, {"$set": {"status": "left"}})
    rows.update_one({"volunteer_id": mother}, {"$set": {"status": "withdrawn"}})
    database["places"].update_one({"shift_id": story.shift_id}, {"$inc": {"taken": -1}})
    displaced = {old: {"status": "waitlisted", "queue": 1, "emergency_contact": FANG}}
    rows.update_one({"volunteer_id": kept}, {"$set": {"displaced": displaced}})
    assert len(check_children_accompanied(Databases(*[database] * 5))) == 1

    monkeypatch.setattr(migrations, "system_clock", service.clock)
    monkeypatch.setattr(outbox, "new_id", lambda: "5e" * 12)
    before = {name: list(database[name].find()) for name in ("sign_ups", "places", "people")}
    check_migration(make_database("activities"), REPAIR, before)
    REPAIR.work(database, lambda *_: None)

    assert check_children_accompanied(Databases(*[database] * 5)) == []
    assert story.statuses(child) == ["withdrawn"]
    assert event_names(service.publish_events()) == ["sign_up_withdrawn"]
    assert story.row(kept)["emergency_contact"] == FANG
    story.change(leaver)
    assert story.statuses(leaver) == ["withdrawn"]


def test_undo_of_an_earlier_merge_gives_nobody_responses_of_unknown_authorship(service):
    story, (old, kept) = ShiftStory(service), service.put_volunteers(2)
    story.join(old)
    story.merge(old, kept)
    released = {"$unset": {"originals": ""}, "$set": {"emergency_contact": FANG}}
    service.store.sign_ups.rows.update_one({"volunteer_id": kept}, released)
    REPAIR.work(service.store.database, lambda *_: None)
    assert story.row(kept)["emergency_contact"] == FANG
    story.undo(old, kept)
    assert story.statuses(old, kept) == ["accepted", None]
    assert "Fang" not in str(service.sign_ups())


def test_upgrade_gives_each_option_an_id(make_database):
    form = {"questions": [{"question_id": "q1", "text": "尺码", "options": ["M", "L"]}]}
    before = {"activities": [{"_id": "a1", "sign_up_form": form}]}
    [activity] = check_migration(make_database("activities"), REPAIR, before)["activities"]
    assert len({*activity["sign_up_form"]["questions"][0]["option_ids"]}) == 2
