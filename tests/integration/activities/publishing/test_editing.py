"""Restrictions on editing a published activity.

The county's organiser (王组织) manages the activities, which by default have one shift that starts
in 49 hours and has one place.
``shift_body`` converts a shift from a response for use in an edit.
"""

from typing import Any

from shared.ids import new_id
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    problem_type,
    shift_and_role_ids,
    shift_body,
    shift_fields,
    shift_id_of,
)


def test_edit_requires_the_current_revision(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    path = f"/activities/{activity['activity_id']}"
    missing = service.request("PATCH", path, {"title": "新名称"}, by=service.organiser_headers())
    assert (missing.status_code, problem_type(missing)) == (422, "if-match-missing")
    first = service.edit_activity(activity, title="新名称")
    assert (first.status_code, first.json["title"], first.headers["ETag"]) == (200, "新名称", '"3"')
    second = service.edit_activity(activity, title="又一个")
    assert (second.status_code, problem_type(second)) == (412, "changed")
    same = service.edit_activity(first.json, title="新名称")
    assert same.headers["ETag"] == '"3"'
    kinds = [e["type"].split(".")[1] for e in service.publish_events()]
    assert kinds == ["activity_published", "activity_changed"]


def test_places_cannot_drop_below_those_taken(service: ActivitiesService) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service, places=3)])
    shift_id, role_id = shift_and_role_ids(activity)
    for person in service.put_volunteers(2):
        service.sign_up(shift_id, person)

    def places(number: int) -> Any:
        shift = activity["shifts"][0]
        role = {"role_id": role_id, "name": "志愿者", "places": number}
        moved = {"shift_id": shift_id, "start": shift["start"], "end": shift["end"]}
        return service.edit_activity(activity, shifts=[moved | {"roles": [role]}])

    refused = places(1)
    assert (refused.status_code, problem_type(refused)) == (409, "places-taken")
    assert refused.json["errors"][0]["field"] == "shifts.0.roles.0.places"
    assert places(2).status_code == 200


def test_edit_cannot_remove_a_booked_shift_or_change_fixed_fields(
    service: ActivitiesService,
) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service), shift_fields(service, 73)])
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    later = activity["shifts"][1]
    assert (
        problem_type(service.edit_activity(activity, shifts=[shift_body(later)])) == "shift-in-use"
    )
    fewer = service.edit_activity(activity, shifts=[shift_body(activity["shifts"][0])])
    assert len(fewer.json["shifts"]) == 1
    assert len(service.store.places.list_for_activities([activity["activity_id"]])) == 1
    assert problem_type(service.edit_activity(fewer.json, mode="organiser_chooses")) == "fixed"
    assert problem_type(service.edit_activity(fewer.json, organisation_id=COUNTY)) == "fixed"
    unknown = shift_body(later) | {"shift_id": new_id()}
    assert problem_type(service.edit_activity(fewer.json, shifts=[unknown])) == "unknown-shift"


def test_start_cannot_move_after_the_shift_begins(service: ActivitiesService) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service), shift_fields(service, 73)])
    service.clock.advance(hours=50)
    first, second = (shift_body(shift) for shift in activity["shifts"])
    begun = first | {"start": service.from_now(minutes=30).isoformat()}
    assert problem_type(service.edit_activity(activity, shifts=[begun, second])) == "in-the-past"
    longer = first | {"end": service.from_now(hours=3).isoformat()}
    assert service.edit_activity(activity, shifts=[longer, second]).status_code == 200
