"""The effect of editing an activity on its sign-ups.

``full_activity`` has 8 accepted and 2 waitlisted volunteers. A volunteer's ``busy`` list holds the
times for which she has a place. ``shift_fields(service, 49, 2, 3)`` is a shift that starts in 49
hours, lasts 2 and has 3 places. ``crash_after`` kills the consumer after call number ``after`` of
the store method ``moment``.
"""

import pytest

from shared.storage.mongo import Document
from tests.integration.activities.crashes import Killed, crash_after
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    event_names,
    shift_body,
    shift_fields,
    shift_id_of,
)


def test_new_time_updates_and_notifies_each_volunteer_once(
    service: ActivitiesService, full_activity: Document
) -> None:
    shift = shift_body(full_activity["shifts"][0])
    moved = shift | {
        "start": service.from_now(hours=60).isoformat(),
        "end": service.from_now(hours=61).isoformat(),
    }
    service.edit_activity(full_activity, shifts=[moved], address="老年活动中心")
    events = service.publish_and_consume()
    assert event_names(events) == ["activity_changed"] + ["sign_up_rescheduled"] * 10
    assert events[1]["data"]["changes"] == ["address", "start", "end"]
    for row in service.sign_ups():
        assert (row["start"], row["address"]) == (service.from_now(hours=60), "老年活动中心")
        assert row["opens_at"] == service.from_now(hours=59)
    busy = [
        p["busy"][0]["start"] for p in service.store.people.rows.find({"busy.0": {"$exists": 1}})
    ]
    assert busy == [service.from_now(hours=60)] * 8
    service.consume(events[:1])
    assert service.publish_events() == []


@pytest.mark.parametrize(
    ("moment", "after"),
    [("replace_busy_times", 1), ("replace_busy_times", 2), ("save_many", 1), ("save_many", 4)],
)
def test_rescheduling_resumes_after_a_crash(
    service: ActivitiesService,
    full_activity: Document,
    monkeypatch: pytest.MonkeyPatch,
    after: int,
    moment: str,
) -> None:
    moved = shift_body(full_activity["shifts"][0]) | {
        "start": service.from_now(hours=50).isoformat()
    }
    service.edit_activity(full_activity, shifts=[moved])
    events = service.publish_events()
    owner = (
        type(service.store.people)
        if moment == "replace_busy_times"
        else type(service.store.sign_ups)
    )
    with monkeypatch.context() as patch:
        crash_after(patch, owner, moment, after)
        with pytest.raises(Killed):
            service.consume(events)
    service.consume(events)
    published = service.publish_events()
    assert event_names(published) == ["sign_up_rescheduled"] * 10
    assert {row["start"] for row in service.sign_ups()} == {service.from_now(hours=50)}
    busy_people = service.store.people.rows.find({"busy.0": {"$exists": 1}})
    assert {p["busy"][0]["start"] for p in busy_people} == {service.from_now(hours=50)}


def test_description_edit_notifies_nobody(
    service: ActivitiesService, full_activity: Document
) -> None:
    service.edit_activity(full_activity, description="另有午餐。")
    assert event_names(service.publish_and_consume()) == ["activity_changed"]
    assert {row["activity_revision"] for row in service.sign_ups()} == {3}


def test_added_places_promote_the_waitlist(
    service: ActivitiesService, full_activity: Document
) -> None:
    shift = shift_body(full_activity["shifts"][0])
    shift["roles"][0]["places"] = 9
    service.edit_activity(full_activity, shifts=[shift])
    assert event_names(service.publish_and_consume()) == ["activity_changed", "sign_up_moved_up"]
    assert [r["status"] for r in service.sign_ups()].count("accepted") == 9


def test_new_time_that_clashes_keeps_both_sign_ups(service: ActivitiesService) -> None:
    moving = service.publish_activity(shifts=[shift_fields(service, 49, 2)])
    fixed = service.publish_activity(title="讲座", shifts=[shift_fields(service, 60, 2)])
    both, waiter = service.put_volunteers(2)
    row = service.sign_up(shift_id_of(moving), both).json["sign_up_id"]
    other = service.sign_up(shift_id_of(fixed), both).json["sign_up_id"]
    next_row = service.sign_up(shift_id_of(moving), waiter).json["sign_up_id"]
    service.publish_events()
    moved = shift_body(moving["shifts"][0]) | {
        "start": service.from_now(hours=61).isoformat(),
        "end": service.from_now(hours=63).isoformat(),
    }
    service.edit_activity(moving, shifts=[moved])
    events = service.publish_and_consume()
    assert event_names(events) == ["activity_changed", "sign_up_rescheduled", "sign_up_rescheduled"]
    assert {event["data"].get("overlaps") for event in events[1:]} == {"讲座", None}
    assert [service.get_sign_up(r)["status"] for r in (row, next_row)] == ["accepted", "waitlisted"]
    service.clock.advance(hours=59)  # a clash lifts the withdrawal deadline
    for sign_up_id in (row, other):
        sign_up = service.request("GET", f"/sign-ups/{sign_up_id}", by=both).json
        assert sign_up["withdraw_until"] == sign_up["start"]
        assert sign_up["overlaps"]["sign_up_id"] in (row, other)
    assert service.request("POST", f"/sign-ups/{other}/withdraw", by=both).status_code == 200
    assert service.request("GET", f"/sign-ups/{row}", by=both).json["overlaps"] is None


def test_swapping_two_shifts_keeps_both_sign_ups(service: ActivitiesService) -> None:
    activity = service.publish_activity(
        shifts=[shift_fields(service, 49, 2), shift_fields(service, 51, 2)]
    )
    person = service.put_volunteer()
    for n in (0, 1):
        assert service.sign_up(shift_id_of(activity, n), person).status_code == 201
    first, two = (shift_body(shift) for shift in activity["shifts"])
    swapped = [
        first | {k: two[k] for k in ("start", "end")},
        two | {k: first[k] for k in ("start", "end")},
    ]
    service.edit_activity(activity, shifts=swapped)
    service.publish_and_consume()
    assert [row["status"] for row in service.sign_ups()] == ["accepted"] * 2
    busy = service.store.people.require(person)["busy"]
    assert {e["shift_id"]: e["start"] for e in busy} == {
        first["shift_id"]: service.from_now(hours=51),
        two["shift_id"]: service.from_now(hours=49),
    }
