"""Changes after sign-up: a volunteer is moved, the person in charge leaves, or the date changes.

An activity has shifts, and a shift has roles with a number of places. ``service`` is the activities
service with a test clock, and ``service.publish_events()`` returns its events since the last call.
``ShiftScenario`` publishes an activity. ``shift_fields(service, hours, length)`` describes a shift
that starts in ``hours`` and lasts ``length`` hours. ORGANISER is in charge of every activity.
"""

from functools import partial
from typing import Any

import pytest

from shared.contracts.volunteers import VolunteerChanged
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    ORGANISER,
    TOWN,
    event_names,
    role_id_of,
    shift_body,
    shift_fields,
    shift_id_of,
    volunteer_state,
)
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.usefixtures("webhook_copy")

ROLES = [{"name": "usher", "places": 1}, {"name": "cleaner", "places": 1}]


def move_as_organiser(scenario: ShiftScenario, sign_up_id: str, **target: Any) -> Any:
    return scenario.service.request(
        "POST", f"/sign-ups/{sign_up_id}/move", target, by=scenario.organiser_headers()
    )


def get_activity(service: ActivitiesService, activity: Any) -> Any:
    return service.request("GET", f"/activities/{activity['activity_id']}").json


def check_in_an_usher(service: ActivitiesService) -> tuple[ShiftScenario, str]:
    """Check a volunteer in to the first of two parallel shifts; return her sign-up's id too."""
    shifts = [shift_fields(service) | {"roles": ROLES}, shift_fields(service, length=3)]
    scenario = ShiftScenario(service, people=0, shifts=shifts)
    volunteer_id = service.put_volunteer()
    response = service.sign_up(scenario.shift_id, volunteer_id, role_id_of(scenario.activity))
    sign_up_id = response.json["sign_up_id"]
    service.clock.now = service.get_sign_up(sign_up_id)["start"]
    scenario.check_in(volunteer_id)
    service.publish_events()
    return scenario, sign_up_id


def test_checked_in_volunteer_changes_role_and_stays_checked_in(service: ActivitiesService) -> None:
    scenario, sign_up_id = check_in_an_usher(service)
    cleaner_id = role_id_of(scenario.activity, role=1)

    assert move_as_organiser(scenario, sign_up_id, role_id=cleaner_id).json["role"] == "cleaner"

    open_check_in = service.get_sign_up(sign_up_id)["open"]
    assert open_check_in
    [event] = service.publish_events()
    assert (event["data"]["done_by"], event["data"]["changes"]) == ("organiser", ["role"])
    usher, cleaner = get_activity(service, scenario.activity)["shifts"][0]["roles"]
    assert (usher["taken"], cleaner["taken"]) == (0, 1)


def test_checked_in_volunteer_changes_shift_without_a_gap(service: ActivitiesService) -> None:
    scenario, sign_up_id = check_in_an_usher(service)
    second_shift_id = shift_id_of(scenario.activity, shift=1)
    scenario.advance(minutes=30)

    response = move_as_organiser(scenario, sign_up_id, shift_id=second_shift_id)

    assert response.status_code == 200, response.json
    old, new = service.get_sign_up(sign_up_id), service.get_sign_up(response.json["sign_up_id"])
    assert (old["status"], old["open"], new["status"]) == ("withdrawn", None, "accepted")
    checked_out_at, checked_in_at = old["intervals"][0]["check_out_at"], new["open"]["at"]
    assert checked_out_at == checked_in_at == service.clock.now
    assert sorted(event_names(service.publish_events())) == [
        "attendance_recorded",
        "sign_up_rescheduled",
    ]

    # The organiser can check her out of the second shift, which alone is booked in her calendar.
    scenario.advance(minutes=60)
    check_out = {"sign_up_id": new["_id"], "action": "out"}
    response = scenario.roll_call(check_out, shift_id=second_shift_id)
    assert response.json["rows"][0]["outcome"] == "done", response.json
    booked_times = service.store.people.require(new["volunteer_id"])["busy"]
    assert [booking["shift_id"] for booking in booked_times] == [second_shift_id]


def test_move_to_a_full_role_needs_the_organisers_override(service: ActivitiesService) -> None:
    scenario, sign_up_id = check_in_an_usher(service)
    full_shift_id = shift_id_of(scenario.activity, shift=1)
    # The shift has started and may refuse a sign-up, so mark its only place as taken directly.
    assert service.sign_up(full_shift_id, service.put_volunteer()).status_code in (201, 409)
    service.store.places.rows.update_many({"shift_id": full_shift_id}, {"$set": {"taken": 1}})

    move = partial(move_as_organiser, scenario, sign_up_id, shift_id=full_shift_id)
    assert move().status_code == 409, "no place is free"
    assert move(over_places=True).status_code == 200
    assert move().status_code == 409, "already moved"


