"""An organiser previews an edit and undoes a mistake; no volunteer loses a place."""

from typing import Any

import pytest

from shared.storage.mongo import Document
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, kept, kinds, problem, shift_fields
from tests.integration.activities.scenario import Site


def at(office: Office, activity: Document, hours: float, length: float = 2) -> Document:
    """Its first shift at another time."""
    times = {"start": office.at(hours=hours), "end": office.at(hours=hours + length)}
    return kept(activity["shifts"][0]) | {name: one.isoformat() for name, one in times.items()}


def test_preview_counts_affected_volunteers_and_writes_nothing(office: Office) -> None:
    moving = office.published(shifts=[shift_fields(office, 49, 2, 2)])
    reading = office.published(title="讲座", shifts=[shift_fields(office, 60, 2)])
    both, free = office.volunteer(name="赵两处"), office.volunteer()
    for her, activity in ((both, moving), (free, moving), (both, reading)):
        office.sign_up(ids(activity)[0], her)
    before = office.rows()

    def effects(**fields: Any) -> Any:
        seen = {"If-Match": f'"{moving["revision"]}"'}
        path = f"/activities/{moving['activity_id']}/effects"
        return office.ask("POST", path, fields, by=office.organiser(), **seen).json

    told = effects(shifts=[at(office, moving, 61)])
    assert (told["people"], told["overlapping"]) == (2, 1)
    assert (told["named"][0]["name"], told["named"][0]["activity_title"]) == ("赵两处", "讲座")
    assert effects(shifts=[at(office, moving, 50)])["overlapping"] == 0
    assert effects(description="另有午餐。")["people"] == 0
    assert office.rows() == before
    assert office.publish_events()[-1]["type"].endswith("sign_up_accepted")


def test_correcting_a_wrong_date_keeps_places_and_waitlist_order(office: Office) -> None:
    river = office.published(shifts=[shift_fields(office, 49, 2)])
    reading = office.published(title="讲座", shifts=[shift_fields(office, 60, 2)])
    both, waits = office.volunteers(2)
    rows = [office.sign_up(ids(river)[0], her).json["sign_up_id"] for her in (both, waits)]
    office.sign_up(ids(reading)[0], both)
    before = [office.row(one) for one in rows]
    moved = office.change(river, shifts=[at(office, river, 60)]).json
    office.hear()
    assert [office.row(one)["status"] for one in rows] == ["accepted", "waitlisted"]
    office.change(moved, shifts=[at(office, moved, 49)])
    office.hear()
    for row, was in zip(map(office.row, rows), before, strict=True):
        assert (row["status"], row["start"], row["queue"]) == (
            was["status"],
            was["start"],
            was["queue"],
        )


def everything(office: Office, activity: Document, without: str = "") -> list[Any]:
    """Of each sign-up what it is, its turn, and when the person is busy."""
    wanted = {"activity_id": activity["activity_id"], "_id": {"$ne": without}}
    rows = office.store.sign_ups.rows.find(wanted).sort("_id", 1)
    busy = {one["_id"]: one["busy"] for one in office.store.people.rows.find()}
    return [(r["_id"], r["status"], r["queue"], busy[r["volunteer_id"]]) for r in rows]


