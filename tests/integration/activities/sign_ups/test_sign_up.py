"""Signing up: places, the waitlist and clashing shifts.

The county's organiser (王组织) manages the activities, which by default have one shift that starts
in 49 hours and has one place.
``shift_fields(service, 49, 2, 3)`` is a shift that starts in 49 hours, lasts 2 and has 3 places.
"""

from shared.ids import new_id
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    problem_type,
    role_id_of,
    shift_and_role_ids,
    shift_fields,
    shift_id_of,
)


def test_first_volunteer_gets_the_place_and_the_others_are_waitlisted(
    service: ActivitiesService,
) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    first, second, third = service.put_volunteers(3)
    accepted = service.sign_up(shift_id, first)
    assert (accepted.status_code, accepted.json["status"], accepted.json["position"]) == (
        201,
        "accepted",
        None,
    )
    assert accepted.json["contact"] == {"name": "王组织", "phone": "+8613800138000"}
    two, three = service.sign_up(shift_id, second), service.sign_up(shift_id, third)
    assert [a.json["status"] for a in (two, three)] == ["waitlisted"] * 2
    assert [a.json["position"] for a in (two, three)] == [1, 2]
    events = service.publish_events()
    assert [e["type"].split(".")[1] for e in events] == [
        "activity_published",
        "sign_up_accepted",
        "sign_up_waitlisted",
        "sign_up_waitlisted",
    ]
    assert [e["data"].get("position") for e in events[1:]] == [None, 1, 2]
    activity = service.request("GET", f"/activities/{accepted.json['activity_id']}").json
    role = activity["shifts"][0]["roles"][0]
    numbers = {name: role[name] for name in ("places", "taken", "free", "waiting", "applied")}
    assert numbers == {"places": 1, "taken": 1, "free": 0, "waiting": 2, "applied": 0}


def test_overlapping_shift_is_refused_and_adjacent_shift_is_allowed(
    service: ActivitiesService,
) -> None:
    busy = service.publish_activity(shifts=[shift_fields(service, 50, 2)])
    overlapping = service.publish_activity(title="讲座", shifts=[shift_fields(service, 51.5, 2)])
    after = service.publish_activity(title="义诊", shifts=[shift_fields(service, 52, 2)])
    before = service.publish_activity(title="晨练", shifts=[shift_fields(service, 49, 1)])
    person = service.put_volunteer()
    assert service.sign_up(shift_id_of(busy), person).status_code == 201
    refused = service.sign_up(shift_id_of(overlapping), person)
    assert (refused.status_code, problem_type(refused)) == (409, "times-overlap")
    assert "重阳节敬老" in refused.json["detail"]
    assert service.sign_up(shift_id_of(after), person).status_code == 201
    assert service.sign_up(shift_id_of(before), person).status_code == 201
    counters = service.store.places.list_for_activities([overlapping["activity_id"]])
    assert [c["taken"] for c in counters] == [0]


def test_volunteer_cannot_sign_up_twice_for_a_shift(service: ActivitiesService) -> None:
    activity = service.publish_activity(
        shifts=[
            shift_fields(
                service, roles=[{"name": "引导", "places": 5}, {"name": "摄影", "places": 5}]
            )
        ]
    )
    person = service.put_volunteer()
    shift_id, role_id = shift_and_role_ids(activity)
    assert problem_type(service.sign_up(shift_id, person)) == "choose-role"
    assert service.sign_up(shift_id, person, role_id).status_code == 201
    for role in (role_id, role_id_of(activity, role=1)):
        again = service.sign_up(shift_id, person, role)
        assert (again.status_code, problem_type(again)) == (409, "already-signed-up")
    assert problem_type(service.sign_up(shift_id, person, new_id())) == "unknown-role"


def test_retry_with_the_same_key_gets_the_first_response(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    person = service.put_volunteer()
    path, key = f"/shifts/{shift_id}/sign-ups", {"Idempotency-Key": "one"}
    responses = [service.request("POST", path, {}, by=person, **key) for _ in range(2)]
    assert [a.status_code for a in responses] == [201, 201]
    assert responses[0].json == responses[1].json
