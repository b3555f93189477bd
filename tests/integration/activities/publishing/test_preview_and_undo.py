"""An organiser previews an edit and undoes a mistake; no volunteer loses a place.

The county's organiser (王组织) manages the activities, which by default have one shift that starts
in 49 hours and has one place.
``shift_fields(service, 49, 2, 3)`` is a shift that starts in 49 hours, lasts 2 and has 3 places.
/effects is the preview. "take-back" undoes the last edit or cancellation. ``full_activity`` has 8
accepted and 2 waitlisted volunteers. A volunteer's ``busy`` list holds the times for which she has
a place.
"""

from typing import Any

import pytest

from shared.storage.mongo import Document
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    event_names,
    problem_type,
    role_id_of,
    shift_body,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import ShiftScenario


def moved_shift(
    service: ActivitiesService, activity: Document, hours: float, length: float = 2
) -> Document:
    """Return the activity's first shift, moved to start in ``hours``."""
    times = {"start": service.from_now(hours=hours), "end": service.from_now(hours=hours + length)}
    return shift_body(activity["shifts"][0]) | {
        name: moment.isoformat() for name, moment in times.items()
    }


def test_preview_counts_affected_volunteers_and_changes_nothing(service: ActivitiesService) -> None:
    moving = service.publish_activity(shifts=[shift_fields(service, 49, 2, 2)])
    reading = service.publish_activity(title="讲座", shifts=[shift_fields(service, 60, 2)])
    both, free = service.put_volunteer(name="赵两处"), service.put_volunteer()
    for volunteer_id, activity in ((both, moving), (free, moving), (both, reading)):
        service.sign_up(shift_id_of(activity), volunteer_id)
    before = service.sign_ups()

    def effects(**fields: Any) -> Any:
        if_match = {"If-Match": f'"{moving["revision"]}"'}
        path = f"/activities/{moving['activity_id']}/effects"
        return service.request(
            "POST", path, fields, by=service.organiser_headers(), **if_match
        ).json

    preview = effects(shifts=[moved_shift(service, moving, 61)])
    assert (preview["people"], preview["overlapping"]) == (2, 1)
    assert (preview["named"][0]["name"], preview["named"][0]["activity_title"]) == (
        "赵两处",
        "讲座",
    )
    assert effects(shifts=[moved_shift(service, moving, 50)])["overlapping"] == 0
    assert effects(description="另有午餐。")["people"] == 0
    assert service.sign_ups() == before
    last_types = [event["type"] for event in service.publish_events()[-2:]]
    assert last_types == ["activities.sign_up_accepted", "activities.people_searched"]


def test_correcting_a_wrong_date_keeps_places_and_waitlist_order(
    service: ActivitiesService,
) -> None:
    river = service.publish_activity(shifts=[shift_fields(service, 49, 2)])
    reading = service.publish_activity(title="讲座", shifts=[shift_fields(service, 60, 2)])
    both, waits = service.put_volunteers(2)
    rows = [
        service.sign_up(shift_id_of(river), volunteer_id).json["sign_up_id"]
        for volunteer_id in (both, waits)
    ]
    service.sign_up(shift_id_of(reading), both)
    before = [service.get_sign_up(sign_up_id) for sign_up_id in rows]
    moved = service.edit_activity(river, shifts=[moved_shift(service, river, 60)]).json
    service.publish_and_consume()
    assert [service.get_sign_up(sign_up_id)["status"] for sign_up_id in rows] == [
        "accepted",
        "waitlisted",
    ]
    service.edit_activity(moved, shifts=[moved_shift(service, moved, 49)])
    service.publish_and_consume()
    for row, was in zip(map(service.get_sign_up, rows), before, strict=True):
        assert (row["status"], row["start"], row["queue"]) == (
            was["status"],
            was["start"],
            was["queue"],
        )


def sign_up_states(service: ActivitiesService, activity: Document, without: str = "") -> list[Any]:
    """Return each sign-up's id, status, queue position and the volunteer's busy times."""
    query = {"activity_id": activity["activity_id"], "_id": {"$ne": without}}
    rows = service.store.sign_ups.rows.find(query).sort("_id", 1)
    busy = {person["_id"]: person["busy"] for person in service.store.people.rows.find()}
    return [(r["_id"], r["status"], r["queue"], busy[r["volunteer_id"]]) for r in rows]


