"""Check-out closes the interval and publishes one event in the same write.

A ``ShiftScenario`` is a published activity with the volunteers ``people`` signed up, and the clock
at the start of its shift (by default 10:00–12:00 on 2026-11-23). ``scenario.row(n)`` is volunteer
n's stored sign-up. ``scenario.code()`` is the rotating code that an organiser displays, as a QR URL
and six digits. An interval is the time from a check-in to its check-out, which is allowed until an
hour after the shift (the grace period).
"""

from datetime import timedelta
from typing import Any

from shared.contracts.activities import AttendanceRecorded
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS, problem_type
from tests.integration.activities.scenario import ShiftScenario, in_parallel


def test_a_check_out_records_the_attendance_once(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    volunteer_id = scenario.people[0]
    check_in = scenario.check_in(volunteer_id)
    scenario.advance(minutes=95)
    check_out = scenario.check_out(volunteer_id)
    scenario.advance(minutes=1)
    assert scenario.check_out(volunteer_id) == check_out
    assert check_out["attendance_id"] == check_in["attendance_id"]
    [event] = scenario.attendance_events()
    assert AttendanceRecorded().validate(event["data"]) == {}
    field_names = (
        "attendance_id",
        "check_in_at",
        "check_out_at",
        "checked_in_by",
        "checked_out_by",
    )
    assert {field: event["data"][field] for field in field_names} == {
        field: check_out[field] for field in field_names
    }
    assert (event["subject"], event["data"]["volunteer_id"]) == (
        scenario.sign_up_ids[0],
        volunteer_id,
    )
    assert (event["data"]["recorded_by"], event["data"]["void"]) == (None, False)
    assert scenario.row()["open"] is None


def test_interval_across_midnight_keeps_its_length(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, hours=49 + 12, length=4)  # 22:00 to 02:00
    scenario.check_in(scenario.people[0])
    scenario.advance(hours=3, minutes=59)
    scenario.check_out(scenario.people[0])
    interval = scenario.row()["intervals"][0]
    assert interval["check_out_at"] - interval["check_in_at"] == timedelta(hours=3, minutes=59)
    assert interval["check_in_at"].astimezone(service.activity_settings.zone).day == 23
    assert interval["check_out_at"].astimezone(service.activity_settings.zone).day == 24


def test_concurrent_check_outs_publish_one_event(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    scenario.check_in(scenario.people[0])
    body, headers = {"token": scenario.code()["url"]}, service.bearer(scenario.people[0])

    def check_out_from_a_phone(_: int) -> Any:
        client = service.client.application.test_client()
        return client.post("/api/v1/check-outs", json=body, headers=headers)

    responses = in_parallel(check_out_from_a_phone, 12)
    assert {response.status_code for response in responses} == {200}
    assert len({str(response.json) for response in responses}) == 1
    assert len(scenario.attendance_events()) == 1
    assert len(scenario.row()["intervals"]) == 1


def test_each_check_in_and_check_out_pair_publishes_an_event(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    for _ in range(3):
        scenario.check_in(scenario.people[0])
        scenario.advance(minutes=10)
        scenario.check_out(scenario.people[0])
    events = scenario.attendance_events()
    assert len({event["data"]["attendance_id"] for event in events}) == 3
    assert len(scenario.row()["intervals"]) == 3


def test_each_refusal_has_its_problem_type(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    assert problem_type(scenario.scan("check-outs", scenario.people[0])) == "not-checked-in"
    assert problem_type(scenario.scan("check-outs", service.put_volunteer())) == "not-signed-up"
    old_code = scenario.code()["url"]
    scenario.check_in(scenario.people[0])
    scenario.advance(seconds=90)
    response = service.request("POST", "/check-outs", {"token": old_code}, by=scenario.people[0])
    assert problem_type(response) == "code-expired"
    scenario.advance(hours=3, seconds=1)  # the shift's end and the grace are over
    response = scenario.scan("check-outs", scenario.people[0])
    assert (response.status_code, problem_type(response)) == (409, "check-out-forgotten")
    assert scenario.attendance_events() == []


def test_check_out_within_the_grace_period_keeps_the_real_time(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    scenario.check_in(scenario.people[0])
    scenario.advance(hours=3)
    assert scenario.check_out(scenario.people[0])["check_out_at"].startswith("2026-11-23T05:00")


def test_lockout_and_own_code_rules_apply_to_check_out(service: ActivitiesService) -> None:
    """Five wrong codes lock a volunteer out, and an organiser cannot use a code she displays."""
    scenario = ShiftScenario(service)
    volunteer_id, code_holder = scenario.people[:2]
    scenario.check_in(volunteer_id)
    scenario.check_in(code_holder)
    valid_digits = scenario.code()["digits"]
    wrong = {"shift_id": scenario.shift_id, "digits": f"{(int(valid_digits) + 1) % 10**6:06}"}
    for _ in range(5):
        service.request("POST", "/check-outs", wrong, by=volunteer_id)
    right = {"shift_id": scenario.shift_id, "digits": valid_digits}
    assert (
        problem_type(service.request("POST", "/check-outs", right, by=volunteer_id))
        == "too-many-tries"
    )
    headers = service.bearer(code_holder, [("organiser", PATHS[COUNTY])])
    right["digits"] = scenario.code(by=headers)["digits"]
    assert problem_type(service.request("POST", "/check-outs", right, by=headers)) == "own-code"
    assert scenario.attendance_events() == []