def publish_two_activities(service: ActivitiesService) -> tuple[Any, Any]:
    """Return an activity without a contact number of its own, and one with."""
    return service.publish_activity(), service.publish_activity(
        contact="138 0013 8000", shifts=[shift_fields(service, hours=73)]
    )


def let_organiser_leave(service: ActivitiesService) -> None:
    departed = volunteer_state(ORGANISER, name="王组织", status="left", revision=9)
    service.deliver(VolunteerChanged, departed)


def test_contact_of_a_departed_person_in_charge_is_hidden(service: ActivitiesService) -> None:
    activities = publish_two_activities(service)
    volunteer_id = service.put_volunteer()
    sign_ups = [
        service.sign_up(shift_id_of(activity), volunteer_id).json for activity in activities
    ]

    let_organiser_leave(service)

    for activity in activities:
        details = get_activity(service, activity)
        assert (details["person_in_charge"]["name"], details["contact"]) == ("", None)
    sign_up = service.request("GET", f"/sign-ups/{sign_ups[0]['sign_up_id']}", by=volunteer_id).json
    assert "13800138000" not in str(sign_up["contact"])


def test_the_office_counts_activities_without_a_person_in_charge_until_one_is_named(
    service: ActivitiesService,
) -> None:
    activity, _ = publish_two_activities(service)
    own_path = service.store.activities.require(activity["activity_id"])["organisation_path"]
    path_without_ancestors = f"/{activity['organisation_id']}/"

    def count_within(paths):
        return len(service.store.overview.list_awaiting(paths, service.clock(), 10).leaderless)

    let_organiser_leave(service)
    assert count_within([own_path]) == 2
    assert count_within([path_without_ancestors]) == 0, "paths match from the root organisation"

    successor_id = service.put_volunteer(name="李接手")
    edit = service.edit_activity(get_activity(service, activity), person_in_charge_id=successor_id)
    assert edit.status_code == 200
    assert count_within([own_path]) == 1


def test_roster_date_filter_includes_an_overnight_shift_on_both_days(
    service: ActivitiesService,
) -> None:
    # The shift runs from 22:00 on 23 November to 04:00 on the 24th.
    scenario = ShiftScenario(service, people=2, hours=61, length=6)
    path = f"/rosters?organisation_id={TOWN}"
    for since, until, expected_rows in (
        ("2026-11-24T00:00:00%2B08:00", "2026-11-25T00:00:00%2B08:00", 2),
        ("2026-11-23T00:00:00%2B08:00", "2026-11-24T00:00:00%2B08:00", 2),
        ("2026-11-24T04:00:00%2B08:00", "2026-11-25T00:00:00%2B08:00", 0),
        ("2026-11-22T00:00:00%2B08:00", "2026-11-23T00:00:00%2B08:00", 0),
    ):
        url = f"{path}&from={since}&to={until}"
        response = service.request("GET", url, by=scenario.organiser_headers())
        assert len(response.json["items"]) == expected_rows, (since, response.json)


def test_sign_up_window_moves_with_a_postponed_activity(service: ActivitiesService) -> None:
    closes_at = service.from_now(hours=30).isoformat()
    activity = service.publish_activity(closes_at=closes_at)
    shift = shift_body(activity["shifts"][0])
    later = {
        "start": service.from_now(days=9).isoformat(),
        "end": service.from_now(days=9.1).isoformat(),
    }
    response = service.edit_activity(activity, shifts=[shift | later], closes_at=closes_at)
    assert response.status_code == 200
    service.clock.advance(days=3)  # past the original closing time
    assert service.sign_up(shift_id_of(activity), service.put_volunteer()).status_code == 201


def test_sign_up_window_moves_with_an_activity_brought_forward(service: ActivitiesService) -> None:
    activity = service.publish_activity(
        shifts=[shift_fields(service, hours=200)], opens_at=service.from_now(days=5).isoformat()
    )
    shift = shift_body(activity["shifts"][0])
    sooner = {
        "start": service.from_now(days=3).isoformat(),
        "end": service.from_now(days=3.1).isoformat(),
    }
    assert service.edit_activity(activity, shifts=[shift | sooner]).status_code == 200
    service.clock.advance(days=2)  # before the original opening time
    assert service.sign_up(shift_id_of(activity), service.put_volunteer()).status_code == 201