@pytest.mark.parametrize("late", [False, True], ids=["consumed", "not yet consumed"])
@pytest.mark.parametrize("what", ["activity", "shift"])
def test_undoing_a_cancellation_restores_all_sign_ups(
    service: ActivitiesService, full_activity: Document, what: str, late: bool
) -> None:
    """The undo works whether or not the cancellation has reached the sign-ups."""
    activity = service.publish_activity(
        shifts=[shift_fields(service, 60), shift_fields(service, 70)]
    )
    where = full_activity if what == "activity" else activity
    path = (
        f"/activities/{full_activity['activity_id']}"
        if what == "activity"
        else f"/shifts/{shift_id_of(activity)}"
    )
    if what == "shift":
        for volunteer_id in service.put_volunteers(2):
            service.sign_up(shift_id_of(activity), volunteer_id)
    service.publish_events()
    before = sign_up_states(service, where)
    response = service.request(
        "POST", f"{path}/cancel", {"reason": "台风"}, by=service.organiser_headers()
    )
    assert response.json["take_back_until"] == service.from_now(hours=1).isoformat(
        timespec="milliseconds"
    )
    cancelled = service.publish_events()
    if not late:
        service.consume(cancelled)
        assert len(service.publish_events()) == (10 if what == "activity" else 2)
    service.clock.advance(minutes=59)
    back = service.post_action(where, "take-back")
    assert (back.status_code, back.json["status"], back.json["reason"]) == (200, "published", None)
    late_comer = service.sign_up(shift_id_of(where), service.put_volunteer())
    assert late_comer.json["status"] == "waitlisted", "the places are reserved at once"
    events = service.publish_events()
    service.consume(cancelled)
    service.consume([event for event in events if event["type"].endswith("activity_changed")])
    service.consume(cancelled)
    assert sign_up_states(service, where, late_comer.json["sign_up_id"]) == before
    published = service.publish_events()
    assert all(event["data"]["restored"] for event in published)
    assert len(published) == (0 if late else 10 if what == "activity" else 2)
    counter = service.store.places.get(f"{shift_id_of(where)}:{role_id_of(where)}")
    assert counter["taken"] == sum(row[1] == "accepted" for row in before)


def test_undo_reverts_the_last_edit_once(service: ActivitiesService) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service, 49)])
    row = service.sign_up(shift_id_of(activity), service.put_volunteer()).json
    service.edit_activity(activity, shifts=[moved_shift(service, activity, 70)], address="别处")
    service.publish_and_consume()
    back = service.post_action(activity, "take-back").json
    assert (back["address"], back["shifts"][0]["start"]) == (activity["address"], row["start"])
    assert event_names(service.publish_and_consume()) == ["activity_changed", "sign_up_rescheduled"]
    assert problem_type(service.post_action(activity, "take-back")) == "nothing-to-take-back"


def test_undo_is_refused_after_an_hour_or_after_the_shift(service: ActivitiesService) -> None:
    old, soon = (
        service.publish_activity(),
        service.publish_activity(shifts=[shift_fields(service, 0.2, 0.5)]),
    )
    for activity in (old, soon):
        service.post_action(activity, "cancel", {"reason": "台风"})
    service.clock.advance(minutes=45)
    assert problem_type(service.post_action(soon, "take-back")) == "nothing-to-take-back"
    service.clock.advance(minutes=16)
    assert problem_type(service.post_action(old, "take-back")) == "nothing-to-take-back"


def test_undo_keeps_a_clashing_sign_up_made_in_between(service: ActivitiesService) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service, 49)])
    other = service.publish_activity(title="讲座", shifts=[shift_fields(service, 49)])
    volunteer_id = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id_of(activity), volunteer_id).json["sign_up_id"]
    service.post_action(activity, "cancel", {"reason": "台风"})
    service.publish_and_consume()
    assert service.sign_up(shift_id_of(other), volunteer_id).json["status"] == "accepted"
    service.post_action(activity, "take-back")
    [event] = [
        event
        for event in service.publish_and_consume()
        if event["type"].endswith("sign_up_accepted") and "restored" in event["data"]
    ]
    assert event["data"]["overlaps"] == "讲座"
    assert (
        service.request("GET", f"/sign-ups/{sign_up_id}", by=volunteer_id).json["overlaps"][
            "activity_title"
        ]
        == "讲座"
    )


def test_volunteer_is_checked_in_again_after_a_cancellation_is_undone(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=1, length=4)
    volunteer_id = scenario.people[0]
    scenario.check_in(volunteer_id)
    scenario.advance(minutes=30)
    service.post_action(scenario.activity, "cancel", {"reason": "火警"})
    service.publish_and_consume()
    scenario.advance(minutes=10)
    service.post_action(scenario.activity, "take-back")
    service.publish_and_consume()
    scenario.advance(minutes=30)
    scenario.check_out(volunteer_id)
    lengths = [
        interval["check_out_at"] - interval["check_in_at"]
        for interval in scenario.row()["intervals"]
        if not interval["void"]
    ]
    assert [length.total_seconds() / 60 for length in lengths] == [70]
