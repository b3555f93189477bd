"""Attendance events carry a keyed hash of the device and the check-in distance."""

from typing import Any

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.scenario import ShiftScenario

SHARED_DEVICE, OTHER_DEVICE = "phone-of-mine-0001", "phone-of-hers-0001"
VENUE = {"latitude": 29.4498, "longitude": 119.8855}


def check_in(scenario: ShiftScenario, by: str, **overrides: Any) -> Any:
    body = {"token": scenario.code()["url"], **overrides}
    return scenario.service.request("POST", "/check-ins", body, by=by)


def events_by_volunteer(scenario: ShiftScenario) -> dict[str, dict[str, Any]]:
    """Return the data of the new attendance events, by volunteer."""
    return {event["data"]["volunteer_id"]: event["data"] for event in scenario.attendance_events()}


def test_device_id_is_hashed_published_once_and_not_kept(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    for volunteer_id, device in zip(
        scenario.people, (SHARED_DEVICE, SHARED_DEVICE, OTHER_DEVICE), strict=True
    ):
        assert check_in(scenario, volunteer_id, device=device).status_code == 200
    assert set(scenario.row()["open"]) == {
        "attendance_id",
        "at",
        "by",
        "recorded_by",
        "screen",
        "device",
    }
    scenario.advance(hours=1)
    for volunteer_id in scenario.people:
        scenario.check_out(volunteer_id)
    first, second, other = (data["device"] for data in events_by_volunteer(scenario).values())
    assert first == second != other
    assert len(first) == 24
    row = scenario.row()
    assert SHARED_DEVICE not in repr(row)
    assert first not in repr(row), "the sign-up does not keep the device hash"


def test_check_in_without_a_device_id_records_none(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, 1)
    assert check_in(scenario, scenario.people[0]).status_code == 200
    assert set(scenario.row()["open"]) == {"attendance_id", "at", "by", "recorded_by", "screen"}
    scenario.check_out(scenario.people[0])
    [data] = events_by_volunteer(scenario).values()
    assert not {"device", "distance"} & set(data)


@pytest.mark.parametrize("device", ["short", "x" * 65, 12345678, None, ["a" * 10]])
def test_invalid_device_id_is_refused(service: ActivitiesService, device: Any) -> None:
    scenario = ShiftScenario(service, 1)
    assert check_in(scenario, scenario.people[0], device=device).status_code == 422


def test_location_check_in_publishes_the_distance(service: ActivitiesService) -> None:
    scenario = ShiftScenario(
        service, 1, places=150, point=VENUE, check_in={"location": True, "radius": 200}
    )
    near = {
        "shift_id": scenario.shift_id,
        "latitude": 29.4508,
        "longitude": 119.8855,
        "accuracy": 9,
    }
    response = service.request(
        "POST", "/check-ins", {**near, "device": SHARED_DEVICE}, by=scenario.people[0]
    )
    assert response.status_code == 200, response.json
    scenario.check_out(scenario.people[0])
    [data] = events_by_volunteer(scenario).values()
    assert data["distance"] == 111
    assert "device" in data


def test_activity_event_has_its_location(service: ActivitiesService) -> None:
    service.publish_events()
    service.publish_activity(point=VENUE, check_in={"location": False, "radius": 200})
    service.publish_activity()
    kind = "activities.activity_published"
    places = [event["data"]["place"] for event in service.publish_events() if event["type"] == kind]
    assert places == [{**VENUE, "radius": 200}, None]