@pytest.mark.parametrize("late", [False, True], ids=["heard", "not yet heard"])
@pytest.mark.parametrize("what", ["activity", "shift"])
def test_undoing_a_cancellation_restores_all_sign_ups(
    office: Office, many: Document, what: str, late: bool
) -> None:
    """Whether or not the sign-ups had followed it by then."""
    activity = office.published(shifts=[shift_fields(office, 60), shift_fields(office, 70)])
    where = many if what == "activity" else activity
    path = (
        f"/activities/{many['activity_id']}"
        if what == "activity"
        else f"/shifts/{ids(activity)[0]}"
    )
    if what == "shift":
        for her in office.volunteers(2):
            office.sign_up(ids(activity)[0], her)
    office.publish_events()
    before = everything(office, where)
    answer = office.ask("POST", f"{path}/cancel", {"reason": "台风"}, by=office.organiser())
    assert answer.json["take_back_until"] == office.at(hours=1).isoformat(timespec="milliseconds")
    cancelled = office.publish_events()
    if not late:
        office.hand_over(cancelled)
        assert len(office.publish_events()) == (10 if what == "activity" else 2)
    office.clock.advance(minutes=59)
    back = office.step(where, "take-back")
    assert (back.status_code, back.json["status"], back.json["reason"]) == (200, "published", None)
    late_comer = office.sign_up(ids(where)[0], office.volunteer())
    assert late_comer.json["status"] == "waitlisted", "the places are theirs from this moment on"
    events = office.publish_events()
    office.hand_over(cancelled)
    office.hand_over([one for one in events if one["type"].endswith("activity_changed")])
    office.hand_over(cancelled)
    assert everything(office, where, late_comer.json["sign_up_id"]) == before
    told = office.publish_events()
    assert all(event["data"]["restored"] for event in told)
    assert len(told) == (0 if late else 10 if what == "activity" else 2)
    counter = office.store.places.get(f"{ids(where)[0]}:{ids(where)[1]}")
    assert counter["taken"] == sum(row[1] == "accepted" for row in before)


def test_undo_reverts_the_last_edit_once(office: Office) -> None:
    activity = office.published(shifts=[shift_fields(office, 49)])
    row = office.sign_up(ids(activity)[0], office.volunteer()).json
    office.change(activity, shifts=[at(office, activity, 70)], address="别处")
    office.hear()
    back = office.step(activity, "take-back").json
    assert (back["address"], back["shifts"][0]["start"]) == (activity["address"], row["start"])
    assert kinds(office.hear()) == ["activity_changed", "sign_up_rescheduled"]
    assert problem(office.step(activity, "take-back")) == "nothing-to-take-back"


def test_undo_is_refused_after_an_hour_or_after_the_shift(office: Office) -> None:
    old, soon = office.published(), office.published(shifts=[shift_fields(office, 0.2, 0.5)])
    for activity in (old, soon):
        office.step(activity, "cancel", {"reason": "台风"})
    office.clock.advance(minutes=45)
    assert problem(office.step(soon, "take-back")) == "nothing-to-take-back"
    office.clock.advance(minutes=16)
    assert problem(office.step(old, "take-back")) == "nothing-to-take-back"


def test_undo_keeps_a_clashing_sign_up_made_in_between(office: Office) -> None:
    activity = office.published(shifts=[shift_fields(office, 49)])
    other = office.published(title="讲座", shifts=[shift_fields(office, 49)])
    her = office.volunteer()
    row = office.sign_up(ids(activity)[0], her).json["sign_up_id"]
    office.step(activity, "cancel", {"reason": "台风"})
    office.hear()
    assert office.sign_up(ids(other)[0], her).json["status"] == "accepted"
    office.step(activity, "take-back")
    [event] = [
        one
        for one in office.hear()
        if one["type"].endswith("sign_up_accepted") and "restored" in one["data"]
    ]
    assert event["data"]["overlaps"] == "讲座"
    assert (
        office.ask("GET", f"/sign-ups/{row}", by=her).json["overlaps"]["activity_title"] == "讲座"
    )


def test_volunteer_checks_in_again_after_a_cancellation_is_undone(office: Office) -> None:
    site = Site(office, people=1, length=4)
    her = site.people[0]
    site.come(her)
    site.later(minutes=30)
    office.step(site.activity, "cancel", {"reason": "火警"})
    office.hear()
    site.later(minutes=10)
    office.step(site.activity, "take-back")
    office.hear()
    site.come(her)
    site.later(minutes=30)
    site.go(her)
    lengths = [one["check_out_at"] - one["check_in_at"] for one in site.row()["intervals"]]
    assert [one.total_seconds() / 60 for one in lengths] == [30, 30]
