"""Back-entries that earlier releases stored outside a batch, or as requests, become its lines.

Each test creates records through the API, gives them their earlier shape, and migrates them.
"""

import pytest

from services.hours.store.format import STEPS
from shared.ids import id_from
from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at, photo
from tests.simulation.county import Refused
from tests.simulation.features.ledger import upload
from tests.support.migrations import check_migration, run_migration

[STEP] = (step for step in STEPS if step.says == "a single back-entry is a batch of one")
COLLECTIONS = ("back_entries", "back_entry_batches", "corrections")


@pytest.fixture
def migrate(town, make_database):
    """Migrate the town, after checking on a copy that any interruption gives the same result."""

    def run():
        hours = town.county.db.hours
        before = {name: rows for name in COLLECTIONS if (rows := hours[name].find().to_list())}
        check_migration(make_database("hours"), STEP, before)
        journals = hours["journals"].find().to_list()
        run_migration(hours, STEP.work)
        assert hours["journals"].find().to_list() == journals
        assert hours["corrections"].find_one({"batch_id": {"$exists": True}}) is None

    return run


def file_single(town, day):
    times = {"check_in_at": at(day, 9).isoformat(), "check_out_at": at(day, 10).isoformat()}
    entry = town.call("POST back-entries", **town.line(day, town.fang), **times, reason="手机没电")
    route = f"back-entries/{entry['back_entry_id']}"
    return route, upload(town.county, town.cadre, f"{route}/proof", "a.jpg", photo())["proof"]


def test_single_back_entries_get_the_batches_that_they_would_have_today(town, migrate):
    colleague, hours = town.appoint(town.sun), town.county.db.hours
    waiting, approved, declined, withdrawn = (file_single(town, day) for day in (11, 13, 16, 18))
    town.call(f"POST {approved[0]}/approve", colleague, proof_sha256=approved[1]["sha256"])
    town.call(f"POST {declined[0]}/decline", colleague, reason="没有签名")
    town.call(f"POST {withdrawn[0]}/withdraw")
    batches, tasks = town.call("GET back-entries/batches"), town.tasks("hours", colleague)
    hours["back_entry_batches"].delete_many({})
    hours["back_entries"].update_many({}, {"$unset": {"batch_id": "", "position": ""}})

    migrate()

    assert town.call("GET back-entries/batches") == batches
    assert town.tasks("hours", colleague) == tasks
    assert town.minutes(town.fang) == 60
    route, proof = waiting
    with pytest.raises(Refused):
        town.call(f"POST {route}/approve", proof_sha256=proof["sha256"])
    page = town.browser(colleague).get(f"/office/{route}").follow()
    assert page.click("Sheet, file 1").body == photo()
    town.call(f"POST {route}/approve", colleague, proof_sha256=proof["sha256"])
    assert town.minutes(town.fang) == 120
    town.verify()


def submit_with_own_request(town, **fields):
    """Return a batch with Fang's line approved, and the id of the cadre's line as 0.6 had it."""
    colleague, hours = town.appoint(town.sun), town.county.db.hours
    photo_id = upload(town.county, town.cadre, "back-entries/photos", "a.jpg", photo())["photo_id"]
    batch = town.submit(town.line(13, town.fang), town.line(13, town.cadre), photo_ids=[photo_id])
    other, own = hours["back_entries"].find().sort("position")
    route = f"POST back-entries/{other['_id']}/approve"
    town.call(route, colleague, proof_sha256=other["proof"]["sha256"])
    hours["back_entries"].delete_one({"_id": own["_id"]})
    request = {"text": own.pop("reason"), "journal_id": None, "attendance_id": None, "check": None}
    request |= {"standing": f"shift:{own['shift_id']}:{own['volunteer_id']}", "is_folded": False}
    hours["corrections"].insert_one(own | request | fields)
    hours["back_entry_batches"].update_one({}, {"$set": {"waiting": None}})
    town.county.db.activities["attendance_marks"].update_one(
        {"_id": own["_id"]}, {"$set": {"attendance_id": id_from("correction", own["_id"])}}
    )
    return batch, own["_id"]


def check_request(town, key):
    checker = town.appoint(town.lan, "organiser")
    town.call(f"POST corrections/{key}/check", checker, finding="她提前走了")


@pytest.mark.parametrize("is_checked", [False, True])
def test_a_waiting_own_line_still_needs_a_colleague_and_counts_once(town, migrate, is_checked):
    batch, own = submit_with_own_request(town)
    if is_checked:
        check_request(town, own)

    migrate()

    assert town.county.db.hours["corrections"].count_documents({}) == 0
    [task] = (task for task in town.tasks("hours", town.sun) if task["kind"] == "back_entry")
    assert ("她提前走了" in town.browser(town.sun).get(task["href"])) == is_checked
    with pytest.raises(Refused):
        town.approve(batch, town.cadre, alone_reason="我确实在场")
    assert town.minutes(town.cadre) == 0
    town.approve(batch, town.sun)
    assert [town.minutes(town.cadre), town.minutes(town.fang)] == [SHIFT_MINUTES] * 2
    assert town.county.db.activities["attendance_marks"].find_one(own)["attendance_id"] == own
    town.verify()


def test_an_accepted_own_line_is_reversed_with_its_batch(town, migrate):
    batch, own = submit_with_own_request(town)
    check_request(town, own)
    town.call(f"POST corrections/{own}/decide", town.sun, decision="accept", reason="属实")

    migrate()

    request = town.call(f"GET corrections/{own}")
    assert (request["status"], request["proof"]) == ("accepted", None), "the sheet is the batch's"
    town.browser().get(f"/my/corrections/{own}/proof", status=404)
    assert [line["credited"] for line in town.call(f"GET {batch}")["lines"]] == [SHIFT_MINUTES] * 2
    town.verify()
    town.call(f"POST {batch}/reverse", reason="月份选错了")
    assert (town.minutes(town.cadre), town.minutes(town.fang)) == (SHIFT_MINUTES, 0)
    assert town.county.db.activities["attendance_marks"].find_one(own)["state"] == "approved"
    town.call(f"POST {batch}/reverse", town.sun, reason="月份选错了")
    assert town.minutes(town.cadre) == 0
    town.verify()


def test_a_rejected_own_line_stays_rejected(town, migrate):
    batch, own = submit_with_own_request(town)
    check_request(town, own)
    town.call(f"POST corrections/{own}/decide", town.sun, decision="decline", reason="不在场")

    migrate()

    lines = town.call(f"GET {batch}")["lines"]
    assert [line["status"] for line in lines] == ["approved", "declined"]
    assert town.call(f"GET corrections/{own}")["decision"]["reason"] == "不在场"
    assert town.call("GET back-entries/batches?status=filed")["items"] == []
    assert town.minutes(town.cadre) == 0
