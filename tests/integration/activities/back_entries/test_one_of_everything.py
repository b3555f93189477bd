"""After a merge she has one row on an activity and one honour, and its undo gives each her own.

Mei and Fang were both recorded from 09:00 to 12:00, and Lan until 10:00.
"""

import pytest

from services.hours.store.format import STEPS
from shared.contracts.catalogue import SERVICES
from shared.replicas.merges import Merge, Merges
from tests.architecture.inventory_helpers import inventory_of
from tests.integration.activities.back_entries.held_activity import ALONE, Held, attendance_id
from tests.integration.activities.back_entries.town import at

RECORDS = {
    "honours": {"title": "优秀志愿者", "date": "2026-03-08"},
    "trainings": {"title": "急救", "date": "2026-03-08", "minutes": 60, "content": "包扎"},
}


def merge(town, duplicate, kept):
    body = {"into": kept.id, "reason": "当面核对过证件", "documents_checked": True}
    town.call(f"POST volunteers/{duplicate.id}/merge", phone_checked=True, **body, **ALONE)


def unmerge(town, duplicate):
    town.call(f"POST volunteers/{duplicate.id}/unmerge", reason="不是同一个人")


def list_toggles(town, held):
    page = town.browser().get(held.url)
    return [box["name"] for box in page.html.select("[name^='absent.'], [name^='came.']")]


def count_honours(town):
    """Return the counts of the hours service and of the register."""
    root_id = town.county.organisations[0].id
    register = town.call(f"GET registers/honours?year=2026&organisation_id={root_id}")["items"]
    listed = town.browser().get("/office/records/honours").html.select("main tbody tr")
    return len(listed), len(register)


@pytest.mark.parametrize("duplicate", ["fang", "lan"])
def test_did_not_come_removes_the_time_of_both_profiles_and_can_be_undone(town, duplicate):
    held = Held(town)
    before = town.minutes(town.mei)
    merge(town, getattr(town, duplicate), town.mei)
    assert len(list_toggles(town, held)) == 2

    key = attendance_id(town, held.shift_id, town.mei)
    batch_id = held.correct({"attendance_id": key, "is_absent": True})

    assert town.minutes(town.mei) == before - 180
    assert len(list_toggles(town, held)) == 2
    undo = town.call(f"POST attendances/corrections/{batch_id}/undo", **ALONE)
    assert undo["decides_alone"]
    assert (town.minutes(town.mei), len(list_toggles(town, held))) == (before, 2)
    town.verify()


def test_shorter_times_apply_to_both_profiles_and_each_gets_hers_back(town):
    held = Held(town)
    before = town.minutes(town.mei)
    merge(town, town.fang, town.mei)

    key = attendance_id(town, held.shift_id, town.mei)
    held.correct({"attendance_id": key, "check_out_at": at(28, 11).isoformat()})

    assert town.minutes(town.mei) == before - 60
    unmerge(town, town.fang)
    assert (town.minutes(town.mei), town.minutes(town.fang)) == (before - 60, 120)
    assert len(list_toggles(town, held)) == 3
    town.verify()


def test_an_honour_of_both_profiles_counts_once_until_the_merge_is_undone(town):
    for person in (town.mei, town.fang):
        town.call("POST honours", volunteer_id=person.id, **RECORDS["honours"])
    town.call("POST honours", volunteer_id=town.fang.id, title="优秀志愿者", date="2025-03-08")

    merge(town, town.fang, town.mei)

    own = town.call(f"GET honours?volunteer_id={town.mei.id}")["items"]
    assert sorted(row["date"] for row in own) == ["2025-03-08", "2026-03-08"]
    assert count_honours(town) == (2, 1)
    unmerge(town, town.fang)
    assert count_honours(town) == (3, 2)
    town.verify()


def test_revoking_the_honour_that_is_shown_revokes_its_repeat(town):
    for person in (town.mei, town.fang):
        town.call("POST honours", volunteer_id=person.id, **RECORDS["honours"])
    merge(town, town.fang, town.mei)
    [honour] = town.call(f"GET honours?volunteer_id={town.mei.id}")["items"]

    town.call(f"POST honours/{honour['honour_id']}/revoke", reason="材料不实")

    assert town.county.db.hours["honours"].count_documents({"revoked": None}) == 0
    assert count_honours(town)[1] == 0


def test_a_training_of_both_profiles_counts_once(town):
    ids = [town.mei.id, town.fang.id]
    root_id = town.county.organisations[0].id
    town.call("POST trainings", organisation_id=root_id, volunteer_ids=ids, **RECORDS["trainings"])

    merge(town, town.fang, town.mei)

    assert len(town.call(f"GET trainings?volunteer_id={town.mei.id}")["items"]) == 1


def list_marked():
    for service in SERVICES:
        for entry in inventory_of(service).personal:
            if entry.same and entry.same.kept == "marked":
                yield pytest.param(service, entry, id=entry.collection)


@pytest.mark.parametrize(("service", "entry"), [*list_marked()])
def test_equal_records_of_two_profiles_are_marked_and_unmarked(town, service, entry):
    database = town.county.db.of(service)
    fields = {"title": "甲", "date": "2026-01-01", "activity_id": "a", "kind": "served", "by": "x"}
    other = {"title": "乙", "activity_id": "b"}
    rows = database[entry.collection]
    rows.insert_many(
        {"_id": key, "volunteer_id": owner, "standing": key, **fields, **changes}
        for key, owner, changes in (("1", "old", {}), ("2", "new", {}), ("3", "old", other))
    )
    merges = Merges(database, inventory_of(service))

    def follow(*chain):
        state = {"merge_chain": [*chain], "merge_targets": ["new"]}
        database["people"].update_one({"_id": "old"}, {"$set": state}, upsert=True)
        merges.move_rows(Merge("old", chain, ("old", "new")))
        return [(row["volunteer_id"], row.get("repeats")) for row in rows.find().sort("_id")]

    assert follow("new") == [("new", "2"), ("new", None), ("new", None)]
    assert follow() == [("old", None), ("new", None), ("old", None)]


def test_the_upgrade_counts_the_honours_of_earlier_merges_once(town):
    for person in (town.mei, town.fang):
        town.call("POST honours", volunteer_id=person.id, **RECORDS["honours"])
    merge(town, town.fang, town.mei)
    database = town.county.db.of("hours")
    database["honours"].update_many({}, {"$unset": {"repeats": ""}})
    [step] = (step for step in STEPS if "merged profiles count once" in step.says)

    step.work(database, lambda done, total: None)

    assert len(town.call(f"GET honours?volunteer_id={town.mei.id}")["items"]) == 1
