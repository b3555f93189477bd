"""An absence follows its batch through voidings and later batches, and its volunteer is told."""

import pytest

from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at

ALONE = {"alone_reason": "只有我一名干部"}


def record_absence(town):
    """Record that Lan stood in for Mei on the 13th, and that Fang was absent."""
    stand_in = town.line(13, town.lan, replaces_id=town.mei.id)
    return town.submit(stand_in, town.line(13, town.fang, is_absent=True), **ALONE)


def reverse(town, batch):
    town.county.wait_until(town.county.from_now(minutes=1))
    town.call(f"POST {batch}/reverse", reason="登记错了月份", **ALONE)


def change_activity(town, action):
    town.county.wait_until(town.county.from_now(minutes=1))
    query = {"shifts.shift_id": town.shift_ids[13]}
    activity_id = town.county.db.activities["activities"].find_one(query)["_id"]
    town.call(f"POST activities/{activity_id}/{action}", reason="重复登记")


def absence_messages(town):
    """Return the kind and English text of the messages about Fang's absence on the 13th."""
    query = {"volunteer_id": town.fang.id, "about.shift_id": town.shift_ids[13]}
    query["kind"] = {"$regex": "^no_show"}
    rows = town.county.db.notifications["messages"].find(query).sort("at")
    return [(row["kind"], row["texts"]["en"]["body"]) for row in rows]


def test_a_reversal_tells_the_absent_volunteer_why(town):
    reverse(town, record_absence(town))

    [_, (kind, text)] = absence_messages(town)
    assert kind == "no_show_withdrawn"
    assert "登记错了月份" in text


def test_a_batch_that_is_reversed_during_a_voiding_leaves_nothing(town):
    before = town.roster(13)
    batch = record_absence(town)

    change_activity(town, "void")
    reverse(town, batch)
    change_activity(town, "restore")

    after = town.roster(13)
    assert after.pop("Lan")[0] == "cancelled"
    assert after == before
    assert [kind for kind, _ in absence_messages(town)] == ["no_show_marked", "no_show_withdrawn"]
    assert town.sessions() == [11]
    town.verify()


def test_restoring_an_activity_brings_back_its_batch_and_says_so(town):
    record_absence(town)
    before = town.roster(13)

    change_activity(town, "void")
    change_activity(town, "restore")

    assert (town.roster(13), town.minutes(town.lan)) == (before, SHIFT_MINUTES)
    assert [kind for kind, _ in absence_messages(town)][1:] == [
        "no_show_withdrawn",
        "no_show_marked",
    ]
    town.verify()


def test_a_batch_that_is_withdrawn_during_a_voiding_leaves_nothing(town):
    town.appoint(town.sun)
    before = town.roster(13)
    batch = town.submit(town.line(13, town.mei), town.line(13, town.fang, is_absent=True))

    change_activity(town, "void")
    town.call(f"POST {batch}/withdraw")
    change_activity(town, "restore")

    assert town.roster(13) == before


@pytest.mark.parametrize("later_says", ["came", "absent", "replaced"])
@pytest.mark.parametrize("order", [(0, 1), (1, 0)])
def test_two_batches_about_one_volunteer_are_reversed_in_any_order(town, later_says, order):
    before = town.roster(13)["Fang"]
    first = record_absence(town)
    town.county.wait_until(at(31, 16))
    lines = {
        "came": [town.line(13, town.fang)],
        "absent": [town.line(13, town.fang, is_absent=True), town.line(13, town.sun)],
        "replaced": [town.line(13, town.sun, replaces_id=town.fang.id)],
    }
    batches = [first, town.submit(*lines[later_says], **ALONE)]

    reverse(town, batches[order[0]])
    is_absent = order[0] == 1 or later_says == "absent"
    assert town.roster(13)["Fang"][0] == ("no_show" if is_absent else "accepted")
    reverse(town, batches[order[1]])

    assert {*town.roster(13)["Fang"]} - {"back_entry"} == {*before}
    town.verify()
