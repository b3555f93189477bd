"""The effect of editing an activity on its sign-ups."""

import pytest

from shared.storage.mongo import Document
from tests.integration.activities.crashes import Killed, cut_off
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, kept, kinds, shift_fields


def test_new_time_updates_and_notifies_each_volunteer_once(office: Office, many: Document) -> None:
    shift = kept(many["shifts"][0])
    moved = shift | {
        "start": office.at(hours=60).isoformat(),
        "end": office.at(hours=61).isoformat(),
    }
    office.change(many, shifts=[moved], address="老年活动中心")
    told = office.hear()
    assert kinds(told) == ["activity_changed"] + ["sign_up_rescheduled"] * 10
    assert told[1]["data"]["changes"] == ["address", "start", "end"]
    for row in office.rows():
        assert (row["start"], row["address"]) == (office.at(hours=60), "老年活动中心")
        assert row["opens_at"] == office.at(hours=59)
    busy = [
        p["busy"][0]["start"] for p in office.store.people.rows.find({"busy.0": {"$exists": 1}})
    ]
    assert busy == [office.at(hours=60)] * 8
    office.hand_over(told[:1])
    assert office.publish_events() == []


@pytest.mark.parametrize(
    ("moment", "after"),
    [("replace_busy_times", 1), ("replace_busy_times", 2), ("save_many", 1), ("save_many", 4)],
)
def test_rescheduling_resumes_after_a_crash(
    office: Office, many: Document, monkeypatch: pytest.MonkeyPatch, after: int, moment: str
) -> None:
    moved = kept(many["shifts"][0]) | {"start": office.at(hours=50).isoformat()}
    office.change(many, shifts=[moved])
    events = office.publish_events()
    owner = (
        type(office.store.people) if moment == "replace_busy_times" else type(office.store.sign_ups)
    )
    with monkeypatch.context() as dying:
        cut_off(dying, owner, moment, after)
        with pytest.raises(Killed):
            office.hand_over(events)
    office.hand_over(events)
    told = office.publish_events()
    assert kinds(told) == ["sign_up_rescheduled"] * 10
    assert {row["start"] for row in office.rows()} == {office.at(hours=50)}
    held = office.store.people.rows.find({"busy.0": {"$exists": 1}})
    assert {p["busy"][0]["start"] for p in held} == {office.at(hours=50)}


def test_description_edit_notifies_nobody(office: Office, many: Document) -> None:
    office.change(many, description="另有午餐。")
    assert kinds(office.hear()) == ["activity_changed"]
    assert {row["activity_revision"] for row in office.rows()} == {3}


def test_added_places_promote_the_waitlist(office: Office, many: Document) -> None:
    shift = kept(many["shifts"][0])
    shift["roles"][0]["places"] = 9
    office.change(many, shifts=[shift])
    assert kinds(office.hear()) == ["activity_changed", "sign_up_moved_up"]
    assert [r["status"] for r in office.rows()].count("accepted") == 9


def test_new_time_that_clashes_keeps_both_sign_ups(office: Office) -> None:
    moving = office.published(shifts=[shift_fields(office, 49, 2)])
    fixed = office.published(title="讲座", shifts=[shift_fields(office, 60, 2)])
    both, waiter = office.volunteers(2)
    row = office.sign_up(ids(moving)[0], both).json["sign_up_id"]
    other = office.sign_up(ids(fixed)[0], both).json["sign_up_id"]
    next_row = office.sign_up(ids(moving)[0], waiter).json["sign_up_id"]
    office.publish_events()
    moved = kept(moving["shifts"][0]) | {
        "start": office.at(hours=61).isoformat(),
        "end": office.at(hours=63).isoformat(),
    }
    office.change(moving, shifts=[moved])
    told = office.hear()
    assert kinds(told) == ["activity_changed", "sign_up_rescheduled", "sign_up_rescheduled"]
    assert {event["data"].get("overlaps") for event in told[1:]} == {"讲座", None}
    assert [office.row(r)["status"] for r in (row, next_row)] == ["accepted", "waitlisted"]
    office.clock.advance(hours=59)  # long after the deadline she still chooses
    for one in (row, other):
        mine = office.ask("GET", f"/sign-ups/{one}", by=both).json
        assert mine["withdraw_until"] == mine["start"]
        assert mine["overlaps"]["sign_up_id"] in (row, other)
    assert office.ask("POST", f"/sign-ups/{other}/withdraw", by=both).status_code == 200
    assert office.ask("GET", f"/sign-ups/{row}", by=both).json["overlaps"] is None


def test_swapping_two_shifts_keeps_both_sign_ups(office: Office) -> None:
    activity = office.published(shifts=[shift_fields(office, 49, 2), shift_fields(office, 51, 2)])
    person = office.volunteer()
    for n in (0, 1):
        assert office.sign_up(ids(activity, n)[0], person).status_code == 201
    one, two = (kept(shift) for shift in activity["shifts"])
    swapped = [
        one | {k: two[k] for k in ("start", "end")},
        two | {k: one[k] for k in ("start", "end")},
    ]
    office.change(activity, shifts=swapped)
    office.hear()
    assert [row["status"] for row in office.rows()] == ["accepted"] * 2
    busy = office.store.people.require(person)["busy"]
    assert {e["shift_id"]: e["start"] for e in busy} == {
        one["shift_id"]: office.at(hours=51),
        two["shift_id"]: office.at(hours=49),
    }
